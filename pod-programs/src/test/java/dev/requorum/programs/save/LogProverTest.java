package dev.requorum.programs.save;

import static dev.requorum.programs.ship.LoggedEtcd.LIMIT;
import static dev.requorum.programs.ship.LoggedEtcd.TIMELINE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.requorum.core.backup.BackupName;
import dev.requorum.ports.backup.LogProof;
import dev.requorum.ports.backup.LogProof.Result;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.BackupReport;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.FetchResult;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.ProofOrder;
import dev.requorum.programs.bucket.Catalog;
import dev.requorum.programs.fetch.FetchBackupCommand;
import dev.requorum.programs.log.RefutedRevisions;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import dev.requorum.programs.ship.LoggedEtcd;
import io.etcd.jetcd.api.PutRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The proof of a real etcd's log")
class LogProverTest {
  @TempDir private Path directory;
  @AutoClose private LoggedEtcd log;
  private BackupDescription former;
  private long stored;
  private Duration limit = LIMIT;
  private String notCompared = "";

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.5.36", "3.6.16"})
  @DisplayName("succeeds wherever the backups are compacted, and waits for the last segment")
  void proven(String version) throws IOException {
    start(version);
    ship(Duration.ofMillis(500));
    put("kept", "1");
    put("old", "2");
    long deleted = log.deleteAll("gone");
    put("old", "3");
    assertThat(prove(LIMIT).result()).isEqualTo(Result.PROVEN);

    log.compact(deleted);
    assertThat(prove(LIMIT).result()).isEqualTo(Result.PROVEN);
    long last = log.deleteAll("kept");
    awaitStored(last);
    log.compact(last);
    former = backUp();
    awaitStored(put("kept", "again"));
    log.compact(last + 1);

    assertThat(prove(LIMIT))
        .extracting("result", "after", "why")
        .containsExactly(Result.PROVEN, last, Optional.empty());
  }

  @Test
  @DisplayName("tells a log that is behind from one that has lost segments, or its former backup")
  void incomplete() throws IOException {
    start("3.6.16");
    long base = former.revision();
    assertThat(prove(LIMIT).result()).as("without a write").isEqualTo(Result.PROVEN);
    put("key", "1");
    assertProof(Result.NOT_PROVEN, "it is behind, at revision " + base);
    limit = Duration.ZERO;
    assertThat(prove(LIMIT).why().orElseThrow()).startsWith("the proof did not end");
    limit = LIMIT;
    ship(Duration.ofMillis(10));
    awaitStored(base + 1);
    awaitStored(put("key", "2"));
    awaitStored(put("key", "3"));

    Files.delete(log.segment(base + 3));
    assertProof(
        Result.BROKEN,
        "it ends at revision %d, although it was stored up to %d".formatted(base + 2, base + 3));
    Files.writeString(log.segment(base + 2), "damage");
    assertProof(Result.BROKEN, "is damaged");
    Files.delete(log.segment(base + 1));
    assertProof(Result.BROKEN, "are missing in the log");
    Files.writeString(log.claim.resolve(former.file()), "damage");
    assertProof(Result.BROKEN, "the former backup cannot be restored");
    Files.delete(log.claim.resolve(former.file()));
    assertProof(Result.BROKEN, "the former backup cannot be restored");
  }

