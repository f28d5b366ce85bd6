package dev.requorum.e2e.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import dev.requorum.e2e.world.Party;
import dev.requorum.operator.OperatorMain;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithOwnOperator
@Tag(Scenario.ASSURANCE)
@Tag("S01")
@DisplayName("An operator")
class OperatorReplacedTest extends Scenario {
  @Test
  @Tag("S06")
  @Tag("S09")
  @Tag("S22")
  @DisplayName("that missed the loss, and is replaced in each phase, recovers it in one attempt")
  void successorGoesOn() {
    start();
    Baseline before = Baseline.of(cluster, 0);
    operator().kill();
    keepDeleting(List.of(1, 2));
    cluster.await("the quorum is lost", () -> !member(0).tryPut("probe", "1"));
    assertThat(cluster.phase()).isEmpty();

    operator().start();
    for (String phase : List.of("Detecting", "Rebuilding", "ScalingOut")) {
      cluster.awaitPhase(phase);
      operator().replace();
    }

    before.assertRecovered();
    assertThat(cluster.attempts()).isEqualTo(1);
    List.of("RecoveryStarted", "RecoveryScalingOut", "PossibleDataLoss", "RecoveryCompleted")
        .forEach(cluster::awaitEvents);
  }

  @Test
  @DisplayName(
      "that the API server no longer hears has stepped down when the standby begins to lead")
  void leaderStepsDown() {
    assumeTrue(!Site.isCluster(), "only the local world can cut a process off from the API server");
    Party leader = LocalOperator.party(namespace);
    operator();
    awaitLeader(leader.name());
    var settings = Map.of("POD_NAME", "standby");
    var standby = new LocalOperator(site, namespace, OperatorMain.class, settings);
    afterTest(standby::close);
    cluster.await("the standby runs", () -> standby.log().contains("started;"));
    int logged = operator().log().length();

    site.world().cut(leader, Party.apiServer());
    afterTest(() -> site.world().heal(leader, Party.apiServer()));

    awaitLeader("standby");
    assertThat(operator().log().substring(logged)).contains("stepping down");
  }

  private void awaitLeader(String name) {
    var lease = client.leases().withName("requorum");
    cluster.await(
        name + " leads", () -> name.equals(lease.require().getSpec().getHolderIdentity()));
  }
}
