package dev.requorum.core.internal.recovery;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.MissingVoter;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("S06")
@Tag("S11")
@Tag("S26")
@DisplayName("S06, S11, S26: the phase after one look")
class RecoveryTest {

  /** The columns: the look, the {@link #recorded} before, the phase after, what is done and why. */
  @Table(
      """
      3 voters |  |           | wait | AS_DESIRED | 3 members, as the manifest asks
      lost     |  | DETECTING | wait | WAITING_GRACE_PERIOD
      # an election needs no human, but a majority that is out of sight does
      no leader                  |  |  | wait  | QUORUM_UNDETERMINED
      no leader; 0 unreachable   |  |  | wait  | QUORUM_UNDETERMINED
      no leader; 0 1 unreachable |  |  | block | MEMBER_UNREACHABLE
      # S03: nobody else has its data; nothing was ever there to be recovered
      1 voter; no leader; 0 gone       |  |  | block | SINGLE_MEMBER
      lost; never healthy              |  |  | wait  | NEVER_BOOTSTRAPPED | ...on the volumes of a former cluster...
      lost; never healthy; first start |  |  | wait  | NEVER_BOOTSTRAPPED | Waiting until all members are healthy for the first time...
      # S01, S02: the window, which is longer for what may come back
      3 voters                  | DETECTING 59     |            | wait | HEALED
      lost                      | DETECTING 58.999 | DETECTING  | wait | WAITING_GRACE_PERIOD
      lost                      | DETECTING 59     | REBUILDING | wait | RECOVERY_STARTED | Restore from demo-2 at revision 40
      no leader; 0 1 down       | DETECTING 598    | DETECTING  | wait | WAITING_GRACE_PERIOD
      no leader; 0 1 down       | DETECTING 599    | REBUILDING | wait | RECOVERY_STARTED
      no leader; 0 1 stranded   | DETECTING 59     | REBUILDING | wait | RECOVERY_STARTED
      no leader; 0 gone; 1 down | DETECTING 598    | DETECTING  | wait | WAITING_GRACE_PERIOD
      lost; 2 restarted         | DETECTING 598    | DETECTING  | wait | WAITING_GRACE_PERIOD
      # a container that runs in a pod which is being deleted counts if a majority may be alive with it
      no leader; 0 gone; 1 silent; 1 pod runs; 1 pod ends   | DETECTING 599 | DETECTING  | wait | MEMBER_UNREACHABLE | ...demo-1 may be alive: a container still runs...
      no leader; 0 gone; 1 down; 1 pod ends                 | DETECTING 599 | REBUILDING | wait | RECOVERY_STARTED
      5 voters; lost; 2 gone; 3 silent; 3 pod runs; 3 pod ends | DETECTING 599 | REBUILDING | wait | RECOVERY_STARTED
      # the pods of nodes that were deleted are replaced first
      no leader; 0 1 in an empty zone; 0 1 no pod | DETECTING 598 | DETECTING  | wait | WAITING_GRACE_PERIOD
      no leader; 0 1 in an empty zone; 0 1 no pod | DETECTING 599 | REBUILDING | wait | RECOVERY_STARTED
      # nobody waits for a damaged disk, or for a whole one that cannot bring the quorum back
      no leader; 0 1 down; 0 1 database damaged                     | DETECTING 59 | REBUILDING | wait | RECOVERY_STARTED
      no leader; 0 1 down; 0 database damaged; 1 disk whole         | DETECTING 59 | DETECTING  | wait | WAITING_GRACE_PERIOD
      no leader; 0 gone; 1 2 down; 1 database damaged; 2 disk whole | DETECTING 59 | REBUILDING | wait | RECOVERY_STARTED
      no leader; 0 gone; 1 2 down; 1 database damaged               | DETECTING 59 | DETECTING  | wait | WAITING_GRACE_PERIOD
      no leader; 0 gone; 1 down; 1 database damaged; 2 at 3/50/39   | DETECTING 9  | DETECTING  | wait | WAITING_GRACE_PERIOD
      # readings are awaited for two minutes after the window
      lost; 2 being read | DETECTING 179     | DETECTING  | wait | READING_DISKS | Reading the disks of demo-2, to find the latest data
      lost; 2 being read | DETECTING 179.001 | REBUILDING | wait | RECOVERY_STARTED
      # a human who chooses the survivor skips the window
      no leader; 0 1 down; survivor 2                 | DETECTING 0 | REBUILDING | wait | RECOVERY_STARTED
      no leader; 0 1 down; survivor 2; choice 2 spent | DETECTING 0 | DETECTING  | wait | WAITING_GRACE_PERIOD
      # the only member is recovered from its database, if that is whole
      1 voter; no leader; 0 down; 0 WAL damaged      |  | DETECTING | wait  | WAITING_GRACE_PERIOD
      1 voter; no leader; 0 down; 0 database damaged |  |           | block | SINGLE_MEMBER | The disk of demo-0, the only member, has a damaged database...
      1 voter; no leader; 0 down; 0 disk whole       |  |           | block | SINGLE_MEMBER | ...does not run, but has its volume...
      # a higher raft index proves a commit in between, and the first that is seen does not rule one out
      lost | DETECTING 59 49 | DETECTING  | wait | WAITING_GRACE_PERIOD
      lost | DETECTING 59 0  | DETECTING  | wait | WAITING_GRACE_PERIOD
      # a loss that is not certain needs a human once it is older than the window
      5 voters; lost; 2 gone; 3 unreachable        | DETECTING 60  | DETECTING | block | MEMBER_UNREACHABLE
      no leader; 0 gone; 1 unreachable             | DETECTING 600 | DETECTING | wait  | MEMBER_UNREACHABLE
      no leader; 0 gone; 1 unreachable; after 1 ms | DETECTING 59  | DETECTING | block | MEMBER_UNREACHABLE
      no leader                                    | DETECTING 600 | DETECTING | wait  | QUORUM_UNDETERMINED
      # a rebuild needs its StatefulSet
      no leader; STATEFUL_SET hidden | REBUILDING | REBUILDING | block | EVIDENCE_INCOMPLETE
      no leader; PODS hidden         | REBUILDING | REBUILDING | block | EVIDENCE_INCOMPLETE
      no leader; no StatefulSet      | REBUILDING | REBUILDING | block | WORKLOAD_MISSING | ...start 2 and spec.replicas 1...demo-2 alone
      # S18, S19: complete with all members, as a quorum lists them
      3 voters                   | SCALING_OUT | COMPLETED   | wait  | RECOVERY_COMPLETED
      member list fails          | SCALING_OUT | SCALING_OUT | wait  | MEMBER_LIST_UNUSABLE
      member list empty          | SCALING_OUT | SCALING_OUT | wait  | MEMBER_LIST_UNUSABLE
      no leader; 1 unreachable   | SCALING_OUT | SCALING_OUT | wait  | MEMBER_LIST_UNUSABLE | No quorum confirmed the member list: demo-1: ...
      lost                       | SCALING_OUT | DETECTING   | wait  | WAITING_GRACE_PERIOD
      1 voter; no leader; 0 gone | SCALING_OUT | SCALING_OUT | block | SINGLE_MEMBER
      1 voter; no leader; 0 down | SCALING_OUT | SCALING_OUT | wait  | SINGLE_MEMBER
      3 voters                   | COMPLETED   | COMPLETED   | wait  | AS_DESIRED
      lost                       | COMPLETED   | DETECTING   | wait  | WAITING_GRACE_PERIOD
      """)
  void phase(Look look, String before, Phase after, String act, Reason reason, String message) {
    Decision decision = look.decide(recorded(look, before));

    assertStep(decision, act, reason, message);
    assertThat(decision.next().incident().map(Incident::phase))
        .isEqualTo(Optional.ofNullable(after));
  }

