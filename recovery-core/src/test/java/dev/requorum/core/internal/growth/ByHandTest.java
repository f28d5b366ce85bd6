package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A member list that was changed by hand")
class ByHandTest {
  @Table(
      """
      3 added by hand | Remove 103 | REMOVING_MEMBER | Removing demo-3 (103), which was added as a voter by hand and cannot start
      # a learner that was just promoted has no name either
      3 added by hand; 3 own volume; on record; 3 down | Resize | RESIZING
      # it has no name until its etcd has started
      3 added by hand; 3 runs; 3 down; pods 0 to 3 | Remove 103 | REMOVING_MEMBER
      3 added by hand; 3 runs; pods 0 to 3      | wait       | MEMBER_UNHEALTHY
      # a member elsewhere
      3 votes elsewhere                             | block      | AWAITING_APPROVAL | Member 103 runs in no pod of this cluster...approve-recovery=bc9f9e57481e6b81
      3 votes elsewhere; approved: bc9f9e57481e6b81 | Remove 103 | REMOVING_MEMBER
      3 learns elsewhere                            | wait       | AS_DESIRED
      3 learns elsewhere; size 4                    | block      | AWAITING_APPROVAL
      # a wrong host
      1 listed at: mistyped         | UpdatePeerUrl 101 http://demo-1.demo.etcd.svc.cluster.local:2380 | ROLLING_OUT
      1 listed at: mistyped; 1 down | wait                                                             | MEMBER_UNHEALTHY
      1 2 listed at: other          | wait                                                             | AS_DESIRED
      """)
  @DisplayName("is repaired while there is a quorum, as far as that is safe:")
  void withQuorum(Look look, String act, Reason reason, String message) {
    assertStep(look.growth(), act, reason, message);
  }

  @Table(
      """
      1 voter; 1 added by hand   | LOST
      1 voter; 1 added elsewhere | LOST
      1 voter; 1 votes elsewhere | LOST
      # voters elsewhere may have a leader without the others, or with one that the operator does not reach
      1 voter; 1 2 votes elsewhere                         | UNDETERMINED
      1 voter; 1 votes elsewhere; 0 unreachable; on record | UNDETERMINED
      """)
  @DisplayName("has cost the quorum, unless a leader is possible:")
  void verdict(String given, Verdict verdict) {
    assertThat(Look.of(given + "; no leader").assess().verdict()).isEqualTo(verdict);
  }

  @Table(
      """
      1 added by hand                  | wait  | RECOVERY_STARTED
      1 added elsewhere                | wait  | RECOVERY_STARTED
      1 votes elsewhere                | block | AWAITING_APPROVAL | A voter that was added by hand may have later writes, or even a quorum. Bring it back, or stop it for good and...
      0 restarted; 0 log lists voter 1 | block | AWAITING_APPROVAL | A voter that was added by hand...
      """)
  @DisplayName(
      "in a cluster of one leads to a rebuild, with an approval if the other voter may have data:")
  void withoutQuorum(String given, String act, Reason reason, String message) {
    Look look = Look.of("1 voter; no leader; " + given);

    assertStep(look.decide(Recorded.overdue(look)), act, reason, message);
  }

  @Test
  @DisplayName("is named if the voters elect no leader")
  void wrongUrls() {
    assertSays(
        Look.of("no leader; 1 2 listed at: mistyped").assess().why(),
        "the voters elect no leader, and demo-1 is listed under http://mistyped:2380");
  }
}
