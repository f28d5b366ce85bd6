package dev.requorum.core.engine;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.Vocabulary;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("In another operator, the engine")
class OtherOperatorsTest {

  private final Sandbox world = Sandbox.of(3);

  @Test
  @DisplayName("warns once of each risk while the cluster is healthy")
  void warns() {
    Ports ports = Interceptor.around(world.ports(), call -> atRisk(call.proceed()));

    Turn last = turns(ports, world.goal());

    assertThat(last.isCalm()).isTrue();
    assertThat(last.risks()).containsExactly("no probe", "no TLS");
    assertThat(world.announcements())
        .allMatch(one -> one.warning() && one.reason() == Reason.RECOVERY_AT_RISK)
        .map(Announcement::message)
        .isEqualTo(last.risks());
  }

  @ParameterizedTest
  @CsvSource({"APPROVE, set spec.approve to", "NEVER, spec.repair.mode is Never"})
  @DisplayName("speaks in that operator's words")
  void words(RecoveryWish.Mode mode, String words) {
    world.askFor(mode);
    ClusterGoal goal =
        world
            .goal()
            .withVocabulary(new Vocabulary("Store", "set spec.approve to ", "spec.repair."));
    turns(world.ports(), goal);
    world.loseVolume(0);
    world.loseVolume(1);

    assertThat(turns(world.ports(), goal).decision().message()).contains(words);
  }

  private Turn turns(Ports ports, ClusterGoal goal) {
    RecoveryEngine engine = new RecoveryEngine(ports, TurnListener.none());
    for (int turn = 0; turn < 80; turn++) {
      world.advance(engine.turn(goal, RecoveryPolicy.defaults()).orElseThrow().recheckAfter());
      world.tick();
    }
    return engine.turn(goal, RecoveryPolicy.defaults()).orElseThrow();
  }

  private static Object atRisk(Object answer) {
    return answer instanceof WorkloadView view
        ? with(view, "risks", List.of("no probe", "no TLS"))
        : answer;
  }
}
