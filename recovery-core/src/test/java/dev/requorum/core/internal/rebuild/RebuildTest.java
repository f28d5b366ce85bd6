package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.rebuild.Rebuilds.at;
import static dev.requorum.core.internal.rebuild.Rebuilds.look;
import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static dev.requorum.ports.record.Strategy.FORCE_NEW_CLUSTER;
import static dev.requorum.ports.record.Strategy.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("S12")
@Tag("S23")
@Tag("S26")
@DisplayName("S12, S23, S26: each step of a rebuild from demo-2, its act, and what it waits for")
class RebuildTest {

  /** Of two acts, the first is the one by Restore, and the second the one by ForceNewCluster. */
  @Table(
      """
      # the look                            | recorded | by   | act     | then    | reason
      # Fence: no member but the survivor can run
      lost                                  | FENCE    | both | Resize  | STOP    | STOPPING
      lost; 1 pod waits                     | FENCE    | both | Resize  | FENCE   | FENCING
      lost; 1 node silent                   | FENCE    | both | CallOff | ABANDON | MEMBER_UNREACHABLE
      lost; 1 node silent; called off       | FENCE    | both | wait    |         | WAITING_GRACE_PERIOD
      lost; 7 node silent; 1 pod waits; 1 new volume; 1 pod on node-7 | FENCE | both | CallOff | ABANDON | MEMBER_UNREACHABLE
      3 voters; no leader; 0 gone; 1 silent | FENCE    | both | block   | FENCE   | QUORUM_UNDETERMINED
      fenced; 1 pod waits                   | FENCE    | both | wait    | FENCE   | FENCING
      fenced; 1 pod waits; NODES hidden     | FENCE    | both | wait    | FENCE   | FENCING
      lost; 1 pod waits; 1 new volume       | FENCE    | both | Resize  | STOP    | STOPPING
      lost; 1 down; 1 volume bound again    | FENCE    | both | Resize  | FENCE   | FENCING
      fenced; 1 pod waits; 1 pod unbound    | FENCE    | both | Resize  | STOP    | STOPPING
      fenced; 1 pod waits; 1 node off       | FENCE    | both | Resize  | STOP    | STOPPING
      fenced; 1 pod waits; 1 no node        | FENCE    | both | Resize  | STOP    | STOPPING
      fenced; 1 node silent; called off     | FENCE    | both | Resize  | ABANDON | RESIZING
      fenced; flag set                      | FENCE    | both | Disarm  | FENCE   | DISARMING
      stopped                               | FENCE    | both | Restore | RESTORE | RESTORING
      3 voters                              | FENCE    | both | CallOff | FENCE   | HEALED
      3 voters; flag set now                | FENCE    | both | Disarm  | FENCE   | DISARMING
      3 voters; called off                  | FENCE    | both | wait    |         | HEALED
      lost; called off                      | FENCE    | both | CallOff | FENCE   | FENCING
      # Stop: nor can the survivor
      fenced                                             | STOP  | both | Resize | STOP  | STOPPING
      fenced; 2 new volume                               | STOP  | both | block  | STOP  | NO_SURVIVOR
      fenced; 2 claim doomed                             | STOP  | both | block  | STOP  | SURVIVOR_VOLUME_DOOMED
      fenced; 2 cordoned                                 | FENCE | both | block  | STOP  | SURVIVOR_CORDONED
      fenced; 0 1 own volume; 0 1 pod runs; 0 1 node off | STOP  | both | block  | STOP  | QUORUM_UNDETERMINED
      lost; 1 pod waits                                  | STOP  | both | Resize | FENCE | FENCING
      stopped; NODES hidden                              | STOP  | both | wait   | STOP  | STOPPING
      stopped; 2 pod waits                               | STOP  | both | wait   | STOP  | STOPPING
      stopped; 2 node silent                             | STOP  | both | wait   | STOP  | STOPPING
      # Restore: the new directory is complete
      stopped                         | RESTORE | both | Restore        | RESTORE | RESTORING
      fenced                          | RESTORE | both | Resize         | STOP    | STOPPING
      stopped; 2 new volume           | RESTORE | both | block          | RESTORE | NO_SURVIVOR
      3 voters; called off; restoring | RESTORE | both | DiscardRestore | RESTORE | RESTORING
      stopped; restore unknown        | RESTORE | both | block          | RESTORE | EVIDENCE_INCOMPLETE
      stopped; restored; into: i-0-1  | RESTORE | both | DiscardRestore | RESTORE | RESTORING
      # Adopt: the survivor is started in it
      made                                             | ADOPT | both  | MarkVolumes         | ADOPT | ADOPTING
      made; marked; 0 own volume; 0 claim doomed       | ADOPT | both  | WriteInitialCluster | ADOPT | ADOPTING
      made; 2 new volume                               | ADOPT | both  | block               | ADOPT | NO_SURVIVOR
      made; marked; INITIAL_CLUSTER hidden             | ADOPT | both  | block               | ADOPT | EVIDENCE_INCOMPLETE
      made; marked; 1 pod waits                        | ADOPT | both  | wait                | STOP  | STOPPING
      made; 0 1 own volume; 0 1 pod runs; 0 1 node off | ADOPT | both  | block               | ADOPT | QUORUM_UNDETERMINED
      made; marked as of this cluster; told            | ADOPT | both  | Resize/Arm          | ADOPT | ADOPTING
      made; marked; told                               | ADOPT | both  | Resize/Arm          | ADOPT | ADOPTING
      ready                                            | ADOPT | both  | Resize [2, 3)/Arm   | ADOPT | ADOPTING
      3 voters; called off; told                       | ADOPT | both  | WriteInitialCluster | ADOPT | HEALED
      3 voters; called off; marked                     | ADOPT | both  | MarkVolumes         | ADOPT | HEALED
      fenced                                           | ADOPT | FORCE | Resize              | STOP  | STOPPING
      # A rebuild that is called off must read what it may have changed, and nothing else
      3 voters; called off; VOLUMES hidden         | ADOPT | both | block | ADOPT | EVIDENCE_INCOMPLETE
      3 voters; called off; INITIAL_CLUSTER hidden | ADOPT | both | block | ADOPT | EVIDENCE_INCOMPLETE
      3 voters; called off; restore unknown        | ADOPT | both | block | ADOPT | EVIDENCE_INCOMPLETE
      3 voters; called off; VOLUMES hidden         | FENCE | both | wait  |       | HEALED
      3 voters; called off; INITIAL_CLUSTER hidden | FENCE | both | wait  |       | HEALED
      3 voters; called off; restore unknown        | FENCE | both | wait  |       | HEALED
      # Verify: it is healthy
      started                                    | VERIFY | both    | wait                | VERIFY | VERIFYING
      started; 2 down                            | VERIFY | both    | wait                | VERIFY | VERIFYING
      started; 2 pod outdated                    | VERIFY | both    | wait                | VERIFY | VERIFYING
      started; 2 down; 2 pod outdated            | VERIFY | both    | RestartPod          | VERIFY | VERIFYING
      started; 2 new volume                      | VERIFY | RESTORE | block               | VERIFY | NO_SURVIVOR
      started; 2 new volume                      | VERIFY | FORCE   | Disarm              | VERIFY | DISARMING
      started; 2 new volume; no flag             | VERIFY | FORCE   | WriteInitialCluster | ADOPT  | ADOPTING
      serves; member list fails                  | VERIFY | both    | wait                | VERIFY | VERIFYING
      serves; 2 knows no leader                  | VERIFY | both    | wait                | VERIFY | VERIFYING
      serves; 1 node silent                      | VERIFY | RESTORE | wait                |        | RECOVERY_SCALING_OUT
      serves; 1 node silent                      | VERIFY | FORCE   | Disarm              | DISARM | DISARMING
      serves; sealed                             | VERIFY | both    | WriteInitialCluster | ADOPT  | ADOPTING
      serves; 2 at 2/4/1039                      | VERIFY | RESTORE | wait                | VERIFY | VERIFYING
      started; 2 a member; no leader             | VERIFY | RESTORE | RestartPod          | VERIFY | VERIFYING
      started; 2 a member; no leader; 2 pod ends | VERIFY | RESTORE | wait                | VERIFY | VERIFYING
      serves                                     | VERIFY | RESTORE | wait                |        | RECOVERY_SCALING_OUT
      serves; 2 answers as member 9              | VERIFY | FORCE   | wait                | VERIFY | VERIFYING
      serves; pods 0 to 2                        | VERIFY | both    | Resize [2, 3)       | FENCE  | FENCING
      serves                                     | VERIFY | FORCE   | Disarm              | DISARM | DISARMING
      # S16, Disarm: it runs without the flag
      serves                                 | DISARM | FORCE | Disarm              | DISARM       | DISARMING
      serves; no flag                        | DISARM | FORCE | WriteInitialCluster | DISARM       | ADOPTING
      disarmed; 2 pod forced                 | DISARM | FORCE | RestartPod          | DISARM       | DISARMING
      disarmed; 2 no pod                     | DISARM | FORCE | wait                | DISARM       | DISARMING
      disarmed; 2 pod forced; 2 claim doomed | DISARM | FORCE | block               | DISARM       | SURVIVOR_VOLUME_DOOMED
      disarmed; 2 pod forced; 2 new volume   | DISARM | FORCE | block               | DISARM       | NO_SURVIVOR
      disarmed; pods 0 to 2                  | DISARM | FORCE | Resize              | DISARM       | RESIZING
      disarmed; 2 silent                     | DISARM | FORCE | wait                | VERIFY_AGAIN | VERIFYING_AGAIN
      # VerifyAgain: it is healthy without the flag
      disarmed                         | VERIFY_AGAIN | FORCE | wait       |              | RECOVERY_SCALING_OUT
      disarmed; flag set               | VERIFY_AGAIN | FORCE | Disarm     | VERIFY_AGAIN | DISARMING
      disarmed; 2 new volume           | VERIFY_AGAIN | FORCE | block      | VERIFY_AGAIN | NO_SURVIVOR
      disarmed; 2 pod forced           | VERIFY_AGAIN | FORCE | RestartPod | DISARM       | DISARMING
      disarmed; 2 silent               | VERIFY_AGAIN | FORCE | wait       | VERIFY_AGAIN | VERIFYING_AGAIN
      disarmed; 2 down; 2 pod outdated | VERIFY_AGAIN | FORCE | RestartPod | VERIFY_AGAIN | VERIFYING_AGAIN
      disarmed; 0 a new learner        | VERIFY_AGAIN | FORCE | Remove     | VERIFY_AGAIN | REMOVING_MEMBER
      """)
  void next(String given, Step at, String by, String act, Step then, Reason reason) {
    String[] acts = act.split("/", -1);
    for (Strategy strategy : strategies(by)) {
      Look look = look(given, strategy);
      RecoveryRecord before = at(at, strategy);
      Progress was = before.incident().orElseThrow().progress();

      Decision decision =
          Rebuilds.assertNext(
              look, before, acts[strategy == RESTORE ? 0 : acts.length - 1], then, reason, null);

      if (then != null) {
        assertThat(decision.next().incident().orElseThrow().progress().since())
            .isEqualTo(then == at ? was.since() : Look.AT);
      }
      for (Step other : Step.values()) {
        RecoveryRecord relabelled =
            Recorded.but(before, "progress", with(was, "step", Optional.of(other)));
        assertThat(Rebuilds.next(look, relabelled).action())
            .as("the recorded step is only a label, also %s", other)
            .isEqualTo(decision.action());
      }
    }
  }

