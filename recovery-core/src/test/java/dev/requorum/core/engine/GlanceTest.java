package dev.requorum.core.engine;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.record.KnownMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A look at a cluster that takes no turn")
class GlanceTest {

  private final Operator operator = Operator.ofSteady(3);
  private final Sandbox world = operator.world();
  private final Turn calm = operator.turn().orElseThrow();

  @Test
  @DisplayName("a glance asks the members alone, and knows their revisions of now")
  void revisions() {
    world.write();
    world.advance(Duration.ofMinutes(1));

    Turn now = glance().orElseThrow();

    assertThat(List.of(calm, now)).allMatch(Turn::isCalm);
    assertThat(now.record().lastKnown().members())
        .map(KnownMember::revision)
        .hasSize(3)
        .containsOnly(world.revision().orElseThrow());
    assertThat(now.record()).isNotEqualTo(world.record());
    assertThat(now.recheckAfter()).isEqualTo(Operator.POLICY.calmInterval());
  }

  @Test
  @DisplayName("a glance leaves everything to a turn when a member does not answer")
  void memberDown() {
    world.mute(1);

    assertThat(glance()).isEmpty();
  }

  @Test
  @DisplayName("a paused cluster does not grow, and says that it would")
  void wouldGrow() {
    world.askForSize(4);

    assertPaused("wait", "The cluster is paused...Adding demo-3 as a learner");
  }

  @Test
  @DisplayName("a paused cluster needs a human when its quorum is lost")
  void lost() {
    List.of(0, 1).forEach(world::loseVolume);

    assertPaused("block", null);
  }

  @Test
  @DisplayName("both reach the listener")
  void told() {
    List<Decision> told = new ArrayList<>();
    RecoveryEngine engine = operator.watchedBy((point, one) -> told.add(one)).engine();

    Turn glance = engine.glance(calm, Operator.POLICY).orElseThrow();
    Turn paused = engine.paused(world.goal(), Operator.POLICY, world.record());

    assertThat(told).containsExactly(glance.decision(), paused.decision());
  }

  private Optional<Turn> glance() {
    Interceptor onlyProbes =
        call -> call.port() == MemberProbe.class ? call.proceed() : fail(call.name());
    return operator.through(onlyProbes).engine().glance(calm, Operator.POLICY);
  }

  private void assertPaused(String act, String message) {
    List<Object> before = List.of(world.acts(), world.record(), world.announcements());

    Turn turn = operator.engine().paused(world.goal(), Operator.POLICY, world.record());

    assertThat(List.of(world.acts(), world.record(), world.announcements())).isEqualTo(before);
    assertStep(turn.decision(), act, Reason.PAUSED, message);
  }
}
