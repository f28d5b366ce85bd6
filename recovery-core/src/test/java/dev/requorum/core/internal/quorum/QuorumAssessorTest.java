package dev.requorum.core.internal.quorum;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S01")
@Tag("S05")
@Tag("S26")
@DisplayName("S01, S05, S26: the verdict on one look")
class QuorumAssessorTest {

  @Table(
      """
      lost; 2 gone                    | true
      lost; 2 down                    | false
      lost; 2 gone; nothing on record | false
      """)
  @DisplayName("all are gone only if there are voters, and none has its volume")
  void allGone(Look look, boolean gone) {
    assertThat(look.assess().isAllGone()).isEqualTo(gone);
  }

  @Table(
      """
      3 voters                         | QUORATE      | a quorum confirmed the member list
      2 gone                           | QUORATE
      member list fails                | QUORATE      | ...follows leader 100
      member list empty                | QUORATE
      no leader                        | UNDETERMINED | ...agree on no leader, and the member list: no leader
      no leader; member list empty     | UNDETERMINED | ...agree on no leader, and the member list: it is empty
      no leader; 0 1 gone              | LOST
      no leader; 0 1 down              | LOST
      no leader; 0 1 2 gone            | LOST
      no leader; 0 gone; 1 down        | LOST         | 2 of 3 voters are gone or down...
      no leader; 0 gone; 1 unreachable | UNDETERMINED | demo-1: its node node-1 does not report...
      1 voter; no leader; 0 gone       | LOST
      2 voters; no leader; 1 gone      | LOST
      4 voters; no leader; 0 1 gone    | LOST
      5 voters; no leader; 0 1 gone    | UNDETERMINED
      5 voters; no leader; 0 1 4 gone  | LOST
      lost; 2 gone; nothing on record  | UNDETERMINED | no membership is known...
      # a leader is one that a majority follows, in one term
      member list fails; 2 gone                    | QUORATE
      member list fails; 1 2 gone                  | LOST
      member list fails; 2 gone; 1 at 2/50/40      | UNDETERMINED
      member list fails; 2 gone; 1 knows no leader | UNDETERMINED
      # somebody else answers: that is no answer, and no member list of ours
      no leader; 0 gone; 1 answers as of cluster 9          | UNDETERMINED
      no leader; 0 gone; 1 answers as member 9              | UNDETERMINED | ...(member 9 answers there)
      no leader; 0 gone; 1 pod waits; 1 answers as member 9 | LOST
      0 1 gone; 2 answers as of cluster 9                   | LOST
      # whoever refuses a connection over TLS is alive, unless its volume is gone
      no leader; 0 gone; 1 pod waits; 1 certificate expired; 1 new volume | LOST
      no leader; 0 gone; 1 pod waits; 1 certificate expired               | UNDETERMINED
      # Kubernetes knows nothing of a voter in no pod of this cluster
      2 voters; 7 votes elsewhere; no leader; 1 unreachable | UNDETERMINED
      # a majority of such voters may serve, unless a human says that they are off for good
      1 voter; 7 8 votes elsewhere; on record; no leader                   | UNDETERMINED
      1 voter; 7 8 votes elsewhere; on record; no leader; 7 8 off for good | LOST
      # a voter that awaits a leader votes, but an only one would lead itself
      no leader; 0 1 restarted         | UNDETERMINED
      no leader; 0 gone; 1 restarted   | UNDETERMINED | ...until it has seen a leader. It could elect one with others...
      2 voters; no leader; 0 restarted | UNDETERMINED
      lost; 2 restarted                | LOST
      1 voter; no leader; 0 restarted  | LOST         | 1 of 1 voters...
      # it does not await one if another voter knows one
      no leader; 0 1 restarted; 2 follows 0 | UNDETERMINED | demo-0: its etcd runs, but serves no clients yet
      # a loss is certain only under the membership on record as well
      5 voters; 3 4 not a member; lost                              | UNDETERMINED
      2 not a member; 2 unreachable; 2 no volume; no leader; 1 down | UNDETERMINED
      # except that of a member that was promoted and lost before anybody saw it
      2 voters; 1 a learner; on record; 1 a member; no leader; 1 down              | LOST
      2 voters; 1 a learner; on record; 1 a member; no leader; 1 down; 0 follows 1 | UNDETERMINED
      1 voter; 1 a member; 1 runs; no leader; 1 down                               | UNDETERMINED
      # a member list that lacks the last voter does not hide the loss, if it is older than the record
      4 voters; 3 not a member; no leader; 0 3 gone; 1 restarted; 2 at 3/50/39              | LOST | 2 of 4 voters...
      4 voters; 3 not a member; no leader; 0 3 gone; 1 restarted; 2 at 3/50/40              | UNDETERMINED
      4 voters; 3 not a member; no leader; 0 3 gone; 1 restarted; 2 at 3/50/39; 2 follows 1 | UNDETERMINED
      # one that answers and knows of no members does not hide the loss of the others
      lost; 0 1 2 not a member; 2 at 3/50/40 | LOST
      # or of one whose promotion only the lost leader knew to be committed
      on record; 2 a learner; no leader; 0 gone | LOST
      # a learner may have been promoted, unless a voter can tell
      2 a learner; on record; no leader; 0 restarted; 1 gone; 2 unreachable  | UNDETERMINED | demo-2 may have been promoted: its node...
      2 a learner; on record; no leader; 0 restarted; 1 gone; 2 down         | LOST
      2 a learner; on record; no leader; 0 1 gone; 2 unreachable             | LOST
      2 a learner; on record; no leader; 1 gone; 2 unreachable               | LOST
      # it was not promoted if it answers as a learner, or if its claim was never seen
      2 a learner; on record; no leader; 0 restarted; 1 gone                                    | LOST
      2 a learner; on record; no leader; 0 restarted; 1 gone; 2 unreachable; 2 claim never seen | LOST
      # learners are no voters, by either account
      2 voters; 2 3 a learner; on record; no leader; 0 gone | LOST | 1 of 2 voters...
      """)
  void verdict(Look look, Verdict verdict, String why) {
    assertThat(look.assess().verdict()).isEqualTo(verdict);
    assertSays(look.assess().why(), why);
  }

