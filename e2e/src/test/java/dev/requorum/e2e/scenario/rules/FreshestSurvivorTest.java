package dev.requorum.e2e.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.safety.Rule;
import dev.requorum.e2e.safety.SafetyOperator;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithOwnOperator
@DisplayName("Of five members, 0 misses six writes, and 1, 2 and 4 lose their volumes")
class FreshestSurvivorTest extends Scenario {
  @Test
  @Tag("S24")
  @Tag(ASSURANCE)
  @DisplayName("the cluster is rebuilt from 3, with all writes, also with etcd 3.5")
  void writesAreKept() {
    start("size: 5, version: 3.5.36");

    leaveOneBehindAndLoseThree().assertRecovered();
  }

  @Test
  @Tag(Rule.OFF)
  @DisplayName("without the rule, it is rebuilt from 0, and lacks the writes that 3 still has")
  void writesAreLost() {
    useOperator(SafetyOperator.without(Rule.FRESHEST_SURVIVOR));
    start("size: 5");
    String claim = member(3).claimUid();

    leaveOneBehindAndLoseThree();

    assertThat(cluster.recovery().plan.survivor.name).isEqualTo("demo-0");
    assertThat(member(0).read("six/")).isEmpty();
    assertThat(member(3).claimUid()).isEqualTo(claim);
  }

  private Baseline leaveOneBehindAndLoseThree() {
    var cut = cut(List.of(0), List.of(1, 2, 3, 4));
    member(3).awaitWrites();
    Baseline before = Baseline.of(cluster, 3);
    assertThat(member(0).read("six/")).isEmpty();
    assertThat(member(3).read("six/")).hasSize(6);
    cluster.loseDisks(List.of(1, 2, 4));
    assertThat(cluster.recovery().evidence.missing)
        .extracting(member -> member.name)
        .containsExactlyInAnyOrder("demo-1", "demo-2", "demo-4");
    cluster.awaitPhase("ScalingOut");
    cut.heal();
    return before;
  }
}
