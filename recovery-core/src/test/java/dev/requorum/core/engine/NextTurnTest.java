package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Strategy;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The turn that follows at once")
class NextTurnTest {

  private final Operator operator = Operator.ofSteady(3);
  private final Sandbox world = operator.world();

  @Test
  @DisplayName("takes a new look before the first act of a rebuild: the quorum may be back")
  void begun() {
    mustLook(rebuildUntil(Strategy.RESTORE, one -> one.reason() == Reason.RECOVERY_STARTED));
  }

  @Test
  @DisplayName("starts the restored survivor without a new look after the volumes were marked")
  void sameLook() {
    Turn told = withoutLook(marked(Strategy.RESTORE));
    Turn started = withoutLook(told);

    assertThat(told.decision().action()).isInstanceOf(Action.WriteInitialCluster.class);
    assertThat(started.decision().action()).isInstanceOf(Action.Resize.class);
    assertThat(world.record()).isEqualTo(started.record());
    mustLook(started);
  }

  @Test
  @DisplayName("asks only the members after a learner was promoted")
  void membersOnly() {
    Turn promoted = rebuildUntil(Strategy.RESTORE, one -> one.action() instanceof Action.Promote);
    Turn next = withoutLook(promoted);
    assertThat(next.observation().workload()).isEqualTo(promoted.observation().workload());
    assertThat(next.assessment().voters()).hasSize(2);
  }

  @Test
  @DisplayName("takes a new look before a member is replaced, even after a promotion")
  void replacement() {
    world.askForSize(4);
    stepUntil(one -> one.action() instanceof Action.Resize);
    world.loseVolume(1);

    Turn promoted = stepUntil(one -> one.action() instanceof Action.Promote);

    mustLook(promoted);
    assertThat(operator.engine().next(promoted, Operator.POLICY).orElseThrow().decision().action())
        .isInstanceOf(Action.Remove.class);
  }

  @Test
  @DisplayName("takes a new look before a claim is deleted, even after a promotion")
  void discard() {
    world.backUp();
    IntStream.range(0, 3).forEach(world::loseVolume);

    Turn promoted = stepUntil(one -> one.action() instanceof Action.Promote);

    mustLook(promoted);
    assertThat(operator.engine().next(promoted, Operator.POLICY).orElseThrow().decision().action())
        .isInstanceOf(Action.DiscardVolume.class);
  }

  @Test
  @DisplayName(
      "takes a new look before a ticket is written, which names the version that it replaces")
  void ticket() {
    mustLook(rebuildUntil(Strategy.RESTORE, one -> one.action() instanceof Action.AddLearner));
  }

  @Test
  @DisplayName("takes a new look if the survivor would also begin on an empty volume")
  void newCluster() {
    mustLook(withoutLook(marked(Strategy.FORCE_NEW_CLUSTER)));
  }

  @Test
  @DisplayName("takes a new look if another operator worked on the cluster since")
  void overtaken() {
    Turn marked = marked(Strategy.RESTORE);
    operator.turn();

    mustLook(marked);
    assertThat(operator.engine().next(marked, Operator.POLICY)).isPresent();
  }

  @Test
  @DisplayName("is an ordinary one if nothing was left to do")
  void ordinary() {
    assertThat(operator.engine().next(operator.turn().orElseThrow(), Operator.POLICY)).isPresent();
  }

  private Turn marked(Strategy strategy) {
    return rebuildUntil(strategy, one -> one.action() instanceof Action.MarkVolumes);
  }

  private Turn rebuildUntil(Strategy strategy, Predicate<Decision> until) {
    Loss.TWO_PROCESSES.hit(world.by(strategy));
    return stepUntil(until);
  }

  private Turn stepUntil(Predicate<Decision> until) {
    return Stream.generate(operator::step)
        .limit(100)
        .filter(turn -> until.test(turn.decision()))
        .findFirst()
        .orElseThrow();
  }

  private void mustLook(Turn last) {
    assertThatThrownBy(() -> withoutLook(last)).hasMessage("a new look");
  }

  private Turn withoutLook(Turn last) {
    Interceptor blind = call -> call.name().equals("observe") ? fail("a new look") : call.proceed();
    return operator.through(blind).engine().next(last, Operator.POLICY).orElseThrow();
  }
}
