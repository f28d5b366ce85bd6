package dev.requorum.programs.topup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.jetcd.Revision;
import dev.requorum.jetcd.RevisionStream;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.Compression;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchResult;
import dev.requorum.ports.task.SnapshotFormat;
import dev.requorum.ports.task.TopUpOrder;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.log.LoneEtcd;
import dev.requorum.programs.log.Segment;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** The cluster puts one key for each revision from 2 to 9. Its log has them in pairs. */
@Tag("L01")
@TestInstance(Lifecycle.PER_CLASS)
@DisplayName("The database of a real etcd that is topped up")
class TopUpCommandTest {

  private static final String VERSION = "3.6.16";
  private static final String TIMELINE =
      SegmentName.timeline(LoneEtcd.CLUSTER, "uid", Optional.empty());
  private static final long LAST = 9;

  private final Map<Long, Path> databases = new HashMap<>();
  private final List<Revision> revisions = new ArrayList<>();
  private List<KeyValue> keys;

  /** It has another revision 5 than the cluster, and the same revision 6. */
  private Path deposed;

  private Path deposedAndCompacted;
  private PodFiles place;
  private Destination destination;
  private Duration patience;

  @BeforeAll
  void write(@TempDir Path directory) throws Exception {
    try (LoneEtcd etcd = new LoneEtcd(VERSION, directory.resolve("cluster"))) {
      for (long revision = 2; revision <= LAST; revision++) {
        put(etcd, "key-" + revision);
        databases.put(revision, etcd.snapshot(directory.resolve(revision + ".db")));
      }
      keys = etcd.keysAt(LAST);
      try (var stream =
          new RevisionStream(etcd.channels, etcd.endpoint, 2, 1 << 20, InstantSource.system())) {
        for (int answers = 0; answers < LAST && revisions.size() < LAST - 1; answers++) {
          revisions.addAll(stream.next(Duration.ofSeconds(10)));
        }
      }
    }
    try (LoneEtcd etcd = LoneEtcd.restoring(VERSION, databases.get(4L))) {
      put(etcd, "never committed");
      put(etcd, "key-6");
      deposed = etcd.snapshot(directory.resolve("deposed.db"));
      KVGrpc.newBlockingStub(etcd.channel)
          .compact(CompactionRequest.newBuilder().setRevision(6).setPhysical(true).build());
      deposedAndCompacted = etcd.snapshot(directory.resolve("compacted.db"));
    }
  }

  @BeforeEach
  void pod(@TempDir Path scratch, @TempDir Path claim) {
    place = new PodFiles(scratch, scratch.resolve("none"), scratch.resolve("message"));
    destination = new Destination("claim backups", "", "fs", Map.of("root", claim.toString()));
    patience = TopUpCommand.PATIENCE;
  }

  @AfterEach
  void removeLink() throws IOException {
    Files.deleteIfExists(place.snapshot());
  }

  @Test
  @DisplayName(
      "gets the revisions that it lacks, and etcd starts on it with the keys of the cluster")
  void behind() throws IOException, InterruptedException {
    store(2, 4, 6, 8);

    Replayed result = topUp(databases.get(3L), databases.get(4L));

    assertThat(result)
        .isEqualTo(new Replayed(LAST, Optional.of(receivedAt(LAST)), Optional.empty()));
    try (LoneEtcd restored = LoneEtcd.restoring(VERSION, place.snapshot())) {
      assertThat(restored.keysAt(LAST)).isEqualTo(keys);
    }
  }

  @Test
  @DisplayName("loses the end of a deposed leader, even if its last revision is that of the log")
  void deposedLeader() throws IOException {
    store(2, 4, 6, 8);

    for (Path drained : List.of(deposed, deposedAndCompacted)) {
      assertThat(topUp(databases.get(3L), drained).replacedFrom()).hasValue(5);
      assertThat(LoneEtcd.changesIn(place.snapshot())).isEqualTo(keys);
    }
  }

  @Test
  @DisplayName("loses that end also if it is longer than the log")
  void deposedAndAhead() throws IOException {
    store(2, 4);

    assertThat(topUp(databases.get(3L), deposed))
        .extracting("revision", "replacedFrom")
        .containsExactly(5L, OptionalLong.of(5));
  }