  @ParameterizedTest(name = "compacted: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("finds a changed value, and a restore then stops before that part of the log")
  void refuted(boolean compacted) throws IOException {
    start("3.6.16");
    ship(Duration.ofMillis(10));
    BackupDescription first = former;
    awaitStored(put("key", "early"));
    former = backUp();
    awaitStored(put("key", "right"));
    falsify(stored);
    // Without a compaction, only the history has the difference. With one, only the keys have.
    awaitStored(put(compacted ? "other" : "key", "later"));
    if (compacted) {
      log.compact(stored);
    }

    notCompared = "demo-1 did not answer";
    assertProof(Result.NOT_PROVEN, "no majority has confirmed");
    assertThat(restore(first).revision()).isEqualTo(stored);
    notCompared = "";
    assertProof(Result.BROKEN, "it gives other data");

    BackupDescription newest = backUp();
    String why = new RefutedRevisions(former.revision() + 1, stored).why();
    awaitStored(put("key", "last"));
    for (BackupDescription earlier : List.of(first, former)) {
      assertThat(restore(earlier))
          .extracting("revision", "stoppedBy")
          .containsExactly(former.revision(), Optional.of(why));
    }
    assertThat(restore(newest))
        .extracting("revision", "stoppedBy")
        .containsExactly(stored, Optional.empty());
  }

  private void start(String version) throws IOException {
    log = new LoggedEtcd(version, directory);
    put("old", "1");
    stored = put("gone", "1");
    former = backUp();
  }

  private void ship(Duration every) {
    log.every = every;
    log.ship(former.revision());
  }

  private void awaitStored(long revision) {
    stored = log.awaitStored();
    assertThat(stored).isEqualTo(revision);
  }

  /** As a member with a damaged database would have sent it. */
  private void falsify(long revision) throws IOException {
    String content;
    try (InputStream in = new GZIPInputStream(Files.newInputStream(log.segment(revision)))) {
      content = new String(in.readAllBytes(), ISO_8859_1);
    }
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(log.segment(revision)))) {
      out.write(content.replace("right", "wrong").getBytes(ISO_8859_1));
    }
  }

  private BackupDescription backUp() throws IOException {
    return backUp(newPod());
  }

  private BackupDescription backUp(PodFiles place) throws IOException {
    byte[] snapshot = Files.readAllBytes(log.etcd.snapshot(place.snapshot()));
    Instant now = Instant.now();
    var name =
        new BackupName(
            directory.relativize(place.scratch()) + "/",
            now.truncatedTo(ChronoUnit.SECONDS),
            log.etcd.confirmed().revision());
    var file = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(file)) {
      out.write(snapshot);
    }
    Files.createDirectories(log.claim.resolve(name.directory()));
    Files.write(log.claim.resolve(name.snapshot()), file.toByteArray());
    String sha256 = Hashing.sha256().hashBytes(file.toByteArray()).toString();
    var backup =
        new BackupDescription(
            1,
            "",
            "",
            "",
            name.snapshot(),
            now,
            name.revision(),
            "3.6.16",
            snapshot.length,
            file.size(),
            sha256,
            0,
            notCompared,
            List.of(),
            List.of(),
            Optional.of(TIMELINE),
            Optional.of(now));
    new Catalog(log.bucket).add(name, backup);
    return backup;
  }

  private PodFiles newPod() throws IOException {
    Path scratch = Files.createTempDirectory(directory, "pod");
    return new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
  }

  private LogProof prove(Duration delay) throws IOException {
    PodFiles place = newPod();
    var order = new ProofOrder(former.file(), former.revision(), stored, delay, limit, List.of());
    try (var progress = new BackupProgress(BackupReport.Work.STORING, place)) {
      return new LogProver(order, log.destination, backUp(place), place, progress).prove();
    }
  }

  private void assertProof(Result result, String why) throws IOException {
    LogProof proof = prove(Duration.ZERO);
    assertThat(proof.why().orElse("")).contains(why);
    assertThat(proof.result()).isEqualTo(result);
  }

  private Replayed restore(BackupDescription backup) throws IOException {
    PodFiles place = newPod();
    var order =
        new FetchOrder(
            log.destination,
            Optional.of(backup.file()),
            Optional.empty(),
            Optional.empty(),
            "3.6.16",
            Optional.empty(),
            List.of(),
            Optional.of(Moment.LATEST));
    new FetchBackupCommand(order).run(place);
    return Json.read(Files.readString(place.message()), FetchResult.class).replayed().orElseThrow();
  }

  private long put(String key, String value) {
    var request =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFromUtf8(value));
    return log.keys.put(request.build()).getHeader().getRevision();
  }
}
