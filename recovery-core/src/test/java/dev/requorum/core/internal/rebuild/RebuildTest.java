package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.rebuild.Rebuilds.DIRECTORY;
import static dev.requorum.core.internal.rebuild.Rebuilds.NEW_CLUSTER;
import static dev.requorum.core.internal.rebuild.Rebuilds.NEW_ID;
import static dev.requorum.core.internal.rebuild.Rebuilds.at;
import static dev.requorum.core.internal.rebuild.Rebuilds.disarmed;
import static dev.requorum.core.internal.rebuild.Rebuilds.made;
import static dev.requorum.core.internal.rebuild.Rebuilds.ready;
import static dev.requorum.core.internal.rebuild.Rebuilds.serves;
import static dev.requorum.core.internal.rebuild.Rebuilds.stopped;
import static dev.requorum.core.model.Look.lost;
import static dev.requorum.ports.record.Strategy.FORCE_NEW_CLUSTER;
import static dev.requorum.ports.record.Strategy.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.core.internal.recovery.Recovery;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("S12")
@Tag("S23")
@Tag("S26")
@DisplayName(
    "S12, S23, S26: each step of a rebuild from demo-2, the act it takes, and what it waits for")
class RebuildTest {

  /** An act of two words is the one by Restore, and the one by ForceNewCluster. */
  private static final String TABLE =
      """
      # the look                                         | recorded     | by      | act                 | then         | reason

      # Fence: no member but the survivor can run
      lost                                               | FENCE        | both    | Resize              | STOP         | STOPPING
      lost; 1 pod waits                                  | FENCE        | both    | Resize              | FENCE        | FENCING
      lost; 1 node silent                                | FENCE        | both    | CallOff             | ABANDON      | MEMBER_UNREACHABLE
      lost; 1 node silent; called off                    | FENCE        | both    | None                |              | WAITING_GRACE_PERIOD
      3 voters; no leader; 0 gone; 1 silent              | FENCE        | both    | None                | FENCE        | QUORUM_UNDETERMINED
      fenced; 1 pod waits                                | FENCE        | both    | None                | FENCE        | FENCING
      fenced; 1 pod waits; 1 pod unbound                 | FENCE        | both    | Resize              | STOP         | STOPPING
      fenced; 1 pod waits; 1 node off                    | FENCE        | both    | Resize              | STOP         | STOPPING
      fenced; 1 pod waits; 1 no node                     | FENCE        | both    | Resize              | STOP         | STOPPING
      fenced; 1 node silent; called off                  | FENCE        | both    | Resize              | ABANDON      | RESIZING
      fenced; 1 pod waits; NODES hidden                  | FENCE        | both    | None                | FENCE        | FENCING
      fenced; flag set                                   | FENCE        | both    | Disarm              | FENCE        | DISARMING
      stopped                                            | FENCE        | both    | Restore             | RESTORE      | RESTORING
      3 voters                                           | FENCE        | both    | CallOff             | FENCE        | HEALED
      3 voters; called off                               | FENCE        | both    | None                |              | HEALED

      # Stop: nor can the survivor
      fenced                                             | STOP         | both    | Resize              | STOP         | STOPPING
      fenced; 2 new volume                               | STOP         | both    | None                | STOP         | NO_SURVIVOR
      fenced; 0 1 own volume; 0 1 pod runs; 0 1 node off | STOP         | both    | None                | STOP         | QUORUM_UNDETERMINED
      fenced; 2 claim doomed                             | STOP         | both    | None                | STOP         | SURVIVOR_VOLUME_DOOMED
      lost; 1 pod waits                                  | STOP         | both    | Resize              | FENCE        | FENCING
      stopped; NODES hidden                              | STOP         | both    | None                | STOP         | STOPPING
      stopped; 2 pod waits                               | STOP         | both    | None                | STOP         | STOPPING
      stopped; 2 node silent                             | STOP         | both    | None                | STOP         | STOPPING

      # Restore: the new directory is complete
      stopped                                            | RESTORE      | both    | Restore             | RESTORE      | RESTORING
      fenced                                             | RESTORE      | both    | Resize              | STOP         | STOPPING
      stopped; 2 new volume                              | RESTORE      | both    | None                | RESTORE      | NO_SURVIVOR
      3 voters; called off; restoring                    | RESTORE      | both    | DiscardRestore      | RESTORE      | RESTORING
      stopped; restore unknown                           | RESTORE      | both    | None                | RESTORE      | EVIDENCE_INCOMPLETE
      stopped; restored by another                       | RESTORE      | both    | DiscardRestore      | RESTORE      | RESTORING

      # Adopt: the survivor is started in it
      made                                               | ADOPT        | both    | MarkVolumes         | ADOPT        | ADOPTING
      made; marked; 0 own volume; 0 claim doomed         | ADOPT        | both    | WriteInitialCluster | ADOPT        | ADOPTING
      made; 2 new volume                                 | ADOPT        | both    | None                | ADOPT        | NO_SURVIVOR
      made; marked; INITIAL_CLUSTER hidden               | ADOPT        | both    | None                | ADOPT        | EVIDENCE_INCOMPLETE
      made; marked; 1 pod waits                          | ADOPT        | both    | None                | STOP         | STOPPING
      made; 0 1 own volume; 0 1 pod runs; 0 1 node off   | ADOPT        | both    | None                | ADOPT        | QUORUM_UNDETERMINED
      made; marked; told; of this cluster                | ADOPT        | both    | Resize/Arm          | ADOPT        | ADOPTING
      made; marked; told                                 | ADOPT        | both    | Resize/Arm          | ADOPT        | ADOPTING
      ready                                              | ADOPT        | both    | Resize/Arm          | ADOPT        | ADOPTING
      3 voters; called off; told                         | ADOPT        | both    | WriteInitialCluster | ADOPT        | HEALED
      3 voters; called off; marked                       | ADOPT        | both    | MarkVolumes         | ADOPT        | HEALED
      fenced                                             | ADOPT        | FORCE   | Resize              | STOP         | STOPPING

      # Verify: it is healthy
      started                                            | VERIFY       | both    | None                | VERIFY       | VERIFYING
      started; 2 down                                    | VERIFY       | both    | None                | VERIFY       | VERIFYING
      started; 2 pod outdated                            | VERIFY       | both    | None                | VERIFY       | VERIFYING
      started; 2 down; 2 pod outdated                    | VERIFY       | both    | RestartPod          | VERIFY       | VERIFYING
      started; 2 new volume                              | VERIFY       | RESTORE | None                | VERIFY       | NO_SURVIVOR
      started; 2 new volume                              | VERIFY       | FORCE   | Disarm              | VERIFY       | DISARMING
      started; 2 new volume; no flag                     | VERIFY       | FORCE   | WriteInitialCluster | ADOPT        | ADOPTING
      serves; member list fails                          | VERIFY       | both    | None                | VERIFY       | VERIFYING
      serves; 2 knows no leader                          | VERIFY       | both    | None                | VERIFY       | VERIFYING
      serves; 1 node silent                              | VERIFY       | RESTORE | None                |              | RECOVERY_SCALING_OUT
      serves; 1 node silent                              | VERIFY       | FORCE   | Disarm              | DISARM       | DISARMING
      serves; sealed                                     | VERIFY       | both    | WriteInitialCluster | ADOPT        | ADOPTING
      serves; 2 at 2/4/1039                              | VERIFY       | RESTORE | None                | VERIFY       | VERIFYING
      started; 2 a member; no leader                     | VERIFY       | RESTORE | RestartPod          | VERIFY       | VERIFYING
      started; 2 a member; no leader; 2 pod ends         | VERIFY       | RESTORE | None                | VERIFY       | VERIFYING
      serves                                             | VERIFY       | RESTORE | None                |              | RECOVERY_SCALING_OUT
      serves; 2 answers as member 9                      | VERIFY       | FORCE   | None                | VERIFY       | VERIFYING
      serves; pods 0 to 2                                | VERIFY       | FORCE   | Resize              | FENCE        | FENCING
      serves                                             | VERIFY       | FORCE   | Disarm              | DISARM       | DISARMING

      # S16, Disarm: it runs without the flag
      serves                                             | DISARM       | FORCE   | Disarm              | DISARM       | DISARMING
      serves; no flag                                    | DISARM       | FORCE   | WriteInitialCluster | DISARM       | ADOPTING
      disarmed; 2 pod forced                             | DISARM       | FORCE   | RestartPod          | DISARM       | DISARMING
      disarmed; 2 no pod                                 | DISARM       | FORCE   | None                | DISARM       | DISARMING
      disarmed; pods 0 to 2                              | DISARM       | FORCE   | Resize              | DISARM       | RESIZING
      disarmed; 2 silent                                 | DISARM       | FORCE   | None                | VERIFY_AGAIN | VERIFYING_AGAIN

      # VerifyAgain: it is healthy without the flag
      disarmed                                           | VERIFY_AGAIN | FORCE   | None                |              | RECOVERY_SCALING_OUT
      disarmed; flag set                                 | VERIFY_AGAIN | FORCE   | Disarm              | VERIFY_AGAIN | DISARMING
      disarmed; 2 pod forced                             | VERIFY_AGAIN | FORCE   | RestartPod          | DISARM       | DISARMING
      disarmed; 2 silent                                 | VERIFY_AGAIN | FORCE   | None                | VERIFY_AGAIN | VERIFYING_AGAIN
      disarmed; 2 down; 2 pod outdated                   | VERIFY_AGAIN | FORCE   | RestartPod          | VERIFY_AGAIN | VERIFYING_AGAIN
      disarmed; 0 a new learner                          | VERIFY_AGAIN | FORCE   | Remove              | VERIFY_AGAIN | REMOVING_MEMBER
      """;

