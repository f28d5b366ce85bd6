package dev.requorum.programs.ship;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import dev.requorum.core.backup.CatchUp;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.Compression;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.LogReportWithGap;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.programs.bucket.Bucket;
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
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A real etcd, the pods of its log as threads, and a directory as their bucket. */
public final class LoggedEtcd implements AutoCloseable {
  public static final Duration LIMIT = Duration.ofMinutes(2);
  public static final String TIMELINE =
      SegmentName.timeline(LoneEtcd.CLUSTER, "uid", Optional.empty());

  public final LoneEtcd etcd;
  public final KVGrpc.KVBlockingStub keys;
  public final Path claim;
  public final Bucket bucket;

  // the settings of the next pod
  public Destination destination;
  public Duration every = Duration.ofMillis(50);
  LogShipper.Patience patience = LogShipper.Patience.USUAL;
  CatchUp catchUp = CatchUp.USUAL;
  long spoolBytes = Spool.USUAL_BYTES;

  /** Why the last pod has ended the log. */
  Future<String> end;

  private final ExecutorService pods = Executors.newCachedThreadPool();
  private final Random random = new Random(1);
  private final Path scratch;
  private LogShipper shipper;
  private Path snapshot;

  public LoggedEtcd(String version, Path scratch, String... options) throws IOException {
    this(new LoneEtcd(version, scratch.resolve("source"), options), scratch);
  }

  LoggedEtcd(LoneEtcd etcd, Path scratch) throws IOException {
    this.scratch = scratch;
    this.etcd = etcd;
    claim = Files.createDirectory(scratch.resolve("claim"));
    destination = new Destination("claim backups", "", "fs", Map.of("root", claim.toString()));
    bucket = new Bucket(destination);
    keys =
        KVGrpc.newBlockingStub(etcd.channel)
            .withWaitForReady()
            .withDeadlineAfter(15, TimeUnit.MINUTES);
  }

  /** Takes the snapshot for later replays, and returns its revision. */
  long backUp() throws IOException {
    long revision = etcd.confirmed().revision();
    snapshot = etcd.snapshot(scratch.resolve(revision + ".db"));
    return revision;
  }

  public void ship(long after) {
    ship(after, List.of(etcd.endpoint.clientUrl()));
  }

  void ship(long after, List<URI> urls) {
    Map<String, URI> members = new LinkedHashMap<>();
    urls.forEach(url -> members.put("demo-" + members.size(), url));
    var order =
        new ShipOrder(
            LoneEtcd.CLUSTER,
            TIMELINE,
            etcd.confirmed().cluster(),
            after,
            every,
            members,
            destination,
            Compression.GZIP,
            Optional.empty());
    shipper = new LogShipper(order, etcd.channels, patience, catchUp, spoolBytes);
    end = pods.submit(shipper::run);
  }

  /** After its gap, if it has one. */
  LogProgress progress() {
    return report().gap().map(LogGap::since).orElse(report().progress());
  }

  LogReportWithGap report() {
    return shipper.report();
  }

  void await(String what, BooleanSupplier condition) {
    Await.until(what, LIMIT, condition, () -> report() + " " + end);
  }

  /** Waits until the bucket has all that was written, and returns its revision. */
  public long awaitStored() {
    long last = etcd.confirmed().revision();
    await("all is stored", () -> progress().revision() == last);
    return last;
  }

  /** The same, until a quorum has confirmed that. */
  long awaitComplete() {
    Instant now = Instant.now();
    await("it is complete", () -> progress().completeAt().filter(now::isBefore).isPresent());
    return progress().revision();
  }

  /** The bucket fails until this file is deleted. Only before the first segment. */
  Path breakBucket() throws IOException {
    return Files.createFile(claim.resolve("default"));
  }

  public Path segment(long first) {
    return bucket.list(TIMELINE).stream()
        .filter(path -> SegmentName.of(path).orElseThrow().first() == first)
        .map(claim::resolve)
        .findAny()
        .orElseThrow();
  }

  Replayed replay(long upTo) throws IOException {
    return replay(snapshot, upTo);
  }

  Replayed replay(Path onto, long upTo) throws IOException {
    Files.deleteIfExists(replayed());
    return Replay.onto(
        onto,
        new StoredLog(bucket, TIMELINE, AgeKeys.none()),
        one -> one.number() <= upTo,
        replayed());
  }

  Path replayed() {
    return scratch.resolve("replayed.db");
  }

  /** Asserts that a replay gives the keys that etcd had then, and nothing else. */
  Path assertReplayed(long revision) throws IOException {
    assertThat(replay(revision))
        .extracting("revision", "stoppedBy")
        .containsExactly(revision, Optional.empty());
    assertThat(LoneEtcd.changesIn(replayed())).isEqualTo(etcd.keysAt(revision));
    return replayed();
  }

  long put(String key, int size, long lease) {
    return keys.put(request(key, size, lease)).getHeader().getRevision();
  }

  PutRequest request(String key, int size, long lease) {
    byte[] value = new byte[size];
    random.nextBytes(value);
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFrom(value))
        .setLease(lease)
        .build();
  }

  /** Puts small keys, 125 in each transaction. */
  void importKeys(String prefix, int count) {
    for (int first = 0; first < count; first += 125) {
      var txn = TxnRequest.newBuilder();
      IntStream.range(first, first + 125)
          .forEach(
              k -> txn.addSuccess(RequestOp.newBuilder().setRequestPut(request(prefix + k, 1, 0))));
      keys.txn(txn.build());
    }
  }

  public long deleteAll(String prefix) {
    return keys.deleteRange(
            DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
                .build())
        .getHeader()
        .getRevision();
  }

  public void compact(long revision) {
    keys.compact(CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
  }

  long grant(long ttl) {
    return LeaseGrpc.newBlockingStub(etcd.channel)
        .withWaitForReady()
        .leaseGrant(LeaseGrantRequest.newBuilder().setID(random.nextLong()).setTTL(ttl).build())
        .getID();
  }

  void revoke(long lease) {
    LeaseGrpc.newBlockingStub(etcd.channel)
        .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
  }

  @Override
  public void close() {
    try (etcd;
        bucket) {
      pods.shutdownNow();
      assertThat(Uninterruptibles.awaitTerminationUninterruptibly(pods, LIMIT)).isTrue();
    }
  }
}
