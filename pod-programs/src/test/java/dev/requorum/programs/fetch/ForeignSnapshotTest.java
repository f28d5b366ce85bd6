package dev.requorum.programs.fetch;

import static dev.requorum.programs.fetch.Packing.gzip;
import static dev.requorum.programs.fetch.Packing.tar;
import static dev.requorum.programs.fetch.Packing.zip;
import static dev.requorum.programs.fetch.Packing.zipOfPipe;
import static dev.requorum.programs.fetch.Packing.zstd;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.google.common.io.Resources;
import com.google.common.primitives.Bytes;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.programs.BackupCommands;
import dev.requorum.programs.fetch.Packing.Entry;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A file that another tool left")
@Tag("unit")
class ForeignSnapshotTest {

  private static final int PAGE = 4096;
  private static final int MEBIBYTE = 1 << 20;
  private static final byte[] TEXT = "kind: Pod".getBytes(UTF_8);

  /** What etcdctl saved, and the same without the hash at its end. */
  private static byte[] snapshot;

  private static byte[] database;

  private final Path directory;
  private final PodFiles place;
  private Optional<ClaimRoom> room = Optional.empty();

  ForeignSnapshotTest(@TempDir Path directory, @TempDir Path scratch) {
    this.directory = directory;
    place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
  }

