package dev.requorum.programs.ship;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.log.LoneEtcd;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The log of a real etcd that is used hard")
class HardLifeTest {
  private static final String VERSION = "3.6.16";
  private static final int QUOTA = 4 << 20;
  private static final String SMALL = "--quota-backend-bytes=" + QUOTA;

  @TempDir private Path scratch;
  @AutoClose private LoggedEtcd log;

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.5.36", VERSION})
  @Tag("assurance")
  @DisplayName(
      "gives only what is live after overwrites of ten times the quota, and that takes writes at once")
  void overwrites(String version) throws IOException, InterruptedException {
    log = new LoggedEtcd(version, scratch);
    long ended = log.grant(600);
    long session = log.grant(600);
    alarm(AlarmRequest.AlarmAction.ACTIVATE);
    log.ship(log.backUp());
    alarm(AlarmRequest.AlarmAction.DEACTIVATE);
    log.put("lock", 1, session);
    log.put("gone", 1, ended);
    IntStream.range(0, 100).forEach(any -> log.put("one", QUOTA / 10, 0));
    log.awaitStored();
    log.revoke(ended);
    log.awaitComplete();
    long last = log.deleteAll("lock");

    try (LoneEtcd restored =
        new LoneEtcd(
            version, LoneEtcd.restore(version, log.assertReplayed(log.awaitStored())), SMALL)) {
      var written = KVGrpc.newBlockingStub(restored.channel).put(log.request("first", 1, 0));

      assertThat(written.getHeader().getRevision()).isEqualTo(last + 1);
      assertThat(new MemberRevisions(restored.channels, restored.endpoint).leases())
          .containsExactly(session);
    }
    try (BoltFile file = BoltFile.open(log.replayed())) {
      assertThat(file.lastKey(SnapshotData.CHANGES))
          .as("etcdutl raises this")
          .contains(SnapshotData.position(last, 0, false));
    }
  }

  @Test
  @Tag("assurance")
  @DisplayName(
      "stores the deletion of a million keys with one watch, and gives the moment before it")
  void millionKeys() throws IOException {
    log = new LoggedEtcd(VERSION, scratch);
    log.every = Duration.ofSeconds(5);
    log.ship(log.backUp());
    log.importKeys("/jobs/queue/", 1_000_000);
    long deleted = log.awaitStored() + 1;
    try {
      log.deleteAll("/jobs/");
    } catch (StatusRuntimeException e) {
      // etcd answers so after 7 s, and still deletes them.
      assertThat(e).hasMessageContaining("request timed out");
    }

    log.await("it has the deletion", () -> log.progress().revision() == deleted);
    log.assertReplayed(deleted);
    log.replay(deleted - 1);

    try (BoltFile file = BoltFile.open(log.replayed())) {
      assertThat(file.count(SnapshotData.CHANGES)).isEqualTo(1_000_000);
    }
    assertThat(log.etcd.watches()).isOne();
  }

  @Test
  @Tag("assurance")
  @DisplayName("needs one watch for 40,000 writes and 10,000 leases while its bucket is away")
  void bucketAway() throws IOException {
    log = new LoggedEtcd(VERSION, scratch);
    log.every = Duration.ofSeconds(5);
    Path obstacle = log.breakBucket();
    log.ship(log.backUp());
    for (int i = 0; i < 10_000; i++) {
      long lease = log.grant(60);
      log.put("lock", 10, lease);
      log.put("one-" + i % 100, 2000, 0);
      log.put("other-" + i % 100, 2000, 0);
      log.revoke(lease);
    }

    Files.delete(obstacle);

    log.assertReplayed(log.awaitStored());
    assertThat(log.etcd.watches()).isOne();
  }

  private void alarm(AlarmRequest.AlarmAction action) {
    MaintenanceGrpc.newBlockingStub(log.etcd.channel)
        .alarm(
            AlarmRequest.newBuilder()
                .setAction(action)
                .setMemberID(1)
                .setAlarm(AlarmType.NOSPACE)
                .build());
  }
}
