package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.resources.api.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@DisplayName("Only a former member's claim has the writes since the backup that is restored:")
class BackupBesideFormerMemberTest extends Scenario {

  @AutoClose private BackupBucket bucket;

  @Test
  @Tag("S23")
  @DisplayName("they stay while the cluster grows, until the loss is acknowledged")
  void keptUntilAcknowledged() throws IOException {
    startWithBackup();
    Map<String, String> written = member(1).writeSixKeys();
    String claim = member(1).claimUid();
    Path database = member(1).files().resolve("snap/db");
    shrinkToOne();

    cluster.loseAllDisks();
    cluster.awaitReason("AwaitingApproval");
    DiskLoss.approveDespiteNewVolumes(cluster);
    cluster.awaitCompleted();
    cluster.change("size: 2");
    cluster.await("two members vote", () -> member(0).voters().size() == 2);

    assertThat(member(0).has(written)).isFalse();
    assertThat(member(1).claimUid()).isEqualTo(claim);
    assertThat(database).exists();

    cluster.acknowledgeLoss();
    cluster.await("the former data is removed", () -> Files.notExists(database));
  }

  @Test
  @Tag("S22")
  @DisplayName("if the backup is also too old, each of the two doubts needs an approval")
  void twoDoubts() throws IOException {
    startWithBackup();
    Instant tooOld = Instant.now().plusSeconds(60);
    cluster.change("recovery: {maxBackupAge: 1m}");
    String volume = member(1).claim().get().getSpec().getVolumeName();
    shrinkToOne();
    cluster.await("the backup is too old", () -> Instant.now().isAfter(tooOld));

    cluster.loseAllDisks();
    cluster.awaitReason("AwaitingApproval");

    assertThat(cluster.recovery().message)
        .startsWith("Approval 1 of 2: PersistentVolume " + volume);
    assertThat(cluster.recovery().plan.doubtfulVolumes).containsExactly(volume);

    cluster.annotate(EtcdCluster.APPROVE_RECOVERY, cluster.recovery().plan.hash);
    cluster.await("the second question", () -> cluster.recovery().message.contains("maxBackupAge"));

    assertThat(cluster.attempts()).isZero();

    cluster.annotate(EtcdCluster.APPROVE_RECOVERY, cluster.recovery().plan.hash);
    cluster.awaitCompleted();
  }

  private void startWithBackup() throws IOException {
    bucket = new BackupBucket(site.world(), namespace, false);
    start("size: 2", bucket.backup("30d"));
    new BackupOnDemand(cluster).make();
  }

  private void shrinkToOne() {
    cluster.change("size: 1");
    cluster.await(
        "the second member has left", () -> member(1).pod().get() == null && cluster.isHealthy());
  }
}
