package dev.requorum.core.engine;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.Vocabulary;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("In another operator, the engine")
class OtherOperatorsTest {

  private final Operator operator = Operator.ofSteady(3);
  private final Sandbox world = operator.world();

  @Test
  @DisplayName("warns once of each risk while the cluster is healthy")
  void warns() {
    List<String> risks = List.of("no probe", "no TLS");
    Operator atRisk =
        operator.through(
            call ->
                call.name().equals("observe")
                    ? with((WorkloadView) call.proceed(), "risks", risks)
                    : call.proceed());

    atRisk.steps(80);

    assertThat(atRisk.step()).matches(Turn::isCalm).returns(risks, Turn::risks);
    assertThat(world.announcements())
        .allMatch(one -> one.warning() && one.reason() == Reason.RECOVERY_AT_RISK)
        .map(Announcement::message)
        .isEqualTo(risks);
  }

  @ParameterizedTest
  @CsvSource({"APPROVE, set spec.approve to", "NEVER, spec.repair.mode is Never"})
  @DisplayName("speaks in that operator's words")
  void words(RecoveryWish.Mode mode, String words) {
    Vocabulary own = new Vocabulary("Store", "set spec.approve to ", "spec.repair.");
    world.askFor(mode);
    Loss.TWO_VOLUMES.hit(world);
    operator.steps(20);

    Optional<Turn> turn = operator.engine().turn(world.goal().withVocabulary(own), Operator.POLICY);

    assertThat(turn.orElseThrow().decision().message()).contains(words);
  }
}
