package dev.requorum.core.internal.quorum;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.id;
import static dev.requorum.core.quorum.Verdict.LOST;
import static dev.requorum.core.quorum.Verdict.UNDETERMINED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.record.LastKnown;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S01")
@Tag("S05")
@Tag("S26")
@DisplayName("S01, S05, S26: the verdict on one look")
class QuorumAssessorTest {

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 voters                                                        | QUORATE
          3 voters; 2 gone                                                | QUORATE
          3 voters; member list fails                                     | QUORATE
          3 voters; member list empty                                     | QUORATE
          3 voters; no leader                                             | UNDETERMINED
          3 voters; no leader; 0 1 gone                                   | LOST
          3 voters; no leader; 0 1 down                                   | LOST
          3 voters; no leader; 0 gone; 1 down                             | LOST
          3 voters; no leader; 0 gone; 1 unreachable                      | UNDETERMINED
          2 voters; no leader; 1 gone                                     | LOST
          1 voter; no leader; 0 gone                                      | LOST
          4 voters; no leader; 0 1 gone                                   | LOST
          5 voters; no leader; 0 1 gone                                   | UNDETERMINED
          5 voters; no leader; 0 1 4 gone                                 | LOST
          3 voters; no leader; 0 1 2 gone                                 | LOST

          # a leader is one that a majority follows, in one term
          3 voters; member list fails; 2 gone                             | QUORATE
          3 voters; member list fails; 1 2 gone                           | LOST
          3 voters; member list fails; 2 gone; 1 at 2/50/40               | UNDETERMINED
          3 voters; member list fails; 2 gone; 1 knows no leader          | UNDETERMINED

          # somebody else answers: that is no answer, and no member list of ours
          3 voters; no leader; 0 gone; 1 answers as of cluster 9          | UNDETERMINED
          3 voters; no leader; 0 gone; 1 answers as member 9              | UNDETERMINED
          3 voters; no leader; 0 gone; 1 pod waits; 1 answers as member 9 | LOST
          3 voters; 0 1 gone; 2 answers as of cluster 9                   | LOST

          # whoever refuses a connection over TLS is alive, whatever Kubernetes says
          3 voters; no leader; 0 gone; 1 pod waits; 1 certificate expired | UNDETERMINED

