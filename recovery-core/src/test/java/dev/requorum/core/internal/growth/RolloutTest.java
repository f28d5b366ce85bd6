package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.name;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Pods with an outdated template are restarted one at a time")
class RolloutTest {

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 voters                                                          | nothing
          # the highest ordinal first, the leader last
          3 voters; 0 1 2 pod outdated                                      | evict demo-2
          3 voters; 2 leads; 1 2 pod outdated                               | evict demo-1
          3 voters; 1 to restart                                            | evict demo-1
          # the leader hands over, to the member that needs no restart and is most in sync
          3 voters; 2 leads; 2 pod outdated                                 | demo-2 to 100
          3 voters; 2 leads; 2 pod outdated; 0 at 3/49/40                   | demo-2 to 101
          3 voters; 2 leads; 0 2 pod outdated; 0 claim doomed; 1 at 3/49/40 | demo-2 to 101
          1 voter; 0 pod outdated                                           | evict demo-0
          # the budget of two allows no eviction
          2 voters; 1 pod outdated                                          | restart demo-1
          3 voters; 2 pod outdated; 0 at 3/1050/40                          | evict demo-2
          # data is only risked if two other members have it
          3 voters; 1 pod outdated; data in the pods                        | evict demo-1
          2 voters; 0 1 pod outdated; data in the pods                      | nothing
          3 voters; 1 pod outdated; 1 claim doomed                          | nothing
          3 voters; 1 2 unwanted                                            | replace demo-2 102
          3 voters; 0 1 unwanted                                            | replace demo-1 101
          3 voters; 1 pod outdated; 2 unwanted                              | replace demo-2 102
          2 voters; 1 unwanted                                              | nothing
          3 voters; 1 unwanted; 1 keeps data                                | nothing
          """)
  void next(Look look, String act) {
    assertThat(Rollout.next(look.seen(), look.assess()).map(RolloutTest::inWords).orElse("nothing"))
        .isEqualTo(act);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 pod ends        | demo-2 is being deleted
          2 pod runs        | demo-2 is not Ready
          1 down            | demo-1 is not Ready
          1 knows no leader | demo-1 does not follow the leader
          0 knows no leader | no leader is known
          2 cordoned        | its node node-2 is cordoned, and no other node can mount its volume
          0 at 3/1051/40    | demo-1 lags 1001 raft entries behind the leader
          """)
  void waits(String given, String why) {
    Look look = healthy(3).but(given + "; 0 1 2 pod outdated");
    assertThat(Rollout.next(look.seen(), look.assess()))
        .contains(NextStep.hold(Reason.ROLLING_OUT, "Waiting to restart the next pod: " + why));
  }

  private static String inWords(NextStep step) {
    if (step.action() instanceof Action.Remove remove) {
      return "replace " + remove.lost().orElseThrow().member() + " " + remove.member();
    }
    assertThat(step.reason()).isEqualTo(Reason.ROLLING_OUT);
    if (step.action() instanceof Action.MoveLeader move) {
      return move.leader().name() + " to " + move.successor();
    }
    return step.action() instanceof Action.EvictPod evict
        ? "evict " + evict.pod()
        : "restart " + ((Action.RestartPod) step.action()).pod();
  }
}