  @Table(
      """
      3 voters                               |                | 5000
      1 down                                 |                | 1000
      0 down; 0 pod ends                     |                | 1000
      lost; pods 2 to 2; 1 pod waits         | REBUILDING     | 1000
      # after an act at once, also after a recovery: there may be pods to restart
      1 gone                                 |                | 10
      0 down; 0 crashed once; 0 pod outdated |                | 10
      lost                                   | REBUILDING     | 10
      3 voters                               | SCALING_OUT    | 10
      # not later than at the end of the window
      lost                                   | DETECTING 58.7 | 300
      """)
  @Tag("S01")
  @DisplayName("the next look follows after so many milliseconds")
  void pace(Look look, String before, long millis) {
    assertThat(look.decide(recorded(look, before)).recheckAfter()).hasMillis(millis);
  }

  @Table(
      """
      no leader; 0 gone; 1 silent; 1 pod runs | DETECTING 59    | 59
      5 voters; lost; 2 gone; 3 unreachable   | DETECTING 59    | 59
      # there may have been a quorum: the raft index rose, a pod became Ready, or a node fell silent
      no leader; 0 gone; 1 silent; 1 pod runs | DETECTING 59 49 | 0
      no leader; 0 gone; 1 silent             | DETECTING 59    | 0
      no leader; 0 gone; 1 unreachable        | DETECTING 59    | 0
      # or it serves in a pod that is being deleted, and is not asked
      no leader; 0 gone; 1 silent; 1 pod runs; 1 pod ends | DETECTING 59 | 0
      """)
  @Tag("S02")
  @DisplayName("S02: a loss that is not certain any more keeps so many of its seconds")
  void suspended(Look look, String before, long seconds) {
    assertThat(observed(look.decide(recorded(look, before)))).hasSeconds(seconds);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("the answer of a voter that did not run before proves a leader in between")
  void startedSince(Missing how) {
    Look look = Look.of("lost");
    List<MissingVoter> missing = List.of(new MissingVoter(Look.id(2), "demo-2", how, ""));
    LossEvidence evidence =
        new LossEvidence(Duration.ofSeconds(59), Look.AT.minusSeconds(1), 50, missing);

    Decision decision = look.decide(Recorded.but(Recorded.overdue(look), "evidence", evidence));

    assertThat(observed(decision)).hasSeconds(how == Missing.DOWN ? 0 : 60);
    assertThat(decision.reason() == Reason.RECOVERY_STARTED).isEqualTo(how != Missing.DOWN);
  }

  @Table(
      """
      lost; pods 2 to 2; 1 pod waits | REBUILDING
      member list fails              | SCALING_OUT
      0 down                         | SCALING_OUT
      # the same act is decided again and again
      lost; 1 pod waits              | REBUILDING
      """)
  @DisplayName("a step that takes longer than its limit is blocked, and that is told")
  void stepLimit(Look look, String before) {
    RecoveryRecord record = recorded(look, before);

    assertThat(look.but("after 298000 ms").decide(record).blocked()).isFalse();
    Decision late = look.but("after 298001 ms").decide(record);
    assertThat(late.blocked()).isTrue();
    assertThat(late.announcements()).map(Announcement::reason).contains(Reason.RECOVERY_BLOCKED);
  }

  @Test
  @DisplayName("the limit for adding members begins anew with each voter")
  void eachVoterIsProgress() {
    Look look = Look.of("0 not a member; on record; 0 a member; 0 down; after 3600 s");

    Decision joined = look.decide(recorded(look, "SCALING_OUT"));

    assertThat(joined.blocked()).isFalse();
    assertThat(look.decide(joined.next()).blocked()).isFalse();
  }

  @Test
  @Tag("S22")
  @DisplayName("S22: the commit counts the attempt, names the survivor, and does nothing yet")
  void commit() {
    Look look = Look.of("lost; 2 at 3/50/44");

    Decision decision = look.decide(Recorded.overdue(look));

    Incident incident = decision.next().incident().orElseThrow();
    assertThat(decision.next().attempts()).isOne();
    assertThat(incident.step()).contains(Step.FENCE);
    assertThat(incident.startedAt()).contains(Look.AT);
    assertThat(incident.survivor().orElseThrow().revision()).isEqualTo(44);
    assertThat(incident.evidence().missing()).hasSize(2);
    assertThat(decision.action()).isEqualTo(Action.none());
  }

  @Table(
      """
      survivor 2                       | 2
      lost; survivor 2
      lost; survivor 2; choice 2 spent | 2
      lost; survivor 2; choice 1 spent
      choice 2 spent
      """)
  @Tag("D06")
  @DisplayName("a choice of the survivor that was seen with a quorum is spent while it stays")
  void spentChoice(Look look, Integer spent) {
    assertThat(look.decide(look.record()).next().spentChoice())
        .isEqualTo(Optional.ofNullable(spent));
  }

  @ParameterizedTest
  @CsvSource({"lost, QUORUM_LOST", "3 voters, HEALED"})
  @Tag("S09")
  @DisplayName("S09: a wait that ends by itself is not told as blocked, and that it healed is told")
  void told(Look look, Reason told) {
    assertThat(look.decide(recorded(look, "DETECTING 10")).announcements())
        .map(Announcement::reason)
        .containsExactly(told);
  }

  /**
   * A record with an incident in this phase, if any. While detecting, there follow for how many
   * seconds the loss was observed until a second ago, and the highest raft index, if it is not 50.
   */
  private static RecoveryRecord recorded(Look look, String before) {
    if (before == null) {
      return look.record();
    }
    String[] words = before.split(" ", -1);
    Phase phase = Phase.valueOf(words[0]);
    int survivor = look.seen().goal().size() - 1;
    return switch (phase) {
      case DETECTING ->
          Recorded.detecting(
              look,
              Duration.parse("PT" + words[1] + "S"),
              words.length > 2 ? Long.parseLong(words[2]) : 50);
      case REBUILDING -> Recorded.rebuilding(look, Step.FENCE, survivor);
      case SCALING_OUT, COMPLETED -> Recorded.in(look, phase, survivor);
    };
  }

  private static Duration observed(Decision decision) {
    return decision.next().incident().orElseThrow().evidence().observedLost();
  }
}
