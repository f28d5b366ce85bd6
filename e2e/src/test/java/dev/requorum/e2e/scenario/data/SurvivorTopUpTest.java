package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.OnAnySite;
import dev.requorum.e2e.stage.Partition;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.fabric8.status.LogStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnAnySite
@InOrder
@Tag("L01")
@Tag(Scenario.ASSURANCE)
@DisplayName("A survivor that was cut off, in a cluster with a continuous log,")
class SurvivorTopUpTest extends Scenario {

  @TempDir private static Path home;
  @AutoClose private BackupBucket bucket;

  @Test
  @Order(1)
  @DisplayName("gets the writes that it missed, up to the last one")
  void toppedUp() {
    bucket = new BackupBucket(client, namespace, host(), home, true);
    start(
        bucket.backup("30d"),
        "backup: {%s}".formatted(AgeKey.create().storeIn(cluster, "backup-key", "key.txt")),
        NO_COMPACTION,
        "compaction: {keep: 10m}, recovery: {coolDown: 1s}, backup: {continuous: {every: 1s}}");
    awaitLog("first");
    Partition cut = cut(List.of(2), List.of(0, 1));
    member(0).awaitWrites();
    Map<String, String> keys = member(0).writeSixKeys();
    long written = member(0).status().revision();
    cluster.await("the log has it", () -> log().revision >= written);
    member(0).put("last", "write");

    cluster.loseDisks(List.of(0, 1));
    cluster.awaitPhase("Rebuilding", "ScalingOut");
    cut.heal();

    cluster.awaitCompleted();
    assertThat(cluster.recovery().plan.survivor.revision).isLessThan(written);
    assertThat(member(1).read("six/")).isEqualTo(keys);
    assertThat(member(1).read("last")).containsValue("write");
    assertThat(cluster.recovery().dataLoss.retainedRevision).isGreaterThan(written);
    assertThat(cluster.recovery().dataLoss.message).contains("from demo-2 and the continuous log");
  }

  @Test
  @Order(2)
  @DisplayName(
      "is rebuilt without the log if the Secret of the bucket is gone, and the report says so")
  void withoutSecret() {
    awaitLog(cluster.recovery().restore.directory);
    Map<String, String> keys = member(2).writeSixKeys();
    Partition cut = cut(List.of(2), List.of(0, 1));
    member(0).awaitWrites();
    long written = member(0).status().revision();
    cluster.await("the log has it", () -> log().revision >= written);
    client.secrets().withName("s3").delete();

    cluster.loseDisks(List.of(0, 1));
    cluster.awaitPhase("Rebuilding", "ScalingOut");
    cut.heal();

    cluster.awaitCompleted();
    assertThat(member(1).read("six/")).isEqualTo(keys);
    assertThat(cluster.recovery().restore.number).isOne();
    assertThat(cluster.recovery().restore.topUp.whyNot).contains("Secret s3");
    assertThat(cluster.recovery().dataLoss.lostRevisionsAtLeast).isPositive();
    assertThat(cluster.recovery().dataLoss.message).contains("without the continuous log");
  }

  private LogStatus log() {
    return cluster.status().backup.log;
  }

  private void awaitLog(String directory) {
    cluster.await(
        "the log has begun",
        () ->
            log().timeline.endsWith(directory + "/")
                && client.pods().withName("demo-log").isReady());
  }
}
