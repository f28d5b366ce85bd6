package dev.requorum.programs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.RateLimiter;
import com.google.protobuf.ByteString;
import dev.requorum.jetcd.ChangeCollector;
import dev.requorum.jetcd.Revision;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.BoltWriter;
import dev.requorum.programs.compare.ChangeHash;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.pod.BackupFailure;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A replay")
class ReplayTest {
  private static final int LOCKS = 1_000_000;

  @Test
  @Tag("unit")
  @DisplayName("keeps the last change of each key, in a file that does not grow with overwrites")
  void lastChanges(@TempDir Path directory, @TempDir Path scratch) throws IOException {
    Random random = new Random(1);
    Map<Integer, Long> model = new HashMap<>();
    List<Long> kept = new ArrayList<>();
    try (LastChanges changes = new LastChanges(scratch, 1, () -> {});
        BoltFile snapshot = BoltFile.open(empty(directory))) {
      for (long revision = 2; revision < 20_000; revision++) {
        int key = random.nextInt(500);
        model.put(key, revision);
        changes.accept(
            SnapshotData.position(revision, 0, random.nextBoolean()), change(key, 0).stored());
      }

      changes.forEach(snapshot, (position, stored) -> kept.add(SnapshotData.revisionOf(position)));

      assertThat(kept).isEqualTo(model.values().stream().sorted().toList());
      assertThat(scratch.toFile().listFiles())
          .singleElement()
          .matches(file -> file.length() < 50_000);
    }
  }

  @Test
  @Tag("unit")
  @DisplayName("goes on for as long as it gets revisions, and fails when it hangs")
  void hangs(@TempDir Path directory) throws IOException {
    Duration period = Duration.ofSeconds(1);
    Semaphore stuck = new Semaphore(0);
    Segments log =
        (from, reader) -> {
          RateLimiter pace = RateLimiter.create(10);
          for (long id = 1; id <= 25; id++) {
            pace.acquire();
            reader.accept(lock(id));
          }
          stuck.acquireUninterruptibly();
          throw new IOException("the test is over");
        };
    Path snapshot = empty(directory);
    Path target = directory.resolve("replayed.db");

    try {
      assertThatThrownBy(
              () -> Replay.onto(snapshot, log, any -> true, target, new Watchdog(period)))
          .hasMessageContaining("made no progress for 1 s")
          .isInstanceOfSatisfying(
              BackupFailure.class,
              failure -> assertThat(failure.exitCode()).as("blames no backup").isOne());
      assertThat(stuck.hasQueuedThreads()).as("it got all revisions").isTrue();
    } finally {
      stuck.release();
    }
  }

  @Test
  @Tag("assurance")
  @DisplayName(
      "and its proof take a million leases, and one deletion of their keys, with a heap of 32 MB")
  void smallHeap(@TempDir Path directory) throws IOException {
    Path said = directory.resolve("said");
    Process run =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ReplayTest.class.getName(),
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    try {
      assertThat(run.onExit()).succeedsWithin(Duration.ofMinutes(5));
      assertThat(run.exitValue()).as(Files.readString(said)).isZero();
    } finally {
      run.destroyForcibly();
    }
  }

  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[0]);
    Path snapshot = empty(directory);
    Path target = directory.resolve("replayed.db");
    Segments log = (from, reader) -> locks(reader, directory.resolve("segment"));

    Replay.onto(snapshot, log, any -> true, target);

    try (BoltFile before = BoltFile.open(snapshot);
        BoltFile after = BoltFile.open(target);
        ChangeHash proof = new ChangeHash(Long.MAX_VALUE, directory);
        ChangeHash result = new ChangeHash(Long.MAX_VALUE, directory)) {
      Replay.changes(before, log, any -> true, proof);
      after.forEach(SnapshotData.CHANGES, result);
      assertThat(result.value()).isEqualTo(proof.value());
      assertThat(after.count("lease")).isEqualTo(LiveLeases.MOST_WITHOUT_KEYS + 1);
    }
  }

  /**
   * Only the first lock stays. Like a log of an earlier release, it does not say which leases end.
   */
  private static Optional<String> locks(StoredLog.Reader reader, Path file) throws IOException {
    for (long id = 1; id <= LOCKS; id++) {
      reader.accept(lock(id));
    }
    try (ChangeCollector all = new ChangeCollector();
        OutputStream out = Files.newOutputStream(file)) {
      LongStream.rangeClosed(2, LOCKS).forEach(id -> all.add(change(id, 0)));
      new Segment(
              "", new TreeMap<>(), List.of(new Revision(LOCKS + 2, Instant.EPOCH, all.toList())))
          .writeTo(out);
    }
    try (InputStream in = Files.newInputStream(file)) {
      reader.accept(Segment.read(in));
    }
    return Optional.empty();
  }

  private static Segment lock(long id) {
    var taken = new Revision(id + 1, Instant.EPOCH, List.of(change(id, id)));
    return new Segment("", new TreeMap<>(Map.of(id, 60L)), List.of(taken));
  }

  /** Without a lease, it deletes the key. */
  private static Revision.Change change(long key, long lease) {
    var stored =
        KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("lock/" + key)).setLease(lease);
    return new Revision.Change(lease == 0, ByteBuffer.wrap(stored.build().toByteArray()), lease);
  }

  private static Path empty(Path directory) throws IOException {
    Path file = directory.resolve("empty.db");
    try (BoltWriter writer = new BoltWriter(file)) {
      writer.finish();
    }
    return file;
  }
}
