package dev.requorum.e2e.scenario.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.Party;
import dev.requorum.fabric8.status.BackupStatus.Stored;
import dev.requorum.resources.api.EtcdBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@InOrder
@DisplayName("The advice helps a cluster with backups")
class BackupAdviceTest extends AdviceScenario {
  private final AgeKey first = AgeKey.create();

  @AutoClose private BackupBucket bucket;
  private Map<String, String> keys;

  @BeforeAll
  void startWithALog() {
    bucket = new BackupBucket(site.world(), namespace, false);
    start(
        PLAIN_TEXT,
        NO_COMPACTION,
        bucket.backup("30d"),
        "backup: {%s}".formatted(first.storeIn(cluster, "backup-key", "key.txt")),
        "compaction: {keep: 10m}, backup: {continuous: {every: 1s}}");
    keys = member(0).writeSixKeys();
    awaitStored();
  }

  @Test
  @Order(1)
  @DisplayName(
      "whose log has a gap: when nothing deletes its files any more, the next one is proven")
  void logBroken() throws IOException {
    long after = cluster.status().backup.latest.revision;
    member(0).put("in", "the gap");
    awaitStored();
    Path log = bucket.directory().resolve(cluster.status().backup.log.timeline);
    try (Stream<Path> files = Files.walk(log)) {
      for (Path file : files.toList()) {
        if (SegmentName.of(file.toString()).filter(name -> name.last() > after).isPresent()) {
          Files.delete(file);
        }
      }
    }
    backUp();
    awaitShown(cluster, "LogBroken");

    awaitGoodBackup();
  }

  @Test
  @Order(2)
  @DisplayName("whose log is not proven: the owner puts back the key that the message names")
  void logNotProven() {
    AgeKey.create().storeIn(cluster, "backup-key", "key.txt");
    member(0).put("after", "the key was overwritten");
    backUp();
    assertThat(awaitShown(cluster, "LogNotProven")).contains(first.recipient());

    first.storeIn(cluster, "backup-key", "former.txt");

    awaitGoodBackup();
  }

  @Test
  @Order(3)
  @DisplayName("whose backup was not compared: the owner makes another one")
  void notCompared() {
    Party pod = Party.pod(namespace, "demo-backup");
    List<Party> majority = List.of(member(1).local().party(), member(2).local().party());
    majority.forEach(one -> site.world().cut(pod, one));
    backUp();
    majority.forEach(one -> site.world().heal(pod, one));
    assertThat(awaitShown(cluster, "BackupNotCompared")).contains("did not answer");

    awaitGoodBackup();
  }

  @Test
  @Order(4)
  @DisplayName(
      "that has lost its disk and its backup: the owner puts the file back, and deletes the pod")
  void unusable() throws IOException {
    TestCluster lost = forThisTest("lost");
    lost.start("size: 1", bucket.backup("30d"));
    Map<String, String> written = lost.member(0).writeSixKeys();
    new BackupOnDemand(lost).make();
    Path backups = bucket.directory().resolve(namespace).resolve("lost");
    Path elsewhere = Files.move(backups, bucket.directory().resolve("elsewhere"));
    lost.loseAllDisks();
    lost.await("it is blocked", () -> lost.blocked().equals("BackupUnusable"));
    assertThat(lost.condition("RecoveryBlocked").getMessage()).contains("lost-restore");

    Files.move(elsewhere, backups);
    lost.restorePod().delete();

    lost.awaitCompleted();
    awaitHealthyWith(lost, written);
  }

  private void awaitGoodBackup() {
    member(0).put("before", "the next backup");
    awaitStored();
    assertThat(backUp().logProof.result).isEqualTo("Proven");
    awaitShown(cluster, "BackedUp");
    awaitHealthyWith(cluster, keys);
  }

  private Stored backUp() {
    Stored stored = new BackupOnDemand(cluster).request("Succeeded").stored;
    client.resources(EtcdBackup.class).withName("demo").delete();
    return stored;
  }

  private void awaitStored() {
    long written = member(0).status().revision();
    cluster.await("the log has it", () -> cluster.status().backup.log.revision >= written);
  }
}
