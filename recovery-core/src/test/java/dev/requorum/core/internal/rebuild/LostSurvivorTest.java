package dev.requorum.core.internal.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@Tag("S26")
@DisplayName("S06, S26: demo-3 was chosen of five members and is lost; demo-4 has its volume")
class LostSurvivorTest {

  private static final String CUT = "5 voters; lost; 2 gone; pods 3 to 3; 4 no pod; ";
  private static final String CALLED_OFF = "5 voters; lost; 2 gone; called off; ";

  @Table(
      """
      3 gone                 | FENCE | CallOff | ABANDON | SURVIVOR_LOST
      3 stranded             | STOP  | CallOff | ABANDON | SURVIVOR_LOST
      3 answers as member 9  | STOP  | CallOff | ABANDON | SURVIVOR_LOST
      3 gone; VOLUMES hidden | STOP  | block   | STOP    | EVIDENCE_INCOMPLETE
      # a claim that is marked for deletion has its data only while its pod stays
      3 gone; 4 claim doomed; 4 down             | STOP | CallOff | ABANDON | SURVIVOR_LOST
      3 gone; 4 claim doomed; 4 down; 4 pod ends | STOP | block   | STOP    | NO_SURVIVOR
      # no other takes its place
      3 gone; 4 no volume    | STOP  | block | STOP  | NO_SURVIVOR | ...volume of demo-3...no other voter has its volume...
      3 gone; 4 claim doomed | STOP  | block | STOP  | NO_SURVIVOR
      3 gone; 4 new volume   | STOP  | block | STOP  | NO_SURVIVOR
      3 new volume; 3 down   | ADOPT | block | ADOPT | NO_SURVIVOR | ...written since the rebuild...
      3 new volume; 3 down; 4 unreachable | ADOPT | block | ADOPT | MEMBER_UNREACHABLE | ...demo-4 may be alive...
      # after the point of no return, only a human lets one, and only if the survivor cannot serve
      3 gone; survivor 4                | ADOPT | CallOff | ABANDON | SURVIVOR_LOST
      3 gone; survivor 3                | ADOPT | block   | ADOPT   | NO_SURVIVOR | ...choose the survivor
      3 gone; 3 node silent; survivor 4 | ADOPT | block   | ADOPT   | MEMBER_UNREACHABLE
      # a learner never does
      4 a learner; on record; 4 no pod; 3 new volume; 3 down | STOP | block | STOP | NO_SURVIVOR
      # it may be alive, was told to stop, or merely does not run, however long the fence took to close
      3 pod runs; 3 silent | STOP  | wait   | STOP | SURVIVOR_NOT_HEALTHY
      3 down; pods 3 to 2  | STOP  | wait   | STOP | STOPPING
      3 down; after 660 s  | FENCE | Resize | STOP | STOPPING
      3 down; after 660 s  | STOP  | Resize | STOP | STOPPING
      # it is not stopped while the container of another voter runs, even on a node that is out of service
      4 pod runs; 4 node off | STOP | block | STOP | MEMBER_UNREACHABLE | ...demo-4 may be alive...
      # a human chooses another one
      survivor 4 | STOP | CallOff | ABANDON | SURVIVOR_LOST
      survivor 3 | STOP | Resize  | STOP    | STOPPING
      # it still has its data, and runs again
      new pods refused   | STOP | CallOff | ABANDON | ACT_REFUSED
      new pods not tried | STOP | block   | STOP    | EVIDENCE_INCOMPLETE
      # abandoned: all voters are run again, and no learner that was cut off with them
      3 new volume; 3 down; flag set                 | ABANDON | Disarm         | ABANDON | DISARMING
      3 gone                                         | ABANDON | CallOff        | ABANDON | QUORUM_LOST
      3 gone; called off; restoring                  | ABANDON | DiscardRestore | ABANDON | RESTORING
      5 a new learner; on record; 3 gone; called off | ABANDON | Resize [0, 5)  | ABANDON | RESIZING
      """)
  void next(String given, Step at, String act, Step then, Reason reason, String message) {
    Look look = Look.of(CUT + given);

    Decision decision =
        Rebuilds.assertNext(look, Recorded.rebuilding(look, at, 3), act, then, reason, message);

    assertThat(decision.next().incident().map(Incident::reason))
        .contains(at == Step.ABANDON ? Reason.QUORUM_LOST : reason);
  }

  @Table(
      """
      3 silent
      3 silent; 4 restarted
      """)
  @DisplayName("demo-4 is not cut off while demo-3 may be alive, and may know of fewer voters")
  void mayBeAliveBesideAnother(String given) {
    Look look = Look.of("5 voters; lost; 2 gone; 3 pod runs; " + given);
    RecoveryRecord before = Recorded.rebuilding(look, Step.FENCE, 3);

    Rebuilds.assertNext(
        look, before, "block", Step.FENCE, Reason.MEMBER_UNREACHABLE, "...demo-3 may be alive...");
  }

  @Test
  @Tag("S22")
  @DisplayName("S22: the loss is observed anew; what was given up is kept, and stays counted")
  void chosenAnew() {
    Decision decision = decide(CALLED_OFF + "3 gone", Step.FENCE);
    RecoveryRecord healed = Look.of("5 voters").decide(decision.next()).next();

    Incident anew = decision.next().incident().orElseThrow();
    Incident before = decision.next().history().get(0);
    assertThat(anew.phase()).isEqualTo(Phase.DETECTING);
    assertThat(anew.id()).isNotEqualTo(before.id());
    assertThat(anew.evidence().observedLost()).isZero();
    assertThat(before.reason()).isEqualTo(Reason.SURVIVOR_LOST);
    assertThat(decision.next().attempts()).isOne();
    assertThat(decision.announcements()).map(Announcement::reason).contains(Reason.SURVIVOR_LOST);
    assertThat(healed)
        .as("it does not come back if the new loss heals")
        .isEqualTo(decision.next().withIncident(Optional.empty()));
  }

  @Test
  @DisplayName("what was given up goes on to say why, whatever is done or fails meanwhile")
  void givenUpFor() {
    RecoveryRecord record = decide(CUT + "4 node silent", Step.FENCE).next();
    record = Look.of(CUT + "STATEFUL_SET hidden").decide(record).next();
    record = Look.of(CALLED_OFF).decide(record).next();

    assertThat(record.history()).map(Incident::reason).containsExactly(Reason.MEMBER_UNREACHABLE);
    assertThat(record.history().get(0).message()).contains("node node-4", "does not report");
  }

  @Test
  @Tag("S20")
  @DisplayName("S20: the next survivor is measured by what this one had")
  void measured() {
    String given = CALLED_OFF + "3 4 last seen at revision 7; 3 gone; 4 at 3/49/39";

    LastKnown known = decide(given, Step.ABANDON).next().lastKnown();

    assertThat(known.members()).map(KnownMember::revision).endsWith(40L, 7L);
  }

  private static Decision decide(String given, Step at) {
    Look look = Look.of(given);
    return look.decide(Recorded.rebuilding(look, at, 3));
  }
}
