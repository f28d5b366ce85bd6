package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A paused cluster")
class PausedTest {

  private final Sandbox world = Sandbox.of(3);

  @BeforeEach
  void settle() {
    new Operator(world).untilSteady();
  }

  @Test
  @DisplayName("does not grow, and says that it would")
  void wouldGrow() {
    world.askForSize(4);

    Decision decision = look();

    assertThat(decision.message())
        .startsWith("The cluster is paused")
        .endsWith("Adding demo-3 as a learner");
    assertThat(decision.blocked()).isFalse();
  }

  @Test
  @DisplayName("needs a human when its quorum is lost")
  void lost() {
    world.loseVolume(0);
    world.loseVolume(1);

    assertThat(look().blocked()).isTrue();
  }

  private Decision look() {
    List<Object> before = List.of(world.acts(), world.record(), world.announcements());
    Turn turn =
        new RecoveryEngine(world.ports(), TurnListener.none())
            .paused(world.goal(), Operator.POLICY, world.record());
    assertThat(List.of(world.acts(), world.record(), world.announcements())).isEqualTo(before);
    assertThat(turn.decision().reason()).isEqualTo(Reason.PAUSED);
    return turn.decision();
  }
}
