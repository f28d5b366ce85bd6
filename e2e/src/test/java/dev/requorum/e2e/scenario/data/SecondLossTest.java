package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.fixture.RestoreOnDemand;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.resources.api.EtcdRestore;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InOrder
@Tag(Scenario.ASSURANCE)
@DisplayName("With a continuous log, and before a rebuilt cluster has a new backup,")
class SecondLossTest extends Scenario {
  @AutoClose private BackupBucket bucket;
  private LogInBucket log;

  @Test
  @Order(1)
  @DisplayName("a time after going back means the data of that time, not the discarded data")
  void goBack() {
    bucket = new BackupBucket(site.world(), namespace, true);
    log = new LogInBucket(cluster, bucket);
    start(NO_COMPACTION, "size: 1, auth: {}, compaction: {keep: 10m}, recovery: {coolDown: 1s}");
    log.begin(Duration.ofSeconds(1));
    site.world().pod(namespace, "demo-backup").hold();
    long good = logged("good");
    logged("mistake");

    RestoreOnDemand back = new RestoreOnDemand(cluster, "back").ask("revision: " + good);
    back.approve();
    back.await("Succeeded");
    long after = logged("after-going-back");

    RestoreOnDemand again =
        new RestoreOnDemand(cluster, "again").ask("at: '%s'".formatted(Instant.now()));
    EtcdRestore.Status planned = again.await("AwaitingApproval");
    assertThat(planned.data.revision).isGreaterThanOrEqualTo(after);
    assertThat(planned.message).doesNotContain("cannot be restored");
    again.resource().delete();
  }

  @Test
  @Order(2)
  @DisplayName("two losses of all disks keep each stored write, and bring no discarded one back")
  void losses() {
    String takenAt = cluster.status().backup.latest.takenAt;
    loseAllDisks();
    logged("between-losses");
    loseAllDisks();

    assertThat(member(0).read("story/"))
        .containsOnlyKeys("story/good", "story/after-going-back", "story/between-losses");
    assertThat(cluster.recovery().dataLoss.message)
        .contains("the backup of %s with its log".formatted(takenAt));
  }

  private void loseAllDisks() {
    int before = cluster.attempts();
    DiskLoss.ofAll(cluster);
    cluster.await("another rebuild", () -> cluster.attempts() > before);
    cluster.awaitCompleted();
  }

  private long logged(String key) {
    member(0).etcdctl("put", "story/" + key, "value");
    long written = member(0).status().revision();
    cluster.await("the log has it", () -> log.endOf(log.timeline()) >= written);
    return written;
  }
}
