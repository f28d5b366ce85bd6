package dev.requorum.programs.fetch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Optional.ofNullable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import dev.requorum.core.backup.BackupName;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.StoreOrder;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.bucket.Catalog;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Backups in a directory")
@Tag("unit")
class StoredBackupsTest {

  private static final ClusterRef DEMO = new ClusterRef("default", "demo");
  private static final String OWN = "default/demo/uid/";
  private static final Instant NOW = Instant.parse("2026-12-23T09:00:00Z");

  private final Path directory;
  private final Destination claim;
  private final PodFiles place;
  @AutoClose private final Bucket bucket;
  private final Catalog catalog;
  private String etcdVersion = "3.6.16";

  StoredBackupsTest(@TempDir Path directory, @TempDir Path scratch) {
    this.directory = directory;
    claim = new Destination("claim backups", "", "fs", Map.of("root", directory.toString()));
    place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
    bucket = new Bucket(claim);
    catalog = new Catalog(bucket);
  }

  @Test
  @DisplayName("are listed for all clusters that had this name, the newest first")
  void listed() throws IOException {
    BackupName older = store(Catalog.directory(DEMO, "uid"), 3);
    BackupName newer = store("default/demo/uid-2/", 2);
    store("default/demo-2/uid/", 1);
    store("other/demo/uid/", 1);

    assertThat(catalog.of(DEMO)).containsExactly(newer, older);
    assertThat(catalog.of(new ClusterRef("default", "none"))).isEmpty();
    assertThat(bucket.list(OWN))
        .containsOnly(OWN + "20261220T090000Z-7.db.gz", OWN + "20261220T090000Z-7.json");
  }

  @Test
  @DisplayName("are deleted if they are old or unfinished, but no file of anybody else")
  void pruned() throws IOException {
    for (int age = 31; age <= 35; age++) {
      store("default/demo/uid-2/", age);
      store("default/demo-2/uid/", age);
    }
    var newest = List.of(store(OWN, 31), store(OWN, 32), store(OWN, 33));
    Stream.of(
            "notes.txt",
            "snapshot.db.gz",
            "20261223T090000Z-1.db",
            "20261223T090000Z-1.json.old",
            "20261341T090000Z-1.db.gz",
            "20261223T990000Z-1.json",
            "20261223T090000Z-9999999999999999999.json")
        .peek(file -> assertThat(BackupName.of(OWN + file)).isEmpty())
        .forEach(file -> bucket.write(OWN + file, "no backup"));
    List<String> left = bucket.list("/");
    store(OWN, 34);
    bucket.write(OWN + "20261223T080000Z-1.db.gz", "unfinished");

    catalog.prune(new BackupName(OWN, NOW, 1), Duration.ofDays(7), List.of());

    assertThat(bucket.list("/")).hasSameElementsAs(left);
    assertThat(catalog.of(DEMO)).containsAll(newest);
  }

  @Test
  @DisplayName("are not touched by a pod that began before them, and was given up")
  void prunedLate() throws IOException {
    for (int age = 1; age <= 4; age++) {
      store(OWN, age);
    }
    bucket.write(OWN + "20261223T080000Z-1.db.gz", "its description follows");
    BackupName late = store(OWN, 5);
    List<String> before = bucket.list(OWN);

    catalog.prune(new BackupName(OWN, late.takenAt(), 1), Duration.ofDays(1), List.of());

    assertThat(bucket.list(OWN)).hasSameElementsAs(before);
  }

  @Test
  @DisplayName("are not pushed out by a description whose file was deleted before it was written")
  void describedLate() throws IOException {
    var whole = List.of(store(OWN, 31), store(OWN, 33), store(OWN, 34));
    bucket.delete(store(OWN, 32).snapshot());

    catalog.prune(new BackupName(OWN, NOW, 1), Duration.ofDays(7), List.of());

    assertThat(catalog.of(DEMO)).isEqualTo(whole);
  }

  @Test
  @DisplayName("do not count if the description was deleted, or written only in part")
  void undescribed() throws IOException {
    BackupName name = store(OWN, 1);
    BackupDescription description = catalog.describe(name);
    bucket.delete(name.description());
    // Nothing can be written where the first bytes go.
    Files.createDirectory(directory.resolve(name.description() + ".unfinished"));

    assertThatThrownBy(() -> catalog.add(name, description)).isInstanceOf(BackupFailure.class);
    assertThat(catalog.of(DEMO)).isEmpty();
    assertThat(fetch(name.snapshot(), null))
        .isEqualTo("66: %s cannot be read: it was deleted", name.description());
  }

  @Test
  @DisplayName("are fetched and described: the newest one that is old enough")
  void newest() throws IOException {
    String none = "the claim backups has no backup of default/demo";
    assertThat(fetch(null, null)).isEqualTo("67: " + none);
    BackupName older = store(OWN, 2);
    BackupName newer = store(OWN, 1);

    assertThat(fetch(null, null)).isEqualTo("0: age 1");
    assertThat(place.message()).hasSameTextualContentAs(directory.resolve(newer.description()));
    assertThat(fetch(null, older.takenAt())).isEqualTo("0: age 2");
    assertThat(fetch(null, Instant.EPOCH))
        .isEqualTo("66: %s from before 1970-01-01T00:00:00Z", none);
  }