  @ParameterizedTest(name = "{0}, by {2}: {3}, {4} ({5})")
  @CsvSource(delimiter = '|', textBlock = TABLE)
  void next(String given, Step at, String by, String act, Step then, Reason reason) {
    String[] acts = act.split("/");
    for (Strategy strategy : strategies(by)) {
      RecoveryRecord before = at(at, strategy);

      Decision decision = Rebuilds.next(Rebuilds.look(given, strategy), before);

      assertThat(decision.action().getClass().getSimpleName())
          .isEqualTo(acts[strategy == RESTORE ? 0 : acts.length - 1]);
      assertThat(decision.next().incident().flatMap(Incident::step))
          .isEqualTo(Optional.ofNullable(then));
      assertThat(decision.reason()).isEqualTo(reason);
      assertThat(decision.message()).isNotBlank();
      assertThat(decision.next().attempts()).isEqualTo(1);
      if (then != null) {
        assertThat(decision.next().incident().orElseThrow().progress().since())
            .isEqualTo(then == at ? before.incident().orElseThrow().progress().since() : Look.AT);
      }
    }
  }

  @ParameterizedTest(name = "{0}, by {2}")
  @CsvSource(delimiter = '|', textBlock = TABLE)
  @DisplayName("the recorded step is a label: what is done does not depend on it")
  void labelAlone(String given, Step at, String by) {
    for (Strategy strategy : strategies(by)) {
      Look look = Rebuilds.look(given, strategy);
      RecoveryRecord before = at(at, strategy);
      for (Step other : Step.values()) {
        Incident relabelled =
            IncidentDraft.of(before.incident().orElseThrow()).entering(other, Look.AT).build();
        assertThat(Rebuilds.next(look, before.withIncident(Optional.of(relabelled))).action())
            .as("labelled %s", other)
            .isEqualTo(Rebuilds.next(look, before).action());
      }
    }
  }

