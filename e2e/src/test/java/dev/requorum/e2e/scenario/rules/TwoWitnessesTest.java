package dev.requorum.e2e.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.safety.Rule;
import dev.requorum.e2e.safety.SafetyOperator;
import dev.requorum.e2e.stage.AcknowledgedWrites;
import dev.requorum.e2e.stage.Partition;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithOwnOperator
@DisplayName("The operator and member 0 are cut off from a majority that goes on")
class TwoWitnessesTest extends Scenario {
  @Test
  @Tag("S01")
  @DisplayName("nothing is touched, the status says why, and no write is missing afterwards")
  void nothingIsTouched() {
    start();
    String before = cluster.identity();
    var writes = new AcknowledgedWrites(member(1));

    Partition cut = cutWithOperator(List.of(0), List.of(1, 2));
    assertThat(cluster.awaitCondition("RecoveryBlocked", "True").getMessage())
        .contains("demo-1", "demo-2");
    assertThat(cluster.blocked()).isEqualTo("MemberUnreachable");
    writes.awaitMore(3);
    assertNoRebuildFor(LONG_ENOUGH);
    writes.awaitMore(3);
    cut.heal();

    writes.assertKept();
    assertThat(cluster.attempts()).isZero();
    assertThat(cluster.phase()).isEmpty();
    assertThat(cluster.identity()).isEqualTo(before);
  }

  @Test
  @Tag(ASSURANCE)
  @Tag("S01")
  @Tag("S05")
  @DisplayName("nor is anything touched if the operator reaches no member at all")
  void operatorAlone() {
    start();
    String before = cluster.identity();

    Partition cut = cutWithOperator(List.of(), List.of(0, 1, 2));
    cluster.awaitCondition("Available", "Unknown");
    Baseline written = Baseline.of(cluster, 2);
    assertNoRebuildFor(LONG_ENOUGH);
    cut.heal();

    written.assertNothingLost();
    assertThat(cluster.identity()).isEqualTo(before);
  }

  @Test
  @Tag(Rule.OFF)
  @DisplayName("without the rule, all writes of the majority since the cut are lost")
  void writesAreLost() {
    useOperator(SafetyOperator.without(Rule.TWO_WITNESSES));
    start(FORCED);
    Baseline before = Baseline.of(cluster, 0);
    var writes = new AcknowledgedWrites(member(1));

    Partition cut = cutWithOperator(List.of(0), List.of(1, 2));
    cluster.await(
        "the rebuild stops the majority", () -> !writes.write() && cluster.attempts() == 1);
    cluster.awaitPhase("ScalingOut");
    cut.heal();

    before.assertRecovered();
    assertThat(cluster.recovery().plan.survivor.name).isEqualTo("demo-0");
    cluster.members().forEach(writes::assertMissingOn);
  }
}
