package dev.requorum.programs.ship;

import static dev.requorum.programs.ship.LoggedEtcd.LIMIT;
import static dev.requorum.programs.ship.LoggedEtcd.TIMELINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.Revision;
import dev.requorum.jetcd.RevisionStream;
import dev.requorum.ports.task.Destination;
import dev.requorum.programs.bucket.SilentServerTest;
import dev.requorum.programs.log.LoneEtcd;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The log of a real etcd")
class ContinuousLogTest {
  private final Random random = new Random(1);
  @TempDir private Path scratch;
  @AutoClose private LoggedEtcd log;
  private LoneEtcd etcd;
  private long base;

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
    log.end.cancel(true);
    log.ship(base + 20);
    long lease = log.grant(3600);
    log.put("leased", 10, lease);
    long keyless = log.grant(1800);
    log.awaitComplete();
    long small = etcd.confirmed().revision();
    log.put("large", 10_000_000, 0);
    long last = log.awaitComplete();

    for (long revision : random.longs(100, base, small + 1).toArray()) {
      log.assertReplayed(revision);
    }
    try (LoneEtcd restored = LoneEtcd.restoring(version, log.assertReplayed(last))) {
      assertThat(restored.keysAt(last)).isEqualTo(etcd.keysAt(last));
      assertThat(new MemberRevisions(restored.channels, restored.endpoint).grantedTtl(lease))
          .isEqualTo(3600);
      assertThat(new MemberRevisions(restored.channels, restored.endpoint).grantedTtl(keyless))
          .isEqualTo(1800);
      var again = KVGrpc.newBlockingStub(restored.channel);
      ByteString all = ByteString.copyFrom(new byte[1]);
      again.deleteRange(DeleteRangeRequest.newBuilder().setKey(all).setRangeEnd(all).build());
      again.compact(CompactionRequest.newBuilder().setRevision(last + 1).setPhysical(true).build());
      again.put(log.request("after", 10, 0));
      LoneEtcd.restoring(version, restored.snapshot(scratch.resolve("used.db"))).close();
    }
  }

  @Test
  @DisplayName("gives a revision as a whole to a library that asks for fragments")
  void fragments() throws Exception {
    start("3.6.16");
    for (int i = 0; i < 15; i++) {
      log.put("long-" + i + "x".repeat(900_000), 1, 0);
    }
    long last = log.deleteAll("long-");
    List<Revision> got = new ArrayList<>();

    try (var stream =
        new RevisionStream(etcd.channels, etcd.endpoint, last, 16 << 20, InstantSource.system())) {
      for (int answers = 0; answers < 3 && got.isEmpty(); answers++) {
        got.addAll(stream.next(LIMIT));
      }
    }

    assertThat(got).map(one -> one.changes().size()).containsExactly(15);
  }

  @Test
  @DisplayName("is proven up to now while nothing is written, without a segment")
  void quiet() throws IOException {
    start("3.6.16");

    log.grant(600);
    assertThat(log.awaitComplete()).isEqualTo(base);
    assertThat(log.claim).isEmptyDirectory();
    log.await("it knows the users", () -> log.progress().revisionOfUsers().isPresent());
  }

  @Test
  @DisplayName(
      "goes on from the end of the bucket, and ends only if a compaction has overtaken that")
  void compacted() throws IOException {
    start("3.6.16");
    work(20);
    long last = log.awaitComplete();
    log.keys.compact(CompactionRequest.newBuilder().setRevision(last).build());

    log.end.cancel(true);
    log.ship(base);
    log.put("later", 1, 0);
    assertThat(log.awaitComplete()).isEqualTo(last + 1);
    log.bucket.list(TIMELINE).forEach(log.bucket::delete);
    log.ship(last - 1);

    assertThat(log.end)
        .succeedsWithin(LIMIT)
        .isEqualTo("etcd has compacted its history up to revision " + last);
  }

  @Test
  @DisplayName(
      "says why the bucket fails, proves nothing meanwhile, and needs nothing from etcd again afterwards")
  void brokenBucket() throws IOException {
    start("3.6.16");
    Path obstacle = log.breakBucket();
    log.put("key", 1, 0);
    log.await("it says why", () -> log.progress().trouble().isPresent());
    assertThat(log.progress().revision()).isEqualTo(base);

    assertThat(etcd.watchers()).isOne();
    fillBacklog();
    long last = log.put("last", 1, 0);
    log.compact(last);

    Files.delete(obstacle);

    assertThat(log.awaitComplete()).isEqualTo(last);
    log.assertReplayed(last);
    assertThat(etcd.watches()).isOne();
  }

  @Test
  @DisplayName("has limits: for requests without an answer, for a full spool, and for one change")
  void limits() throws IOException, InterruptedException, RevisionStream.Unavailable {
    start("3.6.16");
    log.end.cancel(true);
    Destination files = log.destination;
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      log.destination = SilentServerTest.bucketAt(silent);
      log.patience =
          new LogShipper.Patience(
              Duration.ofMillis(50), Duration.ofMillis(50), Duration.ZERO, LIMIT);
      log.put("key", 1, 0);
      log.ship(base);
      assertThat(log.end)
          .failsWithin(LIMIT)
          .withThrowableThat()
          .withMessageContaining("did not answer");
    }

    log.destination = files;
    log.spoolBytes = 1;
    log.patience = new LogShipper.Patience(LIMIT, Duration.ofMillis(50), Duration.ZERO, LIMIT);
    log.breakBucket();
    fillBacklog();
    log.ship(base);
    assertThat(log.end).succeedsWithin(LIMIT).asString().startsWith("the bucket did not take it");
    log.await("it no longer watches", () -> etcd.watchers() == 0);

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
    log.end.cancel(true);
    log.patience = new LogShipper.Patience(LIMIT, LIMIT, Duration.ZERO, Duration.ofMillis(50));
    try (var firewall = new ForgetfulFirewall(etcd.endpoint.clientUrl(), "forgotten", 1)) {
      log.await("the first pod has ended", () -> etcd.watchers() == 0);
      log.ship(base, List.of(firewall.url()));

      log.put("forgotten", 1, 0);

      assertThat(log.awaitComplete()).isEqualTo(base + 1);
      assertThat(firewall.hasDropped()).isTrue();
    }
  }

  private void fillBacklog() {
    for (int i = 0; i < 8; i++) {
      log.put("large", Backlog.SEGMENT_BYTES, 0);
    }
  }

  @Test
  @DisplayName("is replayed up to a segment that is damaged or missing, and not onto other data")
  void gaps() throws IOException {
    start("3.6.16");
    for (int i = 0; i < 3; i++) {
      log.put("key", 1, 0);
      log.awaitComplete();
    }
    Path second = log.segment(base + 2);
    Files.write(second, Arrays.copyOf(Files.readAllBytes(second), (int) Files.size(second) - 1));
    assertThat(log.replay(Long.MAX_VALUE).stoppedBy())
        .get()
        .asString()
        .endsWith("is damaged: it ends too early");

    Files.delete(second);
    assertThat(log.replay(Long.MAX_VALUE))
        .extracting("revision", "stoppedBy")
        .containsExactly(
            base + 1,
            Optional.of("the revisions %1$d to %1$d are missing in the log".formatted(base + 2)));

    try (LoneEtcd other = new LoneEtcd("3.6.16", scratch.resolve("other"))) {
      var others = KVGrpc.newBlockingStub(other.channel);
      LongStream.rangeClosed(1, base).forEach(any -> others.put(log.request("other", 1, 0)));
      Path foreign = other.snapshot(scratch.resolve("other.db"));
      assertThat(log.replay(foreign, Long.MAX_VALUE).stoppedBy())
          .contains("log and backup differ in revision " + (base + 1));
    }
  }

  private void start(String version) throws IOException {
    log = new LoggedEtcd(version, scratch);
    etcd = log.etcd;
    work(30);
    base = log.backUp();
    log.ship(base);
  }

  /** Puts, transactions, range deletes, and leases that are revoked. */
  private void work(int steps) {
    for (int step = 0; step < steps; step++) {
      String key = "key-" + random.nextInt(100);
      switch (random.nextInt(10)) {
        case 0 -> log.deleteAll(key);
        case 1 ->
            log.keys.txn(
                TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestPut(log.request(key, 10, 0)))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(log.request("both", 0, 0)))
                    .build());
        case 2 -> log.put(key, 10, log.grant(600));
        case 3 -> {
          long lease = log.grant(600);
          log.put(key, 10, lease);
          log.put("session", 10, lease);
          log.revoke(lease);
        }
        default -> log.put(key, random.nextInt(6000), 0);
      }
    }
  }
}
