package dev.requorum.programs.ship;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.RevisionStream;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.Compression;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.bucket.SilentServerTest;
import dev.requorum.programs.log.LoneEtcd;
import dev.requorum.programs.log.Replay;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.packing.AgeKeys;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The log of a real etcd")
class ContinuousLogTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String TIMELINE =
      SegmentName.timeline(LoneEtcd.CLUSTER, "uid", Optional.empty());

  private final Random random = new Random(1);
  private final ExecutorService pods = Executors.newCachedThreadPool();
  private final Path scratch;
  private final Path claim;
  private Destination destination;
  private LogShipper.Patience patience = LogShipper.Patience.USUAL;
  @AutoClose private final Bucket bucket;
  @AutoClose private LoneEtcd etcd;
  private KVGrpc.KVBlockingStub keys;
  private LogShipper shipper;
  private Future<String> end;
  private Path snapshot;
  private long base;

  ContinuousLogTest(@TempDir Path scratch, @TempDir Path claim) {
    this.scratch = scratch;
    this.claim = claim;
    destination = new Destination("claim backups", "", "fs", Map.of("root", claim.toString()));
    bucket = new Bucket(destination);
  }

  @AfterEach
  void endPods() throws InterruptedException {
    pods.shutdownNow();
    assertThat(pods.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
  }

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.5.36", "3.6.16"})
  @DisplayName(
      "gives the keys of the source at 100 random revisions, after restarts of etcd and of its pod")
  void sameKeys(String version) throws IOException, InterruptedException {
    start(version);
    work(150);
    etcd.stop();
    etcd.start();
    work(150);
    end.cancel(true);
    ship(base + 20);
    long lease = grant(3600);
    put("leased", 10, lease);
    long keyless = grant(1800);
    awaitStored();
    long small = etcd.confirmed().revision();
    put("large", 10_000_000, 0);
    long last = awaitStored();

    for (long revision : random.longs(100, base, small + 1).toArray()) {
      assertThat(LoneEtcd.changesIn(replay(revision, revision))).isEqualTo(etcd.keysAt(revision));
    }
    try (LoneEtcd restored = LoneEtcd.restoring(version, replay(last, last))) {
      assertThat(restored.keysAt(last)).isEqualTo(etcd.keysAt(last));
      assertThat(new MemberRevisions(restored.channels, restored.endpoint).grantedTtl(lease))
          .isEqualTo(3600);
      assertThat(new MemberRevisions(restored.channels, restored.endpoint).grantedTtl(keyless))
          .isEqualTo(1800);
      keys = KVGrpc.newBlockingStub(restored.channel);
      deleteAll("");
      keys.compact(CompactionRequest.newBuilder().setRevision(last + 1).setPhysical(true).build());
      put("after", 10, 0);
      LoneEtcd.restoring(version, restored.snapshot(scratch.resolve("used.db"))).close();
    }
  }

  @Test
  @DisplayName("has a revision that etcd sends in fragments as a whole")
  void fragments() throws IOException {
    start("3.6.16");
    end.cancel(true);
    for (int i = 0; i < 15; i++) {
      put("key-" + i + "x".repeat(900_000), 1, 0);
    }
    deleteAll("key-");
    ship(base);

    long last = awaitStored();

    assertThat(LoneEtcd.changesIn(replay(last, last))).isEqualTo(etcd.keysAt(last));
  }

  @Test
  @DisplayName("is proven up to now while nothing is written, without a segment")
  void quiet() throws IOException {
    start("3.6.16");

    grant(600);
    assertThat(awaitStored()).isEqualTo(base);
    assertThat(claim).isEmptyDirectory();
    assertThat(shipper.progress().revisionOfUsers()).isPresent();
  }

  @Test
  @DisplayName(
      "goes on from the end of the bucket, and ends only if a compaction has overtaken that")
  void compacted() throws IOException {
    start("3.6.16");
    work(20);
    long last = awaitStored();
    keys.compact(CompactionRequest.newBuilder().setRevision(last).build());

    end.cancel(true);
    ship(base);
    put("later", 1, 0);
    assertThat(awaitStored()).isEqualTo(last + 1);
    bucket.list(TIMELINE).forEach(bucket::delete);
    ship(last - 1);

    assertThat(end)
        .succeedsWithin(LIMIT)
        .isEqualTo("etcd has compacted its history up to revision " + last);
  }

  @Test
  @DisplayName(
      "says why the bucket fails, proves nothing and leaves etcd alone meanwhile, and goes on afterwards")
  void brokenBucket() throws IOException {
    start("3.6.16");
    Path obstacle = Files.createFile(claim.resolve("default"));
    put("key", 1, 0);
    Await.until(
        "it says why", LIMIT, () -> shipper.progress().trouble().isPresent(), shipper::progress);
    assertThat(shipper.progress().revision()).isEqualTo(base);

    assertThat(etcd.watchers()).isOne();
    fillBacklog();
    Await.until("it no longer watches", LIMIT, () -> etcd.watchers() == 0, shipper::progress);

    Files.delete(obstacle);

    long last = etcd.confirmed().revision();
    assertThat(awaitStored()).isEqualTo(last);
    assertThat(LoneEtcd.changesIn(replay(last, last))).isEqualTo(etcd.keysAt(last));
  }

  @Test
  @DisplayName("has limits: for requests without an answer, for a full backlog, and for one change")
  void limits() throws IOException, InterruptedException, RevisionStream.Unavailable {
    start("3.6.16");
    end.cancel(true);
    Destination files = destination;
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      destination = SilentServerTest.bucketAt(silent);
      patience =
          new LogShipper.Patience(
              Duration.ofMillis(50), Duration.ofMillis(50), Duration.ZERO, LIMIT);
      put("key", 1, 0);
      ship(base);
      assertThat(end)
          .failsWithin(LIMIT)
          .withThrowableThat()
          .withMessageContaining("did not answer");
    }

    destination = files;
    patience = new LogShipper.Patience(LIMIT, Duration.ofMillis(50), Duration.ZERO, LIMIT);
    Files.createFile(claim.resolve("default"));
    fillBacklog();
    ship(base);
    assertThat(end).succeedsWithin(LIMIT).asString().startsWith("the bucket did not take it");

    long last = etcd.confirmed().revision();
    try (var stream =
        new RevisionStream(etcd.channels, etcd.endpoint, last, 1 << 20, InstantSource.system())) {
      assertThat(stream.next(LIMIT)).isEmpty();
      assertThatThrownBy(() -> stream.next(LIMIT)).isInstanceOf(RevisionStream.Unavailable.class);
    }
  }

  @Test
  @DisplayName("watches again if the connection of its watch is dropped without a word")
  void droppedWatch() throws IOException {
    start("3.6.16");
    end.cancel(true);
    patience = new LogShipper.Patience(LIMIT, LIMIT, Duration.ZERO, Duration.ofMillis(50));
    try (var firewall = new ForgetfulFirewall(etcd.endpoint.clientUrl(), "forgotten", 1)) {
      Await.until("the first pod has ended", LIMIT, () -> etcd.watchers() == 0, shipper::progress);
      ship(base, firewall.url());

      put("forgotten", 1, 0);

      assertThat(awaitStored()).isEqualTo(base + 1);
      assertThat(firewall.hasDropped()).isTrue();
    }
  }

  private void fillBacklog() {
    for (int i = 0; i < 4; i++) {
      put("large", Backlog.SEGMENT_BYTES, 0);
    }
  }

  @Test
  @DisplayName("is replayed up to a segment that is damaged or missing, and not onto other data")
  void gaps() throws IOException {
    start("3.6.16");
    for (int i = 0; i < 3; i++) {
      put("key", 1, 0);
      awaitStored();
    }
    Path second =
        claim.resolve(
            bucket.list(TIMELINE).stream()
                .filter(path -> SegmentName.of(path).orElseThrow().first() == base + 2)
                .findAny()
                .orElseThrow());
    Files.write(second, Arrays.copyOf(Files.readAllBytes(second), (int) Files.size(second) - 1));
    assertThat(replay(snapshot, Long.MAX_VALUE).stoppedBy())
        .get()
        .asString()
        .endsWith("is damaged: it ends too early");

    Files.delete(second);
    assertThat(replay(snapshot, Long.MAX_VALUE))
        .extracting("revision", "stoppedBy")
        .containsExactly(
            base + 1,
            Optional.of("the revisions %1$d to %1$d are missing in the log".formatted(base + 2)));

    try (LoneEtcd other = new LoneEtcd("3.6.16", scratch.resolve("other"))) {
      keys = KVGrpc.newBlockingStub(other.channel);
      LongStream.rangeClosed(1, base).forEach(any -> put("other", 1, 0));
      Path foreign = other.snapshot(scratch.resolve("other.db"));
      assertThat(replay(foreign, Long.MAX_VALUE).stoppedBy())
          .contains("log and backup differ in revision " + (base + 1));
    }
  }

  private void start(String version) throws IOException {
    etcd = new LoneEtcd(version, scratch.resolve("source"));
    keys =
        KVGrpc.newBlockingStub(etcd.channel)
            .withWaitForReady()
            .withDeadlineAfter(5, TimeUnit.MINUTES);
    work(30);
    snapshot = etcd.snapshot(scratch.resolve("base.db"));
    base = etcd.confirmed().revision();
    ship(base);
  }

  private void ship(long after) {
    ship(after, etcd.endpoint.clientUrl());
  }

  private void ship(long after, URI member) {
    var order =
        new ShipOrder(
            LoneEtcd.CLUSTER,
            TIMELINE,
            etcd.confirmed().cluster(),
            after,
            Duration.ofMillis(50),
            Map.of("demo-0", member),
            destination,
            Compression.GZIP,
            Optional.empty());
    shipper = new LogShipper(order, etcd.channels, patience);
    end = pods.submit(shipper::run);
  }

  /** Waits until the log is proven to have all that was written, and returns its revision. */
  private long awaitStored() {
    Instant now = Instant.now();
    Await.until(
        "all is stored",
        LIMIT,
        () -> shipper.progress().completeAt().filter(now::isBefore).isPresent(),
        () -> shipper.progress() + " " + end);
    return shipper.progress().revision();
  }

  private Path replay(long upTo, long expected) throws IOException {
    assertThat(replay(snapshot, upTo))
        .extracting("revision", "stoppedBy")
        .containsExactly(expected, Optional.empty());
    return scratch.resolve("replayed.db");
  }

  private Replayed replay(Path onto, long upTo) throws IOException {
    Path target = scratch.resolve("replayed.db");
    Files.deleteIfExists(target);
    return Replay.onto(
        onto, new StoredLog(bucket, TIMELINE, AgeKeys.none()), one -> one.number() <= upTo, target);
  }

  /** Puts, transactions, range deletes, and leases that are revoked. */
  private void work(int steps) {
    for (int step = 0; step < steps; step++) {
      String key = "key-" + random.nextInt(100);
      switch (random.nextInt(10)) {
        case 0 -> deleteAll(key);
        case 1 ->
            keys.txn(
                TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestPut(request(key, 10, 0)))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(request("both", 0, 0)))
                    .build());
        case 2 -> put(key, 10, grant(600));
        case 3 -> {
          long lease = grant(600);
          put(key, 10, lease);
          put("session", 10, lease);
          LeaseGrpc.newBlockingStub(etcd.channel)
              .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
        }
        default -> put(key, random.nextInt(6000), 0);
      }
    }
  }

  private long grant(long ttl) {
    return LeaseGrpc.newBlockingStub(etcd.channel)
        .withWaitForReady()
        .leaseGrant(LeaseGrantRequest.newBuilder().setID(random.nextLong()).setTTL(ttl).build())
        .getID();
  }

  private void put(String key, int size, long lease) {
    keys.put(request(key, size, lease));
  }

  private PutRequest request(String key, int size, long lease) {
    byte[] value = new byte[size];
    random.nextBytes(value);
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFrom(value))
        .setLease(lease)
        .build();
  }

  private void deleteAll(String prefix) {
    keys.deleteRange(
        DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(prefix + "!"))
            .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
            .build());
  }
}
