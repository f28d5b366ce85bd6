package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Damage;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.ports.RecoveryWish;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Order(1)
@DisplayName("Without a quorum, the disks say what is left")
class PowerCutTest extends Scenario {
  /** Nobody may wait for this. */
  private static final String LONG_WAIT = "recovery: {downGracePeriod: 1h}";

  @Test
  @Tag("D04")
  @Tag("D05")
  @DisplayName(
      "a power cut damages two databases, and the cluster is rebuilt from the third disk, without a loss")
  void powerCut() {
    start(LONG_WAIT);
    assertRebuiltWithoutLoss("Restore");
  }

  @ParameterizedTest(name = "etcd {0}, {1}")
  @CsvSource({"3.5.36, Restore", "3.6.16, ForceNewCluster"})
  @Tag(ASSURANCE)
  @DisplayName("also with etcd 3.5, and with the other strategy")
  void others(String version, String strategy) {
    start(LONG_WAIT, "version: " + version, "recovery: {strategy: %s}".formatted(strategy));
    assertRebuiltWithoutLoss(strategy);
  }

  private void assertRebuiltWithoutLoss(String strategy) {
    // The leader has the longest log.
    TestMember whole = cluster.leader();
    Baseline before = Baseline.of(cluster, whole.ordinal());
    Damage.powerCut(
        cluster.members(), Maps.toMap(cluster.membersExcept(whole), any -> Damage.ZEROED_PAGES));

    before.assertRecoveredBy(strategy);
    assertThat(cluster.recovery().plan.survivor.name).isEqualTo(whole.name());
    assertThat(cluster.recovery().dataLoss.message).contains("No acknowledged write is lost");
    assertThat(cluster.condition("DataLossPossible").getStatus()).isEqualTo("True");
  }

  @ParameterizedTest(name = "etcd {0}, {1}")
  @CsvSource({"3.6.16, Restore", "3.5.36, Restore", "3.6.16, ForceNewCluster"})
  @Tag(ASSURANCE)
  @Tag("D05")
  @DisplayName("a write that only the log of the survivor has is kept")
  void wholeLog(String version, String strategy) {
    start(PLAIN_TEXT, "version: " + version, "recovery: {strategy: %s}".formatted(strategy));
    TestMember leader = cluster.leader();
    Baseline before = Baseline.of(cluster, leader.ordinal());

    DiskLoss.ofFollowersDuringWrite(leader, "only/in-the-log", "kept");

    before.assertRecoveredBy(strategy);
    assertThat(cluster.members()).allMatch(member -> member.has(Map.of("only/in-the-log", "kept")));
    assertThat(cluster.recovery().dataLoss.message).contains("everything that this disk held");
  }

  @Test
  @Tag(ASSURANCE)
  @Tag("D04")
  @DisplayName(
      "a cluster of one is rebuilt from its database if its WAL is damaged, and else from its backup")
  void onlyMember() {
    start(PLAIN_TEXT, LONG_WAIT, "size: 1", "recovery: {coolDown: 1s}");
    Map<String, String> keys = member(0).writeSixKeys();
    member(0).etcdctl("defrag"); // etcd writes its database some time after its log, or for this

    Damage.CHANGED_WAL.strike(member(0));
    cluster.awaitCompleted();
    assertThat(member(0).has(keys)).isTrue();
    assertThat(cluster.recovery().dataLoss.message).contains("from demo-0 without its log");

    new BackupOnDemand(cluster).makeOnClaim();
    Path damaged = member(0).files();
    Damage.ZEROED_PAGES.strike(member(0));
    cluster.await("a second rebuild", () -> cluster.attempts() == 2);
    cluster.awaitCompleted();
    assertThat(member(0).has(keys)).isTrue();
    assertThat(cluster.recovery().plan.backup).isNotNull();
    assertThat(damaged.resolve("snap/db")).exists();
  }

  @Test
  @Tag(ASSURANCE)
  @Tag("D06")
  @DisplayName("a human chooses the survivor, and nobody waits for the grace period")
  void chosen() {
    start(PLAIN_TEXT, PATIENT);
    Baseline before = Baseline.of(cluster, 1);
    cluster.holdDown(List.of(0, 2));
    cluster.awaitPhase("Detecting");

    cluster.annotate(RecoveryWish.CHOSEN_BY, "1");

    cluster.awaitPhase("ScalingOut");
    cluster.release(List.of(0, 2));
    before.assertRecoveredBy("Restore");
    assertThat(cluster.recovery().spentChoice).isEqualTo(1);
  }
}
