package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: the StatefulSet is about to be cut to demo-2")
class PendingElectionTest {

  @Table(
      """
      4 voters; lost; 3 restarted         | wait   | WAITING_GRACE_PERIOD | Waiting 3 s for an election, since demo-3 may know of a member that was removed
      4 voters; lost; 2 restarted         | wait   | WAITING_GRACE_PERIOD
      # each tells its member list
      4 voters; lost                      | Resize | FENCING
      # two of four are no majority either
      5 voters; lost; 4 gone; 3 restarted | Resize | FENCING
      """)
  @DisplayName("it waits if a restarted voter and the others are a majority after one removal")
  void waits(Look look, String act, Reason reason, String message) {
    assertStep(look.decide(Recorded.rebuilding(look, Step.FENCE, 2)), act, reason, message);
  }

  @Table(
      """
      after 2999 ms | wait   | WAITING_GRACE_PERIOD
      after 3 s     | Resize | FENCING
      """)
  @DisplayName("it goes on after three seconds without a leader")
  void goesOn(String later, String act, Reason reason) {
    Look look = Look.of("4 voters; lost; 3 restarted");
    RecoveryRecord waiting = look.decide(Recorded.rebuilding(look, Step.FENCE, 2)).next();

    assertStep(look.but(later).decide(waiting), act, reason, null);
  }

  @Test
  @DisplayName("the time goes on while a member that keeps crashing runs for a moment")
  void heldUpMeanwhile() {
    String given = "4 voters; no leader; 0 1 down; 3 restarted";
    Look look = Look.of(given);
    RecoveryRecord waiting = look.decide(Recorded.rebuilding(look, Step.FENCE, 2)).next();

    Decision held = Look.of(given).but("0 pod runs; after 2 s").decide(waiting);
    Decision next = look.but("after 3 s").decide(held.next());

    assertStep(held, "block", Reason.QUORUM_UNDETERMINED, null);
    assertStep(next, "Resize", Reason.FENCING, null);
  }
}