  private static List<Strategy> strategies(String by) {
    return Arrays.stream(Strategy.values())
        .filter(one -> by.equals("both") || one.name().startsWith(by))
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("the point of no return is recorded before the first act towards the new start")
  void recordedBefore(Strategy strategy) {
    assertThat(Rebuilds.next(stopped(), at(Step.RESTORE, strategy)).next().incident())
        .hasValueSatisfying(incident -> assertThat(incident.noReturnAt()).isEmpty());
    RecoveryRecord made = Recorded.rebuilding(lost(), Step.RESTORE, Recorded.plan(strategy, 2), 1);
    assertThat(Rebuilds.next(made(), made).next().incident())
        .hasValueSatisfying(incident -> assertThat(incident.noReturnAt()).contains(Look.AT));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("S20")
  @DisplayName("S20: the data loss is recorded when the survivor leads itself, with what it had")
  void dataLoss(Strategy strategy) {
    RecoveryRecord next = Rebuilds.next(serves(strategy), at(Step.VERIFY, strategy)).next();
    DataLoss loss = next.incident().orElseThrow().dataLoss().orElseThrow();

    assertThat(loss.survivor()).isEqualTo(Look.id(2));
    assertThat(loss.retainedRevision()).isEqualTo(40);
    assertThat(loss.raftIndex()).isEqualTo(50);
    assertThat(loss.recoveredAt()).isEqualTo(Look.AT);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("after the rebuild the survivor is the only member known, in its new directory")
  void knownAfterwards(Strategy strategy) {
    boolean restores = strategy == RESTORE;
    Look look = restores ? serves(RESTORE) : disarmed();
    RecoveryRecord next =
        Rebuilds.next(look, at(restores ? Step.VERIFY : Step.VERIFY_AGAIN, strategy)).next();

    assertThat(next.incident().map(Incident::phase)).contains(Phase.SCALING_OUT);
    LastKnown known = next.lastKnown();
    assertThat(known.bootstrapped()).isTrue();
    assertThat(known.clusterId()).contains(restores ? NEW_CLUSTER : Look.OURS);
    assertThat(known.dataDirectory()).contains(DIRECTORY);
    assertThat(known.members())
        .singleElement()
        .returns("demo-2", member -> member.name())
        .returns(restores ? NEW_ID : Look.id(2), member -> member.id());
  }

  @Test
  @DisplayName("a survivor that nobody had ever written to is healthy at the bump of the revision")
  void neverWrittenTo() {
    RecoveryPlan planned = Recorded.plan(RESTORE, 2);
    RecoveryPlan plan =
        Copy.with(planned, "survivor", Copy.with(planned.survivor(), "revision", 1L));
    Decision decision =
        Rebuilds.next(
            Rebuilds.restored(Optional.of(NEW_ID), planned.revisionBump()),
            Recorded.rebuilding(lost(), Step.VERIFY, plan, 1));
    assertThat(decision.next().incident().map(Incident::phase)).contains(Phase.SCALING_OUT);
  }

  @Test
  @Tag("S14")
  @DisplayName("S14: the survivor is forced for this incident, by the very act that starts it")
  void forcedFor() {
    Look look = ready(FORCE_NEW_CLUSTER);
    assertThat(Rebuilds.next(look, at(Step.ADOPT, FORCE_NEW_CLUSTER)).action())
        .isEqualTo(
            new Action.Arm(
                look.seen().workload().statefulSet().value().orElseThrow().orElseThrow(),
                "demo-2",
                Recorded.INCIDENT));
    assertThat(((Action.Resize) Rebuilds.next(ready(RESTORE), at(Step.ADOPT, RESTORE)).action()))
        .returns(OrdinalWindow.only(2), Action.Resize::window);
  }

  @Test
  @Tag("S17")
  @DisplayName("S17: what the health gate complains of is waited for, in its own words")
  void seam() {
    SurvivorHealth never = (seen, assessment, survivor) -> Optional.of("the moon is full");
    Look look = serves(RESTORE);
    RecoveryRecord before = at(Step.VERIFY, RESTORE);
    Decision decision =
        new Recovery(look.seen(), before, RecoveryPolicy.defaults(), never).decide();
    assertThat(decision.reason()).isEqualTo(Reason.VERIFYING);
    assertThat(decision.message()).contains("demo-2", "the moon is full");
    assertThat(decision.action()).isEqualTo(Action.none());
  }
}