  @Table(
      """
      51 | LOST
      50 | UNDETERMINED
      """)
  @DisplayName("without a later write, the raft index on record shows that a member list is older")
  void quietPromotion(long recorded, Verdict verdict) {
    Look look = Look.of("4 voters; 3 not a member; no leader; 0 3 gone; 1 restarted; 2 at 3/50/40");
    LastKnown known = look.lastKnown().withRaftIndex(Optional.of(recorded));

    assertThat(QuorumAssessor.assess(look.seen(), known).verdict()).isEqualTo(verdict);
  }

  @Table(
      """
      1 leads                                                 | 3 | 1
      1 leads; no leader                                      | 3
      lost; 2 gone; nothing on record                         | 0
      # what a member of another cluster knows of members is no account of ours
      lost; 0 1 not a member; 2 answers as of cluster 9       | 3
      lost; 3 4 a member; 2 answers as of cluster 9           | 3
      # whoever answers but tells of no members is passed over for one that does
      2 a learner; no leader; 2 at 9/90/90; nothing on record | 2
      """)
  @DisplayName("there are so many voters, and a majority follows this one")
  void account(Look look, int voters, Integer leader) {
    assertThat(look.assess().voters()).hasSize(voters);
    assertThat(look.assess().leader()).isEqualTo(Optional.ofNullable(leader).map(Look::id));
  }

  @Test
  @DisplayName("a voter outside of the pods is gone only if a human says that it is off for good")
  void offForGood() {
    Look look = Look.of("1 voter; 7 8 votes elsewhere; on record; no leader; 7 off for good");

    assertThat(look.assess().missing(Missing.GONE)).map(Voter::id).containsExactly(Look.id(7));
    assertThat(look.assess().missing(Missing.DOWN)).map(Voter::id).containsExactly(Look.id(8));
  }

  @Test
  @DisplayName("S05: all who answer have to say so themselves, not the freshest alone")
  void eachSaysSo() {
    List<Member> five = Look.of("5 voters").assess().members().orElseThrow();

    assertThat(ifDemo0Lists(Fact.known(five))).isEqualTo(Verdict.LOST);
    assertThat(ifDemo0Lists(Fact.known(five.subList(0, 3)))).isEqualTo(Verdict.UNDETERMINED);
    assertThat(ifDemo0Lists(Fact.unknown("timed out"))).isEqualTo(Verdict.UNDETERMINED);
  }

  /** Three voters are on record. demo-1 is ahead, and lists five. */
  private static Verdict ifDemo0Lists(Fact<List<Member>> members) {
    Observation seen = Look.of("5 voters; no leader; 2 3 4 gone; 1 at 9/50/40").seen();
    Map<String, MemberAnswer> answers = new TreeMap<>(seen.etcd().answers());
    answers.put("demo-0", with(answers.get("demo-0"), "membersAsKnown", members));
    LastKnown three = Look.of("3 4 a learner; on record").lastKnown();
    return QuorumAssessor.assess(with(seen, "etcd", with(seen.etcd(), "answers", answers)), three)
        .verdict();
  }
}
