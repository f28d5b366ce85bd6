package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.requorum.core.Action;
import dev.requorum.core.Action.MarkVolumes;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Strategy;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The turn that follows at once")
class NextTurnTest {

  private static final int STEPS_MAX = 100;

  private final Sandbox world = Sandbox.of(3);

  private Turn marked(Strategy strategy) {
    return rebuilding(strategy, turn -> turn.decision().action() instanceof MarkVolumes);
  }

  private Turn rebuilding(Strategy strategy, Predicate<Turn> until) {
    Operator operator = new Operator(world.by(strategy));
    operator.untilSteady();
    world.breakProcess(1);
    world.breakProcess(2);
    Turn turn = operator.step();
    for (int i = 0; i < STEPS_MAX && !until.test(turn); i++) {
      turn = operator.step();
    }
    assertThat(turn).matches(until);
    return turn;
  }

  @Test
  @DisplayName("takes a new look before the first act of a rebuild: the quorum may be back")
  void begun() {
    mustLook(
        rebuilding(Strategy.RESTORE, turn -> turn.decision().reason() == Reason.RECOVERY_STARTED));
  }

  @Test
  @DisplayName("starts the restored survivor without a new look after the volumes were marked")
  void sameLook() {
    Turn told = withoutLook().next(marked(Strategy.RESTORE), Operator.POLICY).orElseThrow();
    assertThat(told.decision().action()).isInstanceOf(Action.WriteInitialCluster.class);

    Turn started = withoutLook().next(told, Operator.POLICY).orElseThrow();
    assertThat(started.decision().action()).isInstanceOf(Action.Resize.class);
    assertThat(world.record()).isEqualTo(started.record());
    mustLook(started);
  }

  @Test
  @DisplayName("asks only the members after a learner was added")
  void membersOnly() {
    Turn added =
        rebuilding(Strategy.RESTORE, turn -> turn.decision().action() instanceof Action.AddLearner);

    Turn admitted = withoutLook().next(added, Operator.POLICY).orElseThrow();
    assertThat(admitted.observation().workload()).isEqualTo(added.observation().workload());
    assertThat(admitted.assessment().members().orElseThrow()).hasSize(2);
  }

  @Test
  @DisplayName("takes a new look if the survivor would also begin on an empty volume")
  void newCluster() {
    Turn marked = marked(Strategy.FORCE_NEW_CLUSTER);

    mustLook(withoutLook().next(marked, Operator.POLICY).orElseThrow());
  }

  @Test
  @DisplayName("takes a new look if another operator worked on the cluster since")
  void overtaken() {
    Turn marked = marked(Strategy.RESTORE);
    new Operator(world).turn();

    mustLook(marked);
  }

  @Test
  @DisplayName("is an ordinary one if nothing was left to do")
  void ordinary() {
    Operator operator = new Operator(world);
    operator.untilSteady();
    RecoveryEngine engine = new RecoveryEngine(world.ports(), TurnListener.none());
    assertThat(engine.next(operator.turn().orElseThrow(), Operator.POLICY)).isPresent();
  }

  private void mustLook(Turn last) {
    assertThatThrownBy(() -> withoutLook().next(last, Operator.POLICY)).hasMessage("a new look");
  }

  private RecoveryEngine withoutLook() {
    Interceptor blind = call -> call.name().equals("observe") ? fail("a new look") : call.proceed();
    return new RecoveryEngine(Interceptor.around(world.ports(), blind), TurnListener.none());
  }
}