  @Table(
      """
      fenced; 1 pod waits                 | FENCE | wait | FENCING  | ...pod demo-1 is still there on node node-1
      fenced; 1 pod waits; NODES hidden   | FENCE | wait | FENCING  | ...nodes cannot be read: NODES is unreadable
      stopped; 1 pod waits; 1 pod unbound | STOP  | wait | STOPPING | ...pod demo-1 is still there
      # the survivor is not stopped
      fenced; 2 claim doomed            | STOP | block | SURVIVOR_VOLUME_DOOMED | Claim etcd-data-demo-2...Copy the data now
      fenced; VOLUMES hidden            | STOP | block | EVIDENCE_INCOMPLETE    | The volumes cannot be read...
      fenced; 2 pod runs; 2 silent      | STOP | wait  | SURVIVOR_NOT_HEALTHY   | Not stopping demo-2: ...Restart its pod if it hangs...
      fenced; 2 restarted on other data | STOP | wait  | SURVIVOR_NOT_HEALTHY   | Not stopping demo-2: ...its container runs...
      fenced; 2 answers as of cluster 9 | STOP | block | SURVIVOR_NOT_HEALTHY   | ...member 102 of cluster 9 answers in its place
      fenced; 2 answers as member 9     | STOP | block | SURVIVOR_NOT_HEALTHY   | Not stopping demo-2: member 9 of cluster...
      # S17: a pod that does not run, or is being deleted, is no healthy survivor
      started                             | VERIFY | wait | VERIFYING | ...demo-2: it does not answer
      started; 2 down; 2 CrashLoopBackOff | VERIFY | wait | VERIFYING | ...demo-2: its pod does not run (CrashLoopBackOff)
      started; 2 pod ends                 | VERIFY | wait | VERIFYING | ...its pod does not run...
      # nor is one that has less than it was chosen for
      serves; 2 at 8/3/1 | VERIFY | wait | VERIFYING | ...revision 1...
      """)
  @Tag("S06")
  @Tag("S17")
  @DisplayName("it stays at its step, and says why")
  void says(String given, Step step, String act, Reason reason, String message) {
    for (Strategy strategy : Strategy.values()) {
      Decision decision =
          Rebuilds.assertNext(
              look(given, strategy), at(step, strategy), act, step, reason, message);

      assertThat(decision.next().incident().orElseThrow().dataLoss()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2 runs",
        "2 restarted",
        "2 down",
        "2 no pod",
        "1 own volume; 2 no pod",
        "2 down; 2 no node"
      })
  @DisplayName("the survivor is stopped if it answers as itself, or is down with its volume")
  void stopped(String given) {
    Look look = look("fenced; " + given, RESTORE);

    assertThat(Rebuilds.next(look, at(Step.STOP, RESTORE)).action())
        .isEqualTo(new Action.Resize(statefulSet(look), new OrdinalWindow(2, 0)));
  }

  @Table(
      """
      3 down                                          | Resize [3, 3) | STOPPING
      3 pod runs; 3 silent                            | wait          | SURVIVOR_NOT_HEALTHY | ...its container runs...
      3 pod runs; 3 pod ends; 3 answers as member 9   | block         | SURVIVOR_NOT_HEALTHY | ...answers in its place
      """)
  @DisplayName("a survivor that is on record as a learner is stopped if it is down with its volume")
  void promotedSinceRecord(String given, String act, Reason reason, String message) {
    Look look = Look.of("3 a learner; on record; lost; 2 gone; pods 3 to 3; " + given);

    Rebuilds.assertNext(
        look, Recorded.rebuilding(look, Step.STOP, 3), act, Step.STOP, reason, message);
  }

  @Test
  @DisplayName("the survivor is abandoned if the node of a removed member falls silent")
  void removedMemberMayBeAlive() {
    RecoveryRecord before = Recorded.afterRemovalOf(3, at(Step.STOP, RESTORE));

    Decision silent = Rebuilds.next(look("fenced; 3 node silent", RESTORE), before);
    Decision reporting = Rebuilds.next(look("fenced; 3 node back", RESTORE), before);

    assertStep(silent, "CallOff", Reason.MEMBER_UNREACHABLE, null);
    assertThat(silent.next().incident().orElseThrow().message())
        .contains("node node-3, where a former demo-3 last ran, does not report");
    assertStep(reporting, "Resize [2, 2)", Reason.STOPPING, null);
  }

  @Table(
      """
      started; 2 a member; no leader | RestartPod    | VERIFYING | false
      started                        | wait          | VERIFYING | true
      """)
  @DisplayName(
      "nothing is certain of an adopted directory if the survivor runs on its original data")
  void startedByHand(String given, String act, Reason reason, boolean certain) {
    RecoveryRecord before =
        Recorded.trying(
            at(Step.VERIFY, RESTORE), tried -> tried.keeping(Optional.of(Kept.ALL_OF_ITS_DISK)));

    Decision decision = Rebuilds.next(look(given, RESTORE), before);

    assertStep(decision, act, reason, null);
    assertThat(
            decision
                .next()
                .incident()
                .flatMap(Incident::restore)
                .flatMap(RestoreTry::kept)
                .isPresent())
        .isEqualTo(certain);
  }

  @Test
  @DisplayName("the fence alone gives up no directory before the point of no return")
  void fencedAgain() {
    Look look = look("lost; 1 pod waits", RESTORE);
    RecoveryRecord before = Recorded.rebuilding(look, Step.RESTORE, Recorded.plan(RESTORE, 2), 1);

    Decision decision = Rebuilds.next(look, before);

    assertStep(decision, "Resize [2, 3)", Reason.FENCING, null);
    assertThat(decision.next().incident().flatMap(Incident::restore))
        .isEqualTo(before.incident().flatMap(Incident::restore));
  }

  @Table(
      """
      2 leads the restored cluster                    | Resize [2, 3) | FENCING
      2 leads the restored cluster; 2 knows no leader | block         | QUORUM_UNDETERMINED
      2 leads the restored cluster; sealed            | block         | QUORUM_UNDETERMINED
      2 a member; 2 follows 2                         | block         | QUORUM_UNDETERMINED
      """)
  @DisplayName(
      "former members that may be alive are stopped only if the survivor leads the restored cluster")
  void scaledAfterStart(String survivor, String act, Reason reason) {
    Look look = look("started; pods 0 to 2; 0 1 own volume; 0 1 pod runs; " + survivor, RESTORE);

    Rebuilds.assertNext(look, at(Step.VERIFY, RESTORE), act, Step.FENCE, reason, null);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("the point of no return is recorded before the first act towards the new start")
  void recordedBefore(Strategy strategy) {
    RecoveryRecord ordered =
        Rebuilds.next(look("stopped", strategy), at(Step.RESTORE, strategy)).next();
    RecoveryRecord made = Rebuilds.next(look("made", strategy), ordered).next();

    assertThat(ordered.incident().orElseThrow().noReturnAt()).isEmpty();
    assertThat(made.incident().orElseThrow().noReturnAt()).contains(Look.AT);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("S20")
  @DisplayName("S20: the data loss is recorded when the survivor leads itself, with what it had")
  void dataLoss(Strategy strategy) {
    RecoveryRecord next = Rebuilds.next(look("serves", strategy), at(Step.VERIFY, strategy)).next();

    assertThat(next.incident().flatMap(Incident::dataLoss).orElseThrow())
        .extracting(
            DataLoss::survivor,
            DataLoss::retainedRevision,
            DataLoss::raftIndex,
            DataLoss::recoveredAt)
        .containsExactly(Look.id(2), 40L, 50L, Look.AT);
  }

  @Table(
      """
      serves   | VERIFY       | RESTORE           | 9  | 202
      disarmed | VERIFY_AGAIN | FORCE_NEW_CLUSTER | c1 | 102
      """)
  @DisplayName("after the rebuild the survivor is the only member known, in its new directory")
  void knownAfterwards(String given, Step step, Strategy strategy, String cluster, String id) {
    RecoveryRecord next = Rebuilds.next(look(given, strategy), at(step, strategy)).next();

    LastKnown known = next.lastKnown();
    assertThat(next.incident().map(Incident::phase)).contains(Phase.SCALING_OUT);
    assertThat(known.bootstrapped()).isTrue();
    assertThat(known.clusterId().orElseThrow()).hasToString(cluster);
    assertThat(known.dataDirectory()).contains("i-1-1");
    assertThat(known.members())
        .map(one -> one.name() + " " + one.id())
        .containsExactly("demo-2 " + id);
  }

  @Test
  @DisplayName("a survivor that nobody had ever written to is healthy at the bump of the revision")
  void neverWrittenTo() {
    RecoveryPlan planned = Recorded.plan(RESTORE, 2);
    RecoveryPlan plan = with(planned, "survivor", with(planned.survivor(), "revision", 1L));
    Look look = look("serves; 2 at 2/4/1000", RESTORE);

    Decision decision = Rebuilds.next(look, Recorded.rebuilding(look, Step.VERIFY, plan, 1));

    assertThat(decision.next().incident().map(Incident::phase)).contains(Phase.SCALING_OUT);
  }

  @Test
  @DisplayName("a survivor that is all there ever was is not taken for one that was rebuilt")
  void onlyMember() {
    Look look = Look.of("1 voter");

    assertThat(Rebuilds.next(look, Recorded.rebuilding(look, Step.FENCE, 0)).reason())
        .isEqualTo(Reason.HEALED);
  }

  @Test
  @Tag("S14")
  @DisplayName("S14: the survivor is forced for this incident, by the very act that starts it")
  void forcedFor() {
    Look look = look("ready", FORCE_NEW_CLUSTER);

    assertThat(Rebuilds.next(look, at(Step.ADOPT, FORCE_NEW_CLUSTER)).action())
        .isEqualTo(new Action.Arm(statefulSet(look), "demo-2", Recorded.INCIDENT));
  }

  @Test
  @Tag("S17")
  @DisplayName("S17: what the health gate complains of is waited for, in its own words")
  void seam() {
    SurvivorHealth never = (seen, assessment, survivor) -> Optional.of("the moon is full");
    Observation seen = look("serves", RESTORE).seen();

    Decision decision =
        new Recovery(seen, at(Step.VERIFY, RESTORE), RecoveryPolicy.defaults(), never).decide();

    assertStep(decision, "wait", Reason.VERIFYING, "...demo-2: the moon is full");
  }

  private static List<Strategy> strategies(String by) {
    return Stream.of(Strategy.values())
        .filter(one -> by.equals("both") || one.name().startsWith(by))
        .toList();
  }

  private static StatefulSetView statefulSet(Look look) {
    return look.seen().workload().statefulSet().value().orElseThrow().orElseThrow();
  }
}
