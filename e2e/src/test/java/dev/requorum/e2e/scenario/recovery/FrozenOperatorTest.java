package dev.requorum.e2e.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.stage.FrozenLeader;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.WorldProcess;
import dev.requorum.resources.api.EtcdCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An operator that is frozen")
class FrozenOperatorTest extends Scenario {

  private static final String ANY_TURN = ".*";

  @Test
  @Tag("S06")
  @DisplayName("in a rebuild writes nothing beside its successor, and later ends the recovery")
  void inRebuild() {
    start();
    Baseline before = Baseline.of(cluster, 0);
    FrozenLeader leader = freezeBefore("Resize", () -> keepDeleting(List.of(1, 2)));
    assertThat(cluster.phase()).isEqualTo("Rebuilding");
    // Otherwise the successor would act first, and the late act would fail for that reason.
    cluster.change("paused: true");
    leader.awaitSuccessor();

    assertThat(leader.wakeAndAssertNoWrite()).contains("PATCH /apis/apps/v1");

    cluster.change("paused: false");
    cluster.awaitPhase("ScalingOut", "Completed");
    leader.leadAgain();
    before.assertRecovered();
    assertThat(cluster.attempts()).isOne();
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("before it adds a member sends nothing to etcd beside its successor")
  void beforeNewMember() {
    start("size: 1");
    FrozenLeader leader = freezeBefore("AddLearner", () -> cluster.change("size: 3"));
    cluster.change("paused: true");
    leader.awaitSuccessor();

    assertThat(leader.wakeAndAssertNoWrite()).contains("etcdserverpb.Cluster");

    assertThat(member(0).etcdctl("member", "list").lines()).hasSize(1);
    leader.leadAgain();
    cluster.change("paused: false");
    cluster.awaitHealthy();
  }

  @ParameterizedTest(name = "before {0}")
  @ValueSource(strings = {ANY_TURN, "EvictPod"})
  @Tag(ASSURANCE)
  @Tag("A03")
  @DisplayName("in a rotation writes nothing beside its successor, and later ends the rotation")
  void inRotation(String action) {
    startUnused(PLAIN_TEXT, "auth: {}, etcdOptions: [--bcrypt-cost=4]"); // It cannot log in.
    cluster.awaitCondition("AuthenticationOn", "True");
    FrozenLeader leader =
        freezeBefore(
            action, () -> cluster.annotate(EtcdCluster.ROTATE_SECRETS, Instant.now().toString()));
    leader.awaitSuccessor();

    leader.wakeAndAssertNoWrite();

    leader.leadAgain();
    cluster.awaitCondition("SecretsRotated", "True");
  }

  @Test
  @Tag(ASSURANCE)
  @Tag("B02")
  @DisplayName("in a backup writes nothing beside its successor, which ends the backup")
  void inBackup() {
    start("size: 1");
    BackupOnDemand backup = new BackupOnDemand(cluster);
    backup.giveClaim();
    backup.request("Running");
    var pod = client.pods().withName("demo-backup");
    cluster.await("the backup has a pod", () -> pod.get() != null);
    FrozenLeader leader =
        freezeBefore(
            ANY_TURN,
            () ->
                cluster.await(
                    "the pod has ended",
                    () -> "Succeeded".equals(pod.require().getStatus().getPhase())));
    leader.awaitSuccessor();
    cluster.awaitCondition("BackedUp", "True");

    leader.wakeAndAssertNoWrite();

    leader.leadAgain();
    assertThat(backup.make()).isPositive();
  }

  @ParameterizedTest(name = "for {0} s")
  @ValueSource(ints = {10, 60})
  @Tag(ASSURANCE)
  @DisplayName("leads again without a restart, and repairs the next loss")
  void alone(int seconds) {
    start();
    Baseline before = Baseline.of(cluster, 0);
    WorldProcess process = ((LocalOperator) operator()).process();
    int logged = process.log().length();

    process.freeze();
    assertNoRebuildFor(Duration.ofSeconds(seconds));
    process.wake();

    cluster.await("it leads", () -> process.log().indexOf("this operator leads", logged) >= 0);
    assertThat(process.log().substring(logged)).contains("stepping down");
    cluster.loseDisks(List.of(1, 2));
    before.assertRecovered();
    assertThat(process.isAlive()).isTrue();
  }

  /** The cause happens while no operator runs, so that the first round of the leader finds it. */
  private FrozenLeader freezeBefore(String action, Runnable cause) {
    operator().kill();
    cause.run();
    FrozenLeader leader = new FrozenLeader(cluster, operator(), action);
    afterTest(leader);
    leader.awaitFrozen();
    return leader;
  }
}
