package dev.requorum.core.internal.recovery;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Pods;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S06")
@Tag("S11")
@Tag("S26")
@DisplayName("S06, S11, S26: the phase after one look")
class RecoveryTest {

  private static final RecoveryPolicy POLICY = RecoveryPolicy.defaults();

  /**
   * Before: the phase, for how many seconds the loss was observed until a second ago, and the
   * highest raft index that was seen, where that is not 50.
   */
  @ParameterizedTest(name = "{0}, before: {1}: {2}, {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 voters                                   |                  |             | AS_DESIRED
          3 voters; no leader                        |                  |             | QUORUM_UNDETERMINED
          3 voters; no leader; 0 1 gone              |                  | DETECTING   | WAITING_GRACE_PERIOD
          # S03: nobody else has its data; nothing was ever there to be recovered
          1 voter; no leader; 0 gone                 |                  |             | SINGLE_MEMBER
          3 voters; no leader; 0 1 gone              | never healthy    |             | NEVER_BOOTSTRAPPED

          # S01, S02: the window, which is longer for what may come back
          3 voters                                   | DETECTING 59     |             | HEALED
          3 voters; no leader; 0 1 gone              | DETECTING 58.999 | DETECTING   | WAITING_GRACE_PERIOD
          3 voters; no leader; 0 1 gone              | DETECTING 59     | REBUILDING  | RECOVERY_STARTED
          3 voters; no leader; 0 1 down              | DETECTING 598    | DETECTING   | WAITING_GRACE_PERIOD
          3 voters; no leader; 0 1 down              | DETECTING 599    | REBUILDING  | RECOVERY_STARTED
          3 voters; no leader; 0 1 stranded          | DETECTING 59     | REBUILDING  | RECOVERY_STARTED
          3 voters; no leader; 0 gone; 1 down        | DETECTING 598    | DETECTING   | WAITING_GRACE_PERIOD
          3 voters; no leader; 0 1 gone; 2 restarted | DETECTING 598    | DETECTING   | WAITING_GRACE_PERIOD
          5 voters; no leader; 0 1 2 gone; 3 unreachable | DETECTING 59 | DETECTING   | MEMBER_UNREACHABLE
          # the pods of nodes that were deleted are replaced first
          3 voters; no leader; 0 1 in an empty zone; 0 1 no pod | DETECTING 598 | DETECTING | WAITING_GRACE_PERIOD
          3 voters; no leader; 0 1 in an empty zone; 0 1 no pod | DETECTING 599 | REBUILDING | RECOVERY_STARTED
          3 voters; no leader; 0 1 gone              | DETECTING 59 49  | DETECTING   | WAITING_GRACE_PERIOD
          3 voters; no leader; 0 gone; 1 unreachable | DETECTING 600    | DETECTING   | MEMBER_UNREACHABLE
          3 voters; no leader                        | DETECTING 600    | DETECTING   | QUORUM_UNDETERMINED

          3 voters; no leader; STATEFUL_SET hidden   | REBUILDING       | REBUILDING  | EVIDENCE_INCOMPLETE
          3 voters; no leader; PODS hidden           | REBUILDING       | REBUILDING  | EVIDENCE_INCOMPLETE
          3 voters; no leader; no StatefulSet        | REBUILDING       | REBUILDING  | WORKLOAD_MISSING

          # S18, S19: complete with all members, as a quorum lists them
          3 voters                                   | SCALING_OUT      | COMPLETED   | RECOVERY_COMPLETED
          3 voters; member list fails                | SCALING_OUT      | SCALING_OUT | MEMBER_LIST_UNUSABLE
          3 voters; member list empty                | SCALING_OUT      | SCALING_OUT | MEMBER_LIST_UNUSABLE
          3 voters; no leader; 0 1 gone              | SCALING_OUT      | DETECTING   | WAITING_GRACE_PERIOD
          1 voter; no leader; 0 gone                 | SCALING_OUT      | SCALING_OUT | SINGLE_MEMBER

          3 voters                                   | COMPLETED        | COMPLETED   | AS_DESIRED
          3 voters; no leader; 0 1 gone              | COMPLETED        | DETECTING   | WAITING_GRACE_PERIOD
          """)
  void phase(Look given, String before, Phase phase, Reason reason) {
    Decision decision = given.decide(recorded(given, before));
    assertThat(decision.next().incident().map(Incident::phase))
        .isEqualTo(Optional.ofNullable(phase));
    assertThat(decision.reason()).isEqualTo(reason);
    assertThat(decision.action()).isEqualTo(Action.none());
  }

  private static RecoveryRecord recorded(Look look, String before) {
    if (before == null) {
      return Recorded.noIncident(look);
    }
    if (before.equals("never healthy")) {
      return RecoveryRecord.empty().withLastKnown(with(look.lastKnown(), "bootstrapped", false));
    }
    String[] words = before.split(" ");
    Phase phase = Phase.valueOf(words[0]);
    int survivor = look.goal().size() - 1;
    return switch (phase) {
      case DETECTING ->
          Recorded.detecting(
              look,
              Duration.ofMillis(Math.round(Double.parseDouble(words[1]) * 1000)),
              words.length > 2 ? Long.parseLong(words[2]) : 50);
      case REBUILDING -> Recorded.rebuilding(look, Step.STOP, survivor);
      case SCALING_OUT, COMPLETED -> Recorded.in(look, phase, survivor);
    };
  }

  @Test
  @Tag("S22")
  @DisplayName("S22: the commit counts the attempt, names the survivor, and does nothing yet")
  void commit() {
    Look look = Look.lost().answer(2, Answers.freshness(3, 50, 44));
    RecoveryRecord before = Recorded.detecting(look, Duration.ofSeconds(60), 50);

    Decision decision = look.decide(before);

    assertThat(decision.next().attempts()).isEqualTo(before.attempts() + 1);
    Incident incident = decision.next().incident().orElseThrow();
    assertThat(incident.step()).contains(Step.FENCE);
    assertThat(incident.startedAt()).contains(Look.AT);
    assertThat(incident.survivor().orElseThrow().revision()).isEqualTo(44);
    assertThat(incident.evidence().missing()).hasSize(2);
    assertThat(decision.action()).isEqualTo(Action.none());
  }

  @Test
  @DisplayName("a wait that ends by itself is not told as one that blocks")
  void waitIsNotTold() {
    Look look = Look.lost();
    assertThat(look.decide(Recorded.detecting(look, Duration.ofSeconds(10), 50)).announcements())
        .extracting(Announcement::reason)
        .containsExactly(Reason.QUORUM_LOST);
  }

  @Test
  @DisplayName(
      "an act in place of a wait is followed by the next turn at once, another wait is not")
  void meanwhile() {
    Look waits = healthy(3).down(0).pod(0, Pods.terminating());
    assertThat(waits.decide(Recorded.noIncident(waits)).recheckAfter())
        .isGreaterThanOrEqualTo(POLICY.incidentInterval());
    Look act = healthy(3).down(0).pod(0, Pods.crashed(1)).pod(0, Pods.outdated());
    assertThat(act.decide(Recorded.noIncident(act)).action()).isInstanceOf(Action.RestartPod.class);
    assertThat(act.decide(Recorded.noIncident(act)).recheckAfter())
        .isLessThan(POLICY.incidentInterval());
  }

  @Test
  @DisplayName("a recovery that is held beyond the step limit says that it is blocked")
  void heldTooLong() {
    Look look = healthy(3).memberList(Fact.unknown("timed out"));
    RecoveryRecord before = Recorded.in(look, Phase.SCALING_OUT, 2);
    assertThat(look.decide(before).blocked()).isFalse();

    Decision later = look.at(Look.AT.plus(POLICY.stepLimit())).decide(before);

    assertThat(later.blocked()).isTrue();
    assertThat(later.announcements().stream().map(a -> a.reason()))
        .contains(Reason.RECOVERY_BLOCKED);
  }

  @Test
  @DisplayName(
      "an act that is decided again and again in one step beyond the limit is blocked, too")
  void actsInVain() {
    Look look = Look.lost().pod(1, false, false);
    RecoveryRecord before = Recorded.rebuilding(look, Step.FENCE, 2);
    assertThat(look.decide(before).blocked()).isFalse();
    assertThat(look.at(Look.AT.plus(POLICY.stepLimit())).decide(before).blocked()).isTrue();
  }
}
