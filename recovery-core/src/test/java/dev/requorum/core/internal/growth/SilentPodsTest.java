package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A pod whose etcd runs, but does not answer the operator")
class SilentPodsTest {
  private static final String LOCKED_OUT = "member list fails; 0 1 2 refuses; ";

  @Table(
      """
      sealed            | block | LOCKED_OUT | etcd's authentication is on, and refuses the operator at demo-0, demo-1, demo-2: user name is empty...
      nothing on record | block | LOCKED_OUT
      # a corrected template reaches it while the others are Ready
      0 1 2 pod outdated                    | RestartPod demo-2 | ROLLING_OUT
      0 1 2 pod outdated; nothing on record | RestartPod demo-2 | ROLLING_OUT
      0 1 2 to restart                      | RestartPod demo-2 | ROLLING_OUT
      0 1 pod outdated; 2 pod runs          | block             | LOCKED_OUT
      0 1 pod outdated; 2 pod ends          | block             | LOCKED_OUT
      0 1 pod outdated; 2 no pod            | block             | LOCKED_OUT
      # and only if its data comes back
      2 pod outdated; 2 claim doomed   | block | LOCKED_OUT
      2 pod outdated; 2 cordoned       | block | LOCKED_OUT
      2 pod outdated; data in the pods | block | LOCKED_OUT
      """)
  @DisplayName("is alive if it refuses the operator:")
  void refuses(String given, String act, Reason reason, String message) {
    Look look = Look.of(LOCKED_OUT + given);

    assertStep(look.decide(look.record()), act, reason, message);
  }

  @Table(
      """
      2 silent; 2 pod runs; 2 pod outdated                                      | RestartPod demo-2 | ROLLING_OUT
      2 silent; 2 pod runs                                                      | wait              | MEMBER_UNHEALTHY
      2 silent; 2 pod runs; 2 pod outdated; 1 knows no leader                   | wait              | MEMBER_UNHEALTHY
      2 silent; 2 pod outdated | RestartPod demo-2 | ROLLING_OUT
      1 a learner; on record; 2 silent; 2 pod runs; 2 pod outdated; 1 at 3/50/1 | wait | LEARNER_CATCHING_UP
      2 unreachable; 2 pod outdated                                             | wait              | MEMBER_UNHEALTHY
      1 voter; member list fails; 0 silent; 0 pod outdated                      | block             | MEMBER_UNREACHABLE
      member list fails; nothing on record; 0 1 2 restarted; 0 1 2 pod outdated | RestartPod demo-2 | ROLLING_OUT
      """)
  @DisplayName("gets a new template if the cluster can do without it:")
  void silent(Look look, String act, Reason reason) {
    assertStep(look.decide(look.record()), act, reason, null);
  }

  @Table(
      """
      1 refuses | block | LOCKED_OUT | ...refuses the operator at demo-1: user name is empty...
      0 silent; 0 pod runs; 1 refuses; member list fails | block | LOCKED_OUT | ...refuses the operator at demo-1: ...
      # a learner may not have the users yet
      1 a learner; on record; 1 refuses | wait | MEMBER_UNHEALTHY
      1 a learner; on record; 1 2 refuses; member list fails | block | LOCKED_OUT | ...refuses the operator at demo-2: ...
      """)
  @DisplayName("is named if it is a voter that refuses the operator:")
  void named(Look look, String act, Reason reason, String message) {
    assertStep(look.decide(look.record()), act, reason, message);
  }

  @Test
  @DisplayName("does not hold a new template back, if it is Ready and refuses the operator")
  void template() {
    Look look = Look.of(LOCKED_OUT + "sealed");

    assertThat(TemplateChange.waits(look.seen(), look.assess())).isFalse();
  }

  @Table(
      """
      0 1 2 pod runs; 0 1 2 pod outdated | RestartPod demo-2
      1 pod runs; 0 1 2 pod outdated     | RestartPod demo-1
      2 pod runs; 0 1 pod outdated       | wait
      """)
  @DisplayName(
      "is not the same as one that answers and is not Ready, which restarts first if it is outdated:")
  void notReady(Look look, String act) {
    assertStep(look.decide(look.record()), act, Reason.ROLLING_OUT, null);
  }
}
