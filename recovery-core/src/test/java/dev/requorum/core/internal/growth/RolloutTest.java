package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;

@DisplayName("Pods and their template")
class RolloutTest {

  @Table(
      """
      3 voters
      # the highest ordinal first, the leader last
      0 1 2 pod outdated                                      | EvictPod demo-2
      2 leads; 1 2 pod outdated                               | EvictPod demo-1
      1 to restart                                            | EvictPod demo-1
      # the leader hands over, to the member that needs no restart and is most in sync
      2 leads; 2 pod outdated                                 | MoveLeader demo-2 to 100
      2 leads; 2 pod outdated; 0 at 3/49/40                   | MoveLeader demo-2 to 101
      2 leads; 0 2 pod outdated; 0 claim doomed; 1 at 3/49/40 | MoveLeader demo-2 to 101
      1 voter; 0 pod outdated                                 | EvictPod demo-0
      # the budget of two allows no eviction
      2 voters; 1 pod outdated                                | RestartPod demo-1
      2 pod outdated; 0 at 3/1050/40                          | EvictPod demo-2
      # data is only risked if two other members have it
      1 pod outdated; data in the pods                        | EvictPod demo-1
      2 voters; 0 1 pod outdated; data in the pods
      2 voters; 1 pod outdated; 1 data elsewhere
      1 pod outdated; 1 claim doomed
      1 2 unwanted                                            | Remove 102 and demo-2 claim-2
      0 1 unwanted                                            | Remove 101 and demo-1 claim-1
      1 pod outdated; 2 unwanted                              | Remove 102 and demo-2 claim-2
      2 voters; 1 unwanted
      1 unwanted; 1 keeps data
      """)
  @DisplayName("outdated pods are restarted one at a time")
  void next(Look look, String act) {
    Optional<NextStep> next = Rollout.next(look.seen(), look.assess());

    assertThat(next.isEmpty()).isEqualTo(act == null);
    next.ifPresent(
        step ->
            assertStep(
                step,
                act,
                act.startsWith("Remove") ? Reason.MEMBER_REPLACED : Reason.ROLLING_OUT,
                null));
  }

  @Table(
      """
      2 pod ends        | demo-2 is being deleted
      1 down            | demo-1 is not Ready
      1 knows no leader | demo-1 does not follow the leader
      0 knows no leader | no leader is known
      2 cordoned        | its node node-2 is cordoned, and no other node can mount its volume
      0 at 3/1051/40    | demo-1 lags 1001 raft entries behind the leader
      """)
  @DisplayName("the next restart waits")
  void waits(Look look, String why) {
    look.but("0 1 2 pod outdated");

    assertThat(Rollout.next(look.seen(), look.assess()))
        .contains(NextStep.hold(Reason.ROLLING_OUT, "Waiting to restart the next pod: " + why));
  }

  @Table(
      """
      3 voters; 1 leads; 0 down; 0 pod ends               | true
      1 voter; 0 down; 0 pod ends                         | true
      1 voter; 0 down; 0 pod Ready; 0 pod ends            | true
      1 voter; 0 down; 0 pod 59 s old                     | true
      1 voter; 0 down; 0 pod runs; 0 pod 59 s old         | true
      3 voters; 1 leads; 0 no pod                         | true
      # it crashed, hangs, or does not start
      1 voter; 0 down                                     | false
      1 voter; 0 down; 0 pod 60 s old                     | false
      1 voter; 0 down; 0 pod runs                         | false
      1 voter; 0 down; 0 pod 59 s old; 0 ImagePullBackOff | false
      1 voter; 0 no pod; 0 because: exceeded quota        | false
      # more is wrong than its pod
      1 voter; 0 gone                                     | false
      1 voter; 0 down; 0 pod ends; 0 node silent          | false
      1 voter; 0 down; 0 pod 59 s old; NODES hidden       | false
      5 voters; 2 leads; 0 1 down; 0 pod ends             | false
      """)
  @DisplayName("a member whose pod is being replaced is waited for, and that is no trouble")
  void restarts(Look look, boolean restarts) {
    Decision decision = look.decide(look.record());

    if (restarts) {
      assertStep(decision, "wait", Reason.ROLLING_OUT, "Waiting for demo-0 to restart");
    } else {
      assertThat(decision.reason()).isNotEqualTo(Reason.ROLLING_OUT);
    }
  }

  @Table(
      """
      1 down                                           | false
      no leader; 1 2 down                              | true
      no leader; 1 2 silent                            | true
      no leader; 1 2 down; 1 Unschedulable             | true
      no leader; 1 2 gone; 1 pod waits; 1 crashed once | true
      # the change may be what a member needs to start
      no leader; 1 2 down; 1 ImagePullBackOff          | false
      no leader; 1 2 down; 0 pod outdated              | false
      1 voter; no leader; 0 down                       | false
      """)
  @DisplayName("a change of the template waits while the quorum is lost")
  void changeWaits(Look look, boolean waits) {
    assertThat(TemplateChange.waits(look.seen(), look.assess())).isEqualTo(waits);
  }

  @Table(
      """
      1 down; 1 pod outdated; 1 crashed once                 | true
      1 down; 1 pod outdated; 1 ImagePullBackOff             | true
      1 down; 1 pod outdated; 1 Unschedulable                | true
      1 down; 1 crashed once                                 | false
      1 pod outdated                                         | false
      # it starts again by itself
      1 down; 1 pod outdated; 1 OOMKilled                    | false
      1 down; 1 pod outdated; 1 crashed once; 1 pod ends     | false
      # it would lose its data, or may be alive
      1 down; 1 pod outdated; 1 crashed once; 1 claim doomed | false
      1 down; 1 pod outdated; 1 crashed once; 1 node silent  | false
      1 down; 1 pod outdated; 1 crashed once; NODES hidden   | false
      # nothing runs it any more, unless it answers
      1 silent; 1 no node                                    | true
      1 silent; 1 node off                                   | true
      1 down; 1 no node; 1 pod ends                          | true
      1 no node                                              | false
      1 restarted; 1 no node                                 | false
      # its data is in the pod itself
      1 claim: pod-1; on record; 1 silent; 1 no node         | false
      """)
  @DisplayName("a pod that can never start is created again")
  void createdAgain(Look look, boolean deleted) {
    assertThat(UnstartedPod.makeAnew(look.seen(), look.lastKnown()).map(NextStep::action))
        .isEqualTo(
            deleted ? Optional.of(new Action.RestartPod("demo-1", "pod-1")) : Optional.empty());
  }
}