  @Test
  @DisplayName("never count as none if files are left, or the directory cannot be read")
  void notCertainlyNone() throws IOException {
    Path cluster = Files.createDirectory(directory.resolve("default")).resolve("demo");
    Files.createSymbolicLink(cluster, cluster);
    assertThat(fetch(null, null)).startsWith("1: cannot list default/demo/");

    Files.delete(cluster);
    bucket.delete(store(OWN, 1).description());
    assertThat(fetch(null, null))
        .isEqualTo(
            "65: the claim backups has no backup of default/demo, only files without a description");
  }

  @Test
  @DisplayName("are refused by their description if the claim is too small")
  void tooLarge() throws IOException {
    String file = store(OWN, 1).snapshot();
    Files.delete(directory.resolve(file));
    var none = Optional.of(new ClaimRoom("etcd-data-demo-0", 0));
    var order =
        new FetchOrder(
            claim, Optional.empty(), Optional.of(DEMO), Optional.empty(), "3.6.16", none);

    assertThat(run("fetch-backup", order))
        .isEqualTo("68: %s unpacks to 1Mi or more, but claim etcd-data-demo-0 holds 0Mi", file);
  }

  @Test
  @DisplayName("are refused if they were damaged, with the way to restore an older one")
  void damaged() throws IOException {
    String file = store(OWN, 0).snapshot();
    byte[] flipped = Files.readAllBytes(directory.resolve(file));
    flipped[flipped.length / 2] ^= 1;
    byte[] shorter = Arrays.copyOf(flipped, flipped.length / 2);
    String words = "was damaged after it was stored. To restore an older backup, set a time before";

    for (byte[] damaged : List.of(flipped, shorter, new byte[0], new byte[99], packed("other"))) {
      Files.write(directory.resolve(file), damaged);
      assertThat(fetch(null, null)).isEqualTo("65: %s %s %s", file, words, NOW);
    }
  }

  @Test
  @DisplayName("end the fetch with one exit code if damaged, and with another if missing")
  void unusable() throws IOException {
    BackupName name = store(OWN, 0);
    String file = name.snapshot();

    Files.write(directory.resolve(file), new byte[99]);
    assertThat(fetch(file, null)).isEqualTo("65: %s was damaged after it was stored", file);
    bucket.delete(file);
    assertThat(fetch(file, null)).startsWith("66: cannot read " + file);
    bucket.write(name.description(), "{");
    assertThat(fetch(file, null)).startsWith("65: %s cannot be read".formatted(name.description()));
  }

  @Test
  @DisplayName("are refused if a newer minor version of etcd made them")
  void newerEtcd() throws IOException {
    etcdVersion = "3.5.36";
    store(OWN, 2);
    assertThat(fetch(null, null)).isEqualTo("0: age 2");

    etcdVersion = "3.7.0";
    store(OWN, 1);
    assertThat(fetch(null, null))
        .matches("1: .* is of etcd 3.7.0.* spec.version to 3.7.0 or newer");
  }

  @Test
  @DisplayName("are not made if the directory cannot be listed, which is said before etcd is asked")
  void bucketFirst() throws IOException {
    Files.createSymbolicLink(directory.resolve("default"), Path.of("default"));
    var order = new StoreOrder(DEMO, "uid", NOW, "", Duration.ofDays(1), Map.of(), claim);

    assertThat(run("make-backup", order)).startsWith("1: cannot list " + OWN);
  }

  private BackupName store(String cluster, int ageInDays) throws IOException {
    Instant at = NOW.minus(Duration.ofDays(ageInDays));
    BackupName name = new BackupName(cluster, at, 7);
    byte[] file = packed("age " + ageInDays);
    String path = name.snapshot();
    String sha = Hashing.sha256().hashBytes(file).toString();
    catalog.add(name, new BackupDescription(1, "", "", "", path, at, 7, etcdVersion, 1, 1, sha, 1));
    Files.write(directory.resolve(path), file);
    return name;
  }

  private static byte[] packed(String content) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(file)) {
      out.write(content.getBytes(UTF_8));
    }
    return file.toByteArray();
  }

  private String fetch(String file, Instant before) throws IOException {
    var order =
        new FetchOrder(claim, ofNullable(file), Optional.of(DEMO), ofNullable(before), "3.6.16");
    return run("fetch-backup", order);
  }

  /** The exit code, and the snapshot or the termination message. */
  private String run(String command, Object order) throws IOException {
    PrintStream log = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
    int code = new BackupCommands(place, log, log).run(List.of(command, Json.write(order)));
    return code + ": " + Files.readString(code == 0 ? place.snapshot() : place.message());
  }
}
