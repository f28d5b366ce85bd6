package dev.requorum.core.engine;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D05")
@DisplayName("If Kubernetes refuses the restore pod")
class RefusedRestorePodTest {

  private final Operator operator = Operator.ofSteady(3);
  private final Sandbox world = operator.world();

  @BeforeEach
  void untilThePodIsDue() {
    Loss.TWO_VOLUMES.hit(world.by(Strategy.RESTORE));
    Operator late = answering("restore", call -> Outcome.refused("not now"));
    late.until(
        "the order of the pod",
        () -> late.turn().orElseThrow().decision().action() instanceof Action.Restore);
  }

  @Test
  @DisplayName("in a dry run, the turn says why and creates no pod")
  void inDryRun() {
    Operator refused =
        answering("rehearseRestore", call -> Fact.known(Optional.of("exceeded quota")));

    assertWaitsForQuota(refused.turn().orElseThrow());
    assertThat(world.acts()).noneMatch(act -> act.startsWith("Restore"));
  }

  @Test
  @DisplayName("after a dry run that succeeded, the same turn records the refusal")
  void afterDryRun() {
    Operator refused =
        answering(
            "restore",
            call -> {
              throw new PortRefusal("create Pod", "exceeded quota");
            });

    assertWaitsForQuota(refused.turn().orElseThrow());
  }

  @Test
  @DisplayName("while another operator stores a record, the turn ends and keeps that record")
  void overtaken() {
    Operator refused =
        answering(
            "restore",
            call -> {
              operator.steps(3);
              throw new PortRefusal("create Pod", "exceeded quota");
            });

    assertThat(refused.turn()).isEmpty();
    assertThat(recordedReason()).isNotEqualTo(Reason.ACT_REFUSED);
  }

  private void assertWaitsForQuota(Turn turn) {
    assertStep(
        turn.decision(),
        "wait",
        Reason.ACT_REFUSED,
        "The restore pod is refused...exceeded quota...");
    assertThat(recordedReason()).isEqualTo(Reason.ACT_REFUSED);
  }

  private Reason recordedReason() {
    return world.record().incident().map(Incident::reason).orElseThrow();
  }

  private Operator answering(String method, Interceptor answer) {
    return operator.through(
        call -> call.name().equals(method) ? answer.intercept(call) : call.proceed());
  }
}