  @Test
  @DisplayName("stays as it is if it has all that the log has")
  void ahead() throws IOException {
    store(2, 4);

    assertThat(untouched(databases.get(3L), databases.get(5L))).isEmpty();
    assertThat(untouched(databases.get(8L), null)).isEmpty();
  }

  @Test
  @DisplayName("gets nothing from a log that differs in a revision that was committed")
  void otherHistory() throws IOException {
    store(6, 8);
    store(List.of(new Revision(5, Instant.EPOCH, revisions.get(0).changes())));

    assertThat(untouched(databases.get(5L), null)).contains("log and member differ in revision 5");
  }

  @Test
  @DisplayName("is topped up as far as a gap, and not across one")
  void gap() throws IOException {
    store(2, 4, 8);
    String missing = "the revisions 6 to 7 are missing in the log";

    assertThat(topUp(databases.get(2L), null))
        .extracting("revision", "stoppedBy")
        .containsExactly(5L, Optional.of(missing));
    assertThat(untouched(databases.get(5L), null)).contains(missing);
  }

  @Test
  @DisplayName("stays as it is if the Secret of the bucket is missing")
  void noSecret() throws IOException {
    var secret = new Destination.MountedSecret("s3", place.scratch().resolve("keys").toString());
    Files.createDirectory(Path.of(secret.directory()));
    destination =
        new Destination("bucket b", "", "s3", Map.of(), Optional.of(secret), Optional.empty());

    assertThat(untouched(databases.get(3L), null)).get().asString().contains("Secret s3");
  }

  @Test
  @DisplayName("stays as it is if the bucket does not answer in time")
  void silentBucket() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
      Map<String, String> options =
          Map.of(
              "bucket",
              "b",
              "region",
              "r",
              "endpoint",
              "http://127.0.0.1:" + silent.getLocalPort(),
              "access_key_id",
              "a",
              "secret_access_key",
              "s",
              "disable_config_load",
              "true",
              "disable_ec2_metadata",
              "true");
      destination = new Destination("bucket b", "", "s3", options);
      patience = Duration.ofSeconds(1);

      assertThat(untouched(databases.get(3L), null))
          .contains("the bucket b did not give the whole log within 1 s");
    }
  }

  @Test
  @DisplayName("gets only the segments for which there is room")
  void room() {
    store(2, 4, 6, 8);
    long four = revisions.stream().limit(4).mapToLong(Segment::weight).sum();

    LogCopy copy = LogCopy.of(order(databases.get(2L), null), 2, place.scratch(), four, patience);

    assertThat(copy.files()).hasSize(2);
    assertThat(copy.stoppedBy()).get().asString().endsWith("has no room for revision 6");
  }

  private static void put(LoneEtcd etcd, String key) {
    KVGrpc.newBlockingStub(etcd.channel)
        .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
  }

  private Instant receivedAt(long revision) {
    return revisions.get((int) revision - 2).receivedAt().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Stores the segments that begin with these revisions. */
  private void store(int... firsts) {
    IntStream.of(firsts).forEach(first -> store(revisions.subList(first - 2, first)));
  }

  private void store(List<Revision> some) {
    try (Bucket bucket = new Bucket(destination)) {
      new StoredLog(bucket, TIMELINE, AgeKeys.none())
          .add(
              new Segment(TIMELINE, new TreeMap<>(), some),
              new SnapshotFormat(Compression.GZIP, false));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private TopUpOrder order(Path own, Path drained) {
    return new TopUpOrder(
        destination,
        TIMELINE,
        List.of(),
        own.toString(),
        Optional.ofNullable(drained).map(Path::toString));
  }

  private Replayed topUp(Path own, Path drained) throws IOException {
    Files.deleteIfExists(place.snapshot());
    new TopUpCommand(order(own, drained), patience).run(place);
    return Json.read(Files.readString(place.message()), FetchResult.class).replayed().orElseThrow();
  }

  /** Asserts that the database is restored as it is, and returns what was in the way. */
  private Optional<String> untouched(Path own, Path drained) throws IOException {
    Replayed result = topUp(own, drained);
    assertThat(result.receivedAt()).isEmpty();
    assertThat(Files.readSymbolicLink(place.snapshot())).isEqualTo(drained == null ? own : drained);
    return result.stoppedBy();
  }
}