          # Kubernetes knows nothing of a voter in no pod of this cluster
          2 voters; 7 votes elsewhere; no leader; 1 gone                  | UNDETERMINED
          """)
  void verdict(Look given, Verdict verdict) {
    assertThat(given.assess().verdict()).isEqualTo(verdict);
  }

  @Test
  @DisplayName("S05: a loss is certain only under the membership last confirmed as well")
  void bothAccounts() {
    Look look = healthy(5);
    LastKnown fiveVoters = look.lastKnown();
    look.notAMember(3).notAMember(4).leaderless().gone(0).gone(1);

    Assessment assessment = look.assess(fiveVoters);

    assertThat(assessment.verdict()).isEqualTo(UNDETERMINED);
  }

  @Test
  @DisplayName(
      "S05: a member that was promoted and lost before anybody saw it is missed by the account of"
          + " the one that answers")
  void promotedAndLostUnseen() {
    Look look = healthy(2);
    LastKnown oneVoter = healthy(1).member(1, true).runs(1).knownNow();

    look.leaderless().down(1);
    assertThat(verdict(look, oneVoter)).isEqualTo(LOST);
    assertThat(verdict(look, healthy(1).knownNow())).as("never seen").isEqualTo(UNDETERMINED);

    look.answer(0, Answers.leader(Optional.of(id(1))));
    assertThat(verdict(look, oneVoter)).as("it knows a leader").isEqualTo(UNDETERMINED);

    Look cutOff = healthy(2).leaderless().down(1).unreachable(2);
    LastKnown three = healthy(3).knownNow();
    assertThat(verdict(cutOff, three)).as("one may be alive").isEqualTo(UNDETERMINED);
  }

  @Test
  @DisplayName("S05: all who answer have to say so themselves, not the freshest alone")
  void eachSaysSo() {
    LastKnown three = healthy(5).but("3 4 a learner").knownNow();
    List<Member> five = healthy(5).seen().etcd().linearizableMembers().value().orElseThrow();
    Observation seen = healthy(5).leaderless().gone(2).gone(3).gone(4).seen();
    Fact<List<Member>> stale = Fact.known(five);

    assertThat(verdict(telling(seen, stale), three)).isEqualTo(LOST);
    for (Fact<List<Member>> told :
        List.of(Fact.known(five.subList(0, 3)), Fact.<List<Member>>unknown("timed out"))) {
      assertThat(verdict(telling(seen, told), three)).isEqualTo(UNDETERMINED);
    }
  }

  /** What demo-0 tells of the members, while demo-1 is ahead of it. */
  private static Observation telling(Observation seen, Fact<List<Member>> members) {
    Map<String, MemberAnswer> answers = new TreeMap<>(seen.etcd().answers());
    answers.computeIfPresent(
        Look.name(0), (n, was) -> new MemberAnswer(was.endpoint(), was.status(), members));
    answers.computeIfPresent(
        Look.name(1),
        (n, was) ->
            new MemberAnswer(
                was.endpoint(),
                was.status().map(Answers.freshness(9, 50, 40)),
                was.membersAsKnown()));
    return seen.with(seen.at(), new EtcdView(answers, seen.etcd().linearizableMembers()));
  }

  private static Verdict verdict(Observation seen, LastKnown known) {
    return QuorumAssessor.assess(seen, known).verdict();
  }

  @Test
  @DisplayName("with no membership known at all nothing is certain")
  void nothingKnown() {
    Look look = Look.lost().gone(2);
    Assessment assessment = look.assess(LastKnown.nothing());
    assertThat(assessment.verdict()).isEqualTo(UNDETERMINED);
    assertThat(assessment.voters()).isEmpty();
    assertThat(assessment.why()).contains("no membership is known");
  }

  @Test
  @DisplayName("the leader is the one that a majority follows; without one there is none")
  void leader() {
    Look look = healthy(3).led(1);
    assertThat(look.assess().leader()).isEqualTo(Optional.of(id(1)));
    look.leaderless();
    assertThat(look.assess().leader()).isEmpty();
  }

  @Test
  @DisplayName("a voter that serves its peers alone awaits a leader only where nobody knows one")
  void peersAloneBesidesALeader() {
    Look look = healthy(3).restarted(0).restarted(1);
    look.memberList(Fact.unknown("timed out")).answer(2, Answers.leader(Optional.of(id(0))));
    assertThat(look.assess().voter(id(1)).orElseThrow().awaitsLeader()).isFalse();
    look.leaderless();
    assertThat(look.assess().voter(id(1)).orElseThrow().awaitsLeader()).isTrue();
  }

  @Test
  @DisplayName("S05: a voter that awaits a leader votes: the loss is that of the others, or none")
  void awaitsLeaderAndVotes() {
    assertThat(verdict(healthy(3).leaderless().restarted(0).restarted(1))).isEqualTo(UNDETERMINED);
    assertThat(verdict(healthy(3).leaderless().gone(0).restarted(1))).isEqualTo(UNDETERMINED);
    assertThat(verdict(healthy(2).leaderless().restarted(0))).isEqualTo(UNDETERMINED);
    assertThat(verdict(Look.lost().restarted(2))).isEqualTo(LOST);
    Assessment alone = healthy(1).leaderless().restarted(0).assess();
    assertThat(alone.verdict()).as("it would lead itself").isEqualTo(LOST);
    assertThat(alone.why()).startsWith("1 of 1 voters");
  }

  private static Verdict verdict(Look look) {
    return verdict(look, look.lastKnown());
  }

  private static Verdict verdict(Look look, LastKnown known) {
    return look.assess(known).verdict();
  }
}
