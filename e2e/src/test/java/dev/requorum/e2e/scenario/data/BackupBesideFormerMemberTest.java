package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    bucket = new BackupBucket(site.world(), namespace, false);
    start("size: 2", bucket.backup("30d"));
    new BackupOnDemand(cluster).make();
    Map<String, String> written = member(1).writeSixKeys();
    String claim = member(1).claimUid();
    Path database = member(1).files().resolve("snap/db");
    cluster.change("size: 1");
    cluster.await(
        "the second member has left", () -> member(1).pod().get() == null && cluster.isHealthy());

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
}