  @BeforeAll
  static void readSnapshot() throws IOException {
    var packed = Resources.getResource(ForeignSnapshotTest.class, "snapshot-of-3.5.36.db.gz");
    try (InputStream content = new GZIPInputStream(packed.openStream())) {
      snapshot = content.readAllBytes();
    }
    database = without(32, snapshot);
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("is restored, whatever its name is")
  void restored(byte[] file) throws IOException {
    assertThat(fetch(file)).isEqualTo("0");
    assertThat(place.snapshot()).hasBinaryContent(snapshot);
  }

  static Stream<Arguments> restored() throws IOException {
    byte[] resources = gzip(tar(new Entry("static-pod-resources/etcd-pod.yaml", TEXT)));
    return Stream.of(
        argumentSet("etcdctl", snapshot),
        argumentSet("the database of a member", database),
        argumentSet("gzip", gzip(snapshot)),
        argumentSet("k3s and RKE2", zip(new Entry("on-demand-node-1643147887", snapshot))),
        argumentSet(
            "RKE",
            zip(new Entry("/backup/etcd", snapshot), new Entry("/backup/etcd.rkestate", TEXT))),
        argumentSet("zip of a pipe", zipOfPipe(snapshot)),
        argumentSet("Talos", zstd(snapshot)),
        argumentSet(
            "the directory that OpenShift writes, in a tar.gz",
            gzip(
                tar(
                    new Entry("backup/", new byte[0]),
                    new Entry("backup/static_kuberesources_2026-12-23_090000.tar.gz", resources),
                    new Entry("backup/snapshot_2026-12-23_090000.db", snapshot)))),
        argumentSet(
            "a data directory in a tar",
            tar(new Entry("member/snap/db", database), new Entry("member/wal/0.wal", TEXT))),
        argumentSet("a packed snapshot in a zip", zip(new Entry("a.db.zst", zstd(snapshot)))),
        argumentSet(
            "gzip in two parts",
            Bytes.concat(
                gzip(Arrays.copyOf(snapshot, PAGE)),
                gzip(Arrays.copyOfRange(snapshot, PAGE, snapshot.length)))));
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("is refused in one sentence if it is cut off")
  void cutOff(byte[] file) throws IOException {
    assertThat(fetch(file)).isEqualTo("65: old is cut off: its end is missing");
  }

  static Stream<Arguments> cutOff() throws IOException {
    Entry entry = new Entry("snapshot.db", snapshot);
    return Stream.of(
        argumentSet("in the first page", Arrays.copyOf(snapshot, 50)),
        argumentSet("after two pages", Arrays.copyOf(snapshot, 2 * PAGE)),
        argumentSet("in the hash", without(1, snapshot)),
        argumentSet("a database without its last page", without(PAGE, database)),
        argumentSet("before it was packed", gzip(half(snapshot))),
        argumentSet("gzip", half(gzip(snapshot))),
        argumentSet("zstd", half(zstd(snapshot))),
        argumentSet("zip", half(zip(entry))),
        argumentSet("tar", half(tar(entry))),
        argumentSet("tar.gz", half(gzip(tar(entry)))));
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("is refused in one sentence if it is empty, damaged, or something else")
  void unusable(byte[] file, String words) throws IOException {
    assertThat(fetch(file)).startsWith("65: old " + words).hasLineCount(1);
  }

  static Stream<Arguments> unusable() throws IOException {
    byte[] wiped = database.clone();
    Arrays.fill(wiped, 2 * PAGE, wiped.length, (byte) 0);
    byte[] packed = gzip(tar(new Entry("db", database)));
    packed[packed.length - 8] ^= 1; // its CRC
    byte[] zipped = zip(new Entry("db", database));
    zipped[Bytes.indexOf(zipped, new byte[] {'P', 'K', 7, 8}) + 4] ^= 1; // the CRC of its entry
    return Stream.of(
        argumentSet("nothing", new byte[0], "is empty"),
        argumentSet("nothing, packed", gzip(new byte[0]), "is empty"),
        argumentSet("text", TEXT, "is no snapshot of etcd, neither plain nor packed with gzip"),
        argumentSet("zeros", new byte[4 * PAGE], "is no snapshot of etcd"),
        argumentSet(
            "the other file that OpenShift writes",
            gzip(tar(new Entry("static-pod-resources/etcd-pod.yaml", TEXT))),
            "is an archive without a snapshot of etcd"),
        argumentSet(
            "two snapshots",
            zip(new Entry("monday", snapshot), new Entry("tuesday", snapshot)),
            "has more than one snapshot: monday and tuesday"),
        argumentSet(
            "Talos with encryption",
            "age-encryption.org/v1\n-> X25519".getBytes(UTF_8),
            "is encrypted with age"),
        argumentSet(
            "bbolt with other buckets",
            replaced(database, "meta", "mine"),
            "is no snapshot of etcd, but the database of another program"),
        argumentSet(
            "a changed value",
            replaced(snapshot, "value", "vague"),
            "is damaged: it does not end with the SHA-256 of its content"),
        argumentSet("a database with wiped pages", wiped, "is damaged: page "),
        argumentSet("a zip with a wrong checksum", zipped, "is damaged and cannot be unpacked"),
        argumentSet("a tar.gz with a wrong checksum", packed, "is damaged and cannot be unpacked"));
  }

  @Test
  @DisplayName("is refused before anything is written if its first page says that it is too large")
  void tooLarge() throws IOException {
    room = Optional.of(new ClaimRoom("etcd-data-demo-0", database.length - 1));

    assertThat(fetch(zstd(snapshot))).startsWith("68: old unpacks to ");
    assertThat(place.snapshot()).isEmptyFile();
  }

  @Test
  @DisplayName("is unpacked no further than the claim holds, also if it is not the snapshot")
  void endless() throws IOException {
    room = Optional.of(new ClaimRoom("etcd-data-demo-0", MEBIBYTE));
    byte[] zeros = new byte[8 * MEBIBYTE];
    String words = "68: old unpacks to 2Mi or more, but claim etcd-data-demo-0 holds 1Mi";

    assertThat(fetch(zip(new Entry("zeros", zeros)))).isEqualTo(words);
    assertThat(fetch(gzip(Bytes.concat(database, zeros)))).isEqualTo(words);
    assertThat(Files.size(place.snapshot())).isLessThanOrEqualTo(MEBIBYTE);
  }

  @Test
  @DisplayName("is said to be missing, also to an order of a release that knew no room")
  void missing() throws IOException {
    String order = Json.write(order()).replace(",\"room\":null", "");

    assertThat(order).doesNotContain("room");
    assertThat(run(order)).isEqualTo("66: cannot read old: the claim backups has no such file");
    Files.write(directory.resolve("old"), snapshot);
    assertThat(run(order)).isEqualTo("0");
  }

  private static byte[] without(int lastBytes, byte[] file) {
    return Arrays.copyOf(file, file.length - lastBytes);
  }

  private static byte[] half(byte[] file) {
    return without(file.length / 2, file);
  }

  private static byte[] replaced(byte[] file, String text, String other) {
    return new String(file, ISO_8859_1).replace(text, other).getBytes(ISO_8859_1);
  }

  private String fetch(byte[] file) throws IOException {
    Files.write(directory.resolve("old"), file);
    return run(Json.write(order()));
  }

  private FetchOrder order() {
    var claim = new Destination("claim backups", "", "fs", Map.of("root", directory.toString()));
    return new FetchOrder(
        claim, Optional.of("old"), Optional.empty(), Optional.empty(), "3.6.16", room);
  }

  /** The exit code, and after a failure the termination message. */
  private String run(String order) throws IOException {
    PrintStream log = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    int code = new BackupCommands(place, log, log).run(List.of("fetch-backup", order));
    return code == 0 ? "0" : code + ": " + Files.readString(place.message());
  }
}
