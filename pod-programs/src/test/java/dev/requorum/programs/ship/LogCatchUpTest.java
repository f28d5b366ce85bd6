package dev.requorum.programs.ship;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.ports.task.Compression;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.log.LoneEtcd;
import dev.requorum.programs.log.Replay;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.packing.AgeKeys;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A log that is behind a real etcd")
class LogCatchUpTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String TIMELINE =
      SegmentName.timeline(LoneEtcd.CLUSTER, "uid", Optional.empty());

  private final ExecutorService pods = Executors.newCachedThreadPool();
  private final Path scratch;
  private final Destination destination;
  private final KVGrpc.KVBlockingStub keys;
  private final Path snapshot;
  private long base;
  @AutoClose private final LoneEtcd etcd;
  private LogShipper shipper;
  private Future<String> end;

  LogCatchUpTest(@TempDir Path scratch, @TempDir Path claim) throws IOException {
    this.scratch = scratch;
    destination = new Destination("claim backups", "", "fs", Map.of("root", claim.toString()));
    etcd = new LoneEtcd("3.6.16", scratch.resolve("source"), 1536 << 10);
    keys = KVGrpc.newBlockingStub(etcd.channel).withWaitForReady();
    put("first", 1);
    snapshot = etcd.snapshot(scratch.resolve("base.db"));
    base = etcd.confirmed().revision();
  }

  @AfterEach
  void endPods() throws InterruptedException {
    pods.shutdownNow();
    assertThat(pods.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  @DisplayName("gets more large values than one answer takes, an import, and its deletion")
  void catchesUp() throws IOException {
    putLargeValues(14);
    ship(etcd.endpoint.clientUrl(), LogShipper.Patience.USUAL.watch());
    awaitStored();
    importKeys();
    awaitStored();
    deleteJobs();

    assertReplayed(awaitStored());
  }

  @Test
  @DisplayName("names a trouble for as long as it gets no revision, although its member answers")
  void stalled() throws IOException {
    try (var firewall = new ForgetfulFirewall(etcd.endpoint.clientUrl(), "forgotten", 2)) {
      put("forgotten", 1);
      ship(firewall.url(), Duration.ofMillis(1500));
      Await.until("it says why", LIMIT, () -> trouble().isPresent(), shipper::progress);

      Await.until("the trouble is over", LIMIT, () -> trouble().isEmpty(), shipper::progress);

      assertThat(firewall.hasDropped()).isTrue();
      assertThat(firewall.hasPassed()).isTrue();
      assertReplayed(awaitStored());
    }
  }

  @Test
  @DisplayName("ends if etcd twice does not get a revision out in fragments")
  void fragmentsNeverCome() throws IOException {
    try (var firewall =
        new ForgetfulFirewall(etcd.endpoint.clientUrl(), "forgotten", Integer.MAX_VALUE)) {
      putLargeValues(1);
      put("forgotten", 1);
      putLargeValues(13);

      ship(firewall.url(), Duration.ofMillis(50));

      assertThat(end).succeedsWithin(LIMIT).asString().startsWith("etcd takes too long to send");
    }
  }

  @Test
  @DisplayName("can begin after a revision that is too large for it")
  void afterLargeRevision() {
    for (int i = 0; i < 13; i++) {
      put("/jobs/" + i + "x".repeat(1_400_000), 1);
    }
    deleteJobs();
    base = etcd.confirmed().revision();
    put("later", 1);

    ship(etcd.endpoint.clientUrl(), LIMIT);

    assertThat(awaitStored()).isEqualTo(base + 1);
  }

  private void putLargeValues(int count) {
    for (int i = 0; i < count; i++) {
      put("large", 1_400_000);
    }
  }

  private void put(String key, int size) {
    keys.put(request(key, size));
  }

  private void importKeys() {
    for (int i = 0; i < 1000; i++) {
      var txn = TxnRequest.newBuilder();
      for (int k = 0; k < 120; k++) {
        String key = "/jobs/queue/" + (10_000_000 + i * 120 + k);
        txn.addSuccess(RequestOp.newBuilder().setRequestPut(request(key, 1)));
      }
      keys.txn(txn.build());
    }
  }

  private void deleteJobs() {
    keys.deleteRange(
        DeleteRangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("/jobs/"))
            .setRangeEnd(ByteString.copyFromUtf8("/jobs0"))
            .build());
  }

  private static PutRequest request(String key, int size) {
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFrom(new byte[size]))
        .build();
  }

  private void ship(URI member, Duration silence) {
    var order =
        new ShipOrder(
            LoneEtcd.CLUSTER,
            TIMELINE,
            etcd.confirmed().cluster(),
            base,
            Duration.ofMillis(50),
            Map.of("demo-0", member),
            destination,
            Compression.GZIP,
            Optional.empty());
    var patience = new LogShipper.Patience(LIMIT, LIMIT, Duration.ZERO, silence);
    shipper = new LogShipper(order, etcd.channels, patience);
    end = pods.submit(shipper::run);
  }

  private Optional<String> trouble() {
    return shipper.progress().trouble();
  }

  private long awaitStored() {
    long last = etcd.confirmed().revision();
    Await.until(
        "all is stored",
        LIMIT,
        () -> shipper.progress().revision() == last,
        () -> shipper.progress() + " " + end);
    return last;
  }

  private void assertReplayed(long last) throws IOException {
    Path target = scratch.resolve("replayed.db");
    try (Bucket bucket = new Bucket(destination)) {
      Replay.onto(snapshot, new StoredLog(bucket, TIMELINE, AgeKeys.none()), any -> true, target);
    }
    assertThat(LoneEtcd.changesIn(target)).isEqualTo(etcd.keysAt(last));
  }
}
