package dev.requorum.core.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.AdmittedPod;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RemovedMember;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S12")
@DisplayName(
    "S12: demo-2 is the survivor, and the last check gets a decision that has waited for nobody")
class LastCheckTest {
  private static final String STOPPED = "no leader; 0 1 2 no pod; pods 2 to 1; restored; ";
  private static final RecoveryPlan PLAN = Recorded.plan(Strategy.RESTORE, 2);
  private static final Optional<String> NEW_DIRECTORY = Optional.of("i-1-1");

  @Table(
      """
      1 node silent | Before a rebuild begins, a process must have ended: node node-1, where demo-1 last ran, does not report
      2 node silent |
      """)
  @DisplayName("a rebuild does not begin beside the silent node of another member")
  void rebuild(String given, String objection) {
    Look look = Look.of("lost; " + given);
    RecoveryRecord before = Recorded.overdue(look);
    RecoveryRecord next = Recorded.rebuilding(look, Step.FENCE, 2).withOneMoreAttempt();

    assertObjection(look, before, next, Action.none(), objection);
  }

  @Table(
      """
      1 heartbeat 9 s ago | Before the point of no return, a process must have ended: demo-1 may run on a node
      NODES hidden        | the nodes cannot be read
      1 pod waits         | pod demo-1 is still there
      1 no node           |
      """)
  @DisplayName(
      "the point of no return is not passed, whether the step records it or only points members")
  void noReturn(String given, String objection) {
    Look look = Look.of(STOPPED + given);
    RecoveryRecord before = Recorded.rebuilding(look, Step.RESTORE, PLAN, 1);

    assertObjection(
        look, before, Recorded.rebuilding(look, Step.ADOPT, PLAN, 1), Action.none(), objection);
    assertObjection(look, before, before, pointing(look, NEW_DIRECTORY), objection);
  }

  @Table(
      """
      1 pod waits                               | Before a new directory is made or used, a process must have ended: pod demo-1 is still there
      1 heartbeat 9 s ago                       |
      2 runs; 2 leads the restored cluster      |
      """)
  @DisplayName("the survivor is not started beside a pod, unless it leads already")
  void start(String given, String objection) {
    Look look = Look.of(STOPPED + given);
    RecoveryRecord record = Recorded.rebuilding(look, Step.ADOPT, PLAN, 1);
    StatefulSetView set = look.seen().workload().statefulSet().value().orElseThrow().orElseThrow();

    assertObjection(look, record, record, new Action.Resize(set, OrdinalWindow.only(2)), objection);
    assertObjection(look, record, record, new Action.Arm(set, "demo-2", "i-1"), objection);
  }

  @Table(
      """
      9 node silent              | Before members return to former data, a process must have ended: node node-9
      0 pod waits; 0 pod forced  | pod demo-0 is still there
      0 pod waits                |
      """)
  @DisplayName(
      "members do not return to former data while anything could serve in a lost directory")
  void formerData(String given, String objection) {
    Look look = Look.of("no leader; 0 1 2 gone; 2 no pod; members use: i-1-1; " + given);
    RecoveryRecord lost =
        Recorded.withLostDirectory(look, Recorded.rebuilding(look, Step.ABANDON, PLAN, 1));
    RecoveryRecord waited =
        Recorded.but(
            lost, "evidence", new LossEvidence(Duration.ofSeconds(55), Look.AT, 0, List.of()));

    assertObjection(look, waited, waited, pointing(look, Optional.empty()), objection);
  }

  @Table(
      """
      7 node silent                        | where a former
      NODES hidden                         | the nodes cannot be read
      no right to list nodes               |
      """)
  @DisplayName("no learner is added or promoted while a former owner of a name may run")
  void growth(String given, String objection) {
    Look look = Look.of("3 voters; " + given);
    LastKnown known = look.lastKnown();
    RecoveryRecord namesake =
        look.record()
            .withLastKnown(
                known.withRemoved(List.of(new RemovedMember("demo-1", "node-7", Look.AT))));
    RecoveryRecord admitted =
        look.record()
            .withLastKnown(
                known.withAdmitted(
                    List.of(new AdmittedPod("demo-1", "node-7", Optional.of(Look.AT)))));
    Action add = new Action.AddLearner(URI.create("http://demo-3:2380"));
    Action promote = new Action.Promote(known.voterIds().get(0));

    assertObjection(look, namesake, namesake, add, objection);
    assertObjection(look, admitted, admitted, promote, objection);
    assertObjection(look, namesake, namesake, promote, null);
    assertObjection(look, admitted, admitted, add, null);
  }

  @Test
  @DisplayName("another wait of the fence does not count as an objection")
  void otherWait() {
    Decision blocked =
        NextStep.block(Reason.FENCING, "Waiting")
            .decided(RecoveryRecord.empty(), Duration.ZERO, List.of());

    assertThat(LastCheck.hasStopped(blocked)).isFalse();
  }

  private static Action pointing(Look look, Optional<String> directory) {
    return new Action.WriteInitialCluster(
        look.seen().workload().told(), InitialCluster.sealed().in(directory));
  }

  /** If no objection is expected, {@code expected} is null. */
  private static void assertObjection(
      Look look, RecoveryRecord before, RecoveryRecord next, Action act, String expected) {
    Decision decision =
        NextStep.act(act, Reason.ADOPTING, "").decided(next, Duration.ZERO, List.of());

    Optional<NextStep> objection =
        new LastCheck(look.seen(), look.assess(), before, RecoveryPolicy.defaults())
            .objection(decision);

    if (expected == null) {
      assertThat(objection).isEmpty();
    } else {
      Decision instead = objection.orElseThrow().decided(before, Duration.ZERO, List.of());
      assertThat(instead.message()).contains(expected);
      assertThat(instead.action()).isEqualTo(Action.none());
      assertThat(LastCheck.hasStopped(instead)).isTrue();
    }
  }
}
