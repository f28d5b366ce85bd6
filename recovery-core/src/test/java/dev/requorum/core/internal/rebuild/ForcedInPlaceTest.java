package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.rebuild.Rebuilds.armed;
import static dev.requorum.core.internal.rebuild.Rebuilds.fenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Pods;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.PreservedCopy;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName(
    "A rebuild that an older release began, by forcing demo-2 on its original data, is finished as"
        + " it was begun")
class ForcedInPlaceTest {

  private static final PreservedCopy COPY =
      new PreservedCopy("/copies/demo.db", 20480, "d839", Look.AT.minusSeconds(4));

  @Test
  @DisplayName("the survivor is waited for, and then keeps no flag")
  void verified() {
    Look started = armed(alone(fenced().silent(2))).pod(2, Pods.forced());
    assertDecided(next(started, Step.VERIFY), Action.None.class, Reason.VERIFYING);

    Look serves = leading(started);
    assertDecided(next(serves, Step.VERIFY), Action.Disarm.class, Reason.DISARMING);
  }

  @Test
  @DisplayName("the account names the copy that was made before the original was changed")
  void account() {
    Look serves = leading(armed(alone(fenced())).pod(2, Pods.forced()));
    assertThat(next(serves, Step.VERIFY).next().incident().flatMap(Incident::dataLoss))
        .flatMap(DataLoss::original)
        .contains(COPY.location());
  }

  @Test
  @DisplayName("it restarts without the flag, on the same directory, and no claim is marked")
  void disarmed() {
    Look serves = leading(fenced().pod(2, Pods.forced()));
    Decision sealing = next(alone(serves), Step.DISARM);
    assertThat(((Action.WriteInitialCluster) sealing.action()).content())
        .isEqualTo(InitialCluster.sealed());

    assertThat(sealing.message()).isEqualTo("Pointing members to the top directory");

    Look sealed = serves.initialCluster(Optional.of(InitialCluster.sealed()));
    assertDecided(next(sealed, Step.DISARM), Action.RestartPod.class, Reason.DISARMING);

    Look restarted = leading(fenced()).initialCluster(Optional.of(InitialCluster.sealed()));
    RecoveryRecord after = next(restarted, Step.VERIFY_AGAIN).next();
    assertThat(after.incident().map(Incident::phase)).contains(Phase.SCALING_OUT);
    assertThat(after.lastKnown().dataDirectory()).isEmpty();
  }

  @Test
  @DisplayName("if the flag was not set yet, the original is left as it is, as in any rebuild")
  void notForcedYet() {
    Decision stopping = next(alone(fenced()), Step.ADOPT);
    assertDecided(stopping, Action.Resize.class, Reason.STOPPING);
    assertThat(stopping.next().incident().flatMap(Incident::noReturnAt)).isEmpty();
  }

  private static void assertDecided(Decision decision, Class<? extends Action> act, Reason why) {
    assertThat(decision.action()).isInstanceOf(act);
    assertThat(decision.reason()).isEqualTo(why);
  }

  private static Decision next(Look look, Step step) {
    RecoveryRecord record =
        Recorded.rebuilding(Look.lost(), step, Recorded.plan(Strategy.FORCE_NEW_CLUSTER, 2), 0);
    Incident incident = record.incident().orElseThrow();
    Commitment copied = Copy.with(incident.commitment().orElseThrow(), "copy", Optional.of(COPY));
    return Rebuilds.next(
        look,
        record.withIncident(Optional.of(Copy.with(incident, "commitment", Optional.of(copied)))));
  }

  private static Look alone(Look look) {
    return look.initialCluster(
        Optional.of(
            new InitialCluster(
                InitialCluster.State.NEW, Map.of("demo-2", look.goal().peerUrl(2)))));
  }

  private static Look leading(Look look) {
    return look.member(2, false).notAMember(0).notAMember(1).led(2).listed();
  }
}
