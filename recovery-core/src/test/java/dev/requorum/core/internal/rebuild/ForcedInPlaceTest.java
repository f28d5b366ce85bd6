package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.PreservedCopy;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A rebuild that an older release began, by forcing demo-2 on its original data")
class ForcedInPlaceTest {

  private static final String FORCED = "2 may start alone; flag set now; 2 pod forced";
  private static final PreservedCopy COPY =
      new PreservedCopy("/copies/demo.db", 20480, "d839", Look.AT.minusSeconds(4));

  @Test
  @DisplayName("waits for the survivor, keeps no flag, and names the copy of the original")
  void verified() {
    Decision serves = next(FORCED + "; leads itself", Step.VERIFY);

    assertStep(next(FORCED + "; 2 silent", Step.VERIFY), "wait", Reason.VERIFYING, null);
    assertStep(serves, "Disarm", Reason.DISARMING, null);
    assertThat(serves.next().incident().flatMap(Incident::dataLoss).flatMap(DataLoss::original))
        .contains(COPY.location());
  }

  @Test
  @DisplayName("restarts it without the flag, on the same directory, and marks no claim")
  void disarmed() {
    Decision sealing = next("leads itself; 2 pod forced; 2 may start alone", Step.DISARM);
    Decision restarting = next("leads itself; 2 pod forced", Step.DISARM);
    RecoveryRecord after = next("leads itself", Step.VERIFY_AGAIN).next();

    assertStep(
        sealing,
        "WriteInitialCluster seal",
        Reason.ADOPTING,
        "Pointing members to the top directory");
    assertStep(restarting, "RestartPod", Reason.DISARMING, null);
    assertThat(after.incident().map(Incident::phase)).contains(Phase.SCALING_OUT);
    assertThat(after.lastKnown().dataDirectory()).isEmpty();
  }

  @Test
  @DisplayName("leaves the original as it is, as any rebuild, if the flag was not set yet")
  void notForcedYet() {
    Decision stopping = next("2 may start alone", Step.ADOPT);

    assertStep(stopping, "Resize", Reason.STOPPING, null);
    assertThat(stopping.next().incident().flatMap(Incident::noReturnAt)).isEmpty();
  }

  private static Decision next(String given, Step step) {
    Look look = Rebuilds.look("fenced; " + given, Strategy.FORCE_NEW_CLUSTER);
    RecoveryRecord record =
        Recorded.rebuilding(look, step, Recorded.plan(Strategy.FORCE_NEW_CLUSTER, 2), 0);
    Commitment begun = record.incident().flatMap(Incident::commitment).orElseThrow();
    return Rebuilds.next(
        look,
        Recorded.but(record, "commitment", Optional.of(with(begun, "copy", Optional.of(COPY)))));
  }
}
