package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.resources.api.EtcdCluster;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@DisplayName("No key opens the log of a cluster that loses its disk:")
class FailedReplayTest extends Scenario {
  @AutoClose private BackupBucket bucket;

  @Test
  @Tag("L02")
  @DisplayName(
      "it offers the backup alone, says what that loses, and comes back after the approval")
  void backupAlone() {
    bucket = new BackupBucket(site.world(), namespace, false);
    AgeKey ofBackup = AgeKey.create();
    start("size: 1", NO_COMPACTION, "compaction: {keep: 10m}");
    Map<String, String> backedUp = member(0).writeSixKeys();
    cluster.change(
        bucket.backup("30d"),
        "backup: {continuous: {every: 1s}, %s}"
            .formatted(ofBackup.storeIn(cluster, "key", "key.txt")));
    LogInBucket log = new LogInBucket(cluster, bucket);
    cluster.await("the log has a pod", () -> log.pod().process().isPresent());
    var pod = client.pods().withName("demo-log");
    String first = pod.require().getMetadata().getUid();
    AgeKey.create().storeIn(cluster, "key", "key.txt");
    pod.delete();
    cluster.await(
        "a new pod has the new key", () -> !pod.require().getMetadata().getUid().equals(first));
    member(0).put("six/after", "the backup");
    long written = member(0).status().revision();
    cluster.await("that is on record", () -> cluster.status().backup.log.revision >= written);
    ofBackup.storeIn(cluster, "key", "key.txt");

    cluster.loseAllDisks();

    cluster.awaitMessage("RecoveryBlocked", "losing at least");
    assertThat(cluster.status().explanation.text)
        .contains("no key opens a segment", "approve the plan");
    cluster.annotate(EtcdCluster.APPROVE_RECOVERY, cluster.recovery().plan.hash);
    cluster.awaitCompleted();
    assertThat(member(0).read("six/")).isEqualTo(backedUp);
    assertThat(cluster.recovery().dataLoss.message).contains("without the continuous log");
    var loss = cluster.recovery().dataLoss;
    assertThat(loss.retainedRevision + loss.lostRevisionsAtLeast).isGreaterThanOrEqualTo(written);
  }
}
