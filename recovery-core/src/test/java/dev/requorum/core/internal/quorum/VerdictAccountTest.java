package dev.requorum.core.internal.quorum;

import static dev.requorum.core.model.Look.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.LastKnown;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S05")
@DisplayName("S05: whose account a verdict rests upon, and why it is what it is, in words")
class VerdictAccountTest {

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 voters                                   | a quorum confirmed the member list
          3 voters; member list fails                | follows leader 100
          3 voters; no leader; 0 gone; 1 down        | 2 of 3 voters are gone or down
          3 voters; no leader; 0 gone; 1 unreachable | demo-1: its node node-1 does not report
          3 voters; no leader; 0 gone; 1 restarted   | until it has seen a leader. It could elect one with others
          3 voters; no leader                        | agree on no leader, and the member list: no leader
          3 voters; no leader; member list empty     | agree on no leader, and the member list: it is empty
          """)
  void why(Look given, String why) {
    assertThat(given.assess().why()).contains(why);
  }

  @Test
  @DisplayName("one that answers and knows of no members does not hide the loss of the others")
  void amnesiac() {
    Look look = Look.of("3 voters; no leader; 0 1 gone; 0 1 2 not a member");
    assertThat(look.answer(2, status -> status).assess().verdict()).isEqualTo(Verdict.LOST);
  }

  @Test
  @DisplayName("who answers in a member's place is said")
  void stranger() {
    Look look = healthy(3).leaderless().gone(0).answer(1, Answers.as(new MemberId(9)));
    assertThat(look.assess().voter(Look.id(1)).orElseThrow().detail())
        .contains("(member 9 answers there)");
  }

  @Test
  @DisplayName("learners are no voters, by either account")
  void learners() {
    Look look = healthy(2).member(2, true).runs(2).member(3, true).runs(3);
    LastKnown known = look.knownNow();
    look.leaderless().gone(0);
    Assessment assessment = look.assess(known);
    assertThat(assessment.verdict()).isEqualTo(Verdict.LOST);
    assertThat(assessment.voters()).hasSize(2);
  }

  @Test
  @DisplayName("what a member of another cluster knows of members is no account of ours")
  void foreignAccount() {
    Look look = healthy(3).leaderless();
    look.notAMember(0).gone(0).notAMember(1).gone(1);
    look.answer(2, Answers.ofCluster(new ClusterId(9)));
    assertThat(look.assess().voters()).hasSize(3);
  }

  @Test
  @DisplayName("whoever answers but tells of no members is passed over for one that does")
  void tellsNothing() {
    Look look = healthy(2).member(2, true).runs(2).leaderless();
    look.answer(2, Answers.freshness(9, 90, 90));
    assertThat(look.assess(LastKnown.nothing()).voters()).hasSize(2);
  }
}
