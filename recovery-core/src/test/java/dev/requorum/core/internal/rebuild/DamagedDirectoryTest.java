package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: demo-2 does not start, because its new directory is damaged")
class DamagedDirectoryTest {

  private static final RecoveryRecord STARTED = Rebuilds.at(Step.VERIFY, Strategy.RESTORE);

  @Table(
      """
      0 1 gone                 | CallOff | ABANDON | SURVIVOR_LOST
      1 own volume             | block   | VERIFY  | VERIFYING | demo-2 does not start, since its new directory has a damaged database...choose the survivor
      1 own volume; survivor 0 | block   | VERIFY  | VERIFYING
      1 own volume; survivor 1 | CallOff | ABANDON | SURVIVOR_LOST
      1 own volume; survivor 2 | CallOff | ABANDON | SURVIVOR_LOST
      """)
  @DisplayName("it is given up if no other voter has its volume, or a human chooses the survivor")
  void givenUp(String given, String act, Step then, Reason reason, String message) {
    Rebuilds.assertNext(damaged(given), STARTED, act, then, reason, message);
  }

  @Test
  @DisplayName("that is reported as a data loss, and the directory is never used again")
  void reported() {
    Incident incident = Rebuilds.next(damaged(""), STARTED).next().incident().orElseThrow();

    assertThat(incident.message())
        .isEqualTo(
            "demo-2 lost its data after the point of no return, and its new directory has a damaged database");
    assertThat(incident.dataLoss()).isPresent();
    assertThat(incident.restore().orElseThrow().unusable()).isTrue();
  }

  @Table(
      """
      # it is stopped only if its node reports and it can start again
      2 down         | Resize [2, 2) | STOPPING
      2 node silent  | block         | MEMBER_UNREACHABLE
      NODES hidden   | block         | EVIDENCE_INCOMPLETE
      VOLUMES hidden | block         | EVIDENCE_INCOMPLETE
      # members are pointed back when its pod can no longer run
      pods 2 to 1             | wait                     | STOPPING | Stopping demo-2, whose new directory was given up
      pods 2 to 1; 2 no pod   | WriteInitialCluster seal | SURVIVOR_LOST
      pods 2 to 1; 2 node off | WriteInitialCluster seal | SURVIVOR_LOST
      # if its volume is lost, only a pod with the flag has to go first
      2 stranded               | WriteInitialCluster seal | SURVIVOR_LOST
      2 stranded; 2 pod forced | RestartPod               | DISARMING
      # another member gets such a pod if somebody scales the StatefulSet
      2 stranded; 1 own volume; 1 down; 1 pod forced    | RestartPod | DISARMING | Restarting demo-1 without --force-new-cluster
      pods 2 to 1; 2 no pod; 1 own volume; 1 down; 1 pod forced | RestartPod | DISARMING
      2 stranded; 1 own volume; 1 down; 1 pod forced; 1 claim doomed | block | SURVIVOR_VOLUME_DOOMED | ...Retain, and delete the pod
      2 stranded; 1 new volume; 1 down; 1 pod forced; 1 claim doomed | RestartPod | DISARMING
      """)
  @DisplayName("demo-2 is stopped before it is pointed to its former directory")
  void left(String given, String act, Reason reason, String message) {
    RecoveryRecord abandoned = Rebuilds.next(damaged(""), STARTED).next();
    Look look = Rebuilds.look("started; 2 down; called off; " + given, Strategy.RESTORE);

    Decision decision = look.decide(abandoned);

    assertStep(decision, act, reason, message);
  }

  /** A look makes its readings of the directory that it has on record. */
  private static Look damaged(String given) {
    return Rebuilds.look(
        "started; 2 down; directory on record: i-1-1; 2 database damaged; " + given,
        Strategy.RESTORE);
  }
}
