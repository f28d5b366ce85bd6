package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Look.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Pods;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.record.LastKnown;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S18")
@DisplayName("S18: how far the wanted membership is, in words, and whom that is measured by")
class GrowthAccountTest {

  @Test
  @DisplayName("a learner that has not answered is waited for, with what its pod says")
  void starting() {
    Look look = healthy(3).but("2 alone; 1 a new learner; 1 admitted; pods 1 to 2");
    assertThat(next(look).message()).endsWith("demo-1 to start: its pod does not exist yet");
    look.pod(1, false, false);
    assertThat(next(look).message()).endsWith("demo-1 to start: its pod is starting");
    look.pod(1, Pods.detail("ContainerCreating"));
    assertThat(next(look).message()).endsWith("demo-1 to start: ContainerCreating");
  }

  @Test
  @DisplayName("a learner in whose pod somebody else answers cannot start, and it is said who does")
  void stranger() {
    Look look =
        healthy(3).but("2 alone; 1 a new learner; 1 admitted; pods 1 to 2").pod(1, true, true);
    NextStep step = next(look.answer(1, Answers.as(new MemberId(9))));
    assertThat(step.action()).isEqualTo(Action.none());
    assertThat(step.reason()).isEqualTo(Reason.MEMBER_UNHEALTHY);
    assertThat(step.message())
        .contains("data of member 9 of cluster " + Look.OURS)
        .doesNotContain("etcd-data");
    assertThat(next(look.volume(1, "new")).message())
        .contains("its claim etcd-data-demo-1 has data");
  }

  @Test
  @DisplayName("a learner that crashes again and again is a human's to look at, and is told apart")
  void crashing() {
    Look look =
        healthy(3).but("2 alone; 1 a new learner; 1 admitted; pods 1 to 2").pod(1, false, false);
    assertThat(next(look.pod(1, Pods.crashed(1))).message()).contains("to start: CrashLoopBackOff");
    assertThat(next(look.pod(1, Pods.crashed(2))).message())
        .contains("does not start: CrashLoopBackOff", "etcdctl member remove " + Look.newId(1));
    look.pod(1, Pods.terminating());
    assertThat(next(look).reason()).isEqualTo(Reason.STARTING_LEARNER);
  }

  @Test
  @DisplayName("why a learner's pod cannot be created is told")
  void refused() {
    Look look = healthy(3).but("2 alone; 1 a new learner; 1 admitted; pods 1 to 2; 1 no pod");
    assertThat(next(look).message()).endsWith("to start: its pod does not exist yet");
    assertThat(next(look.cause(1, "exceeded quota: team")).message())
        .endsWith("to start: exceeded quota: team");
  }

  @Test
  @DisplayName("how far a learner is, is measured by the leader, whatever others say")
  void measuredByTheLeader() {
    Look look = healthy(3).notAMember(1).member(1, true).runs(1);
    look.answer(1, Answers.freshness(3, 50, 37)).answer(2, Answers.freshness(3, 50, 60));
    assertThat(next(look).action()).isEqualTo(new Action.Promote(Look.id(1)));
  }

  @Test
  @Tag("S19")
  @DisplayName("S19: nothing is done on an empty member list, whoever took it for confirmed")
  void emptyList() {
    Look look = healthy(3).size(1);
    Assessment empty =
        new Assessment(
            Verdict.QUORATE, List.of(), Optional.of(List.of()), Optional.empty(), "empty");
    NextStep step =
        Growth.next(look.seen(), empty, Recorded.noIncident(look), Duration.ZERO).orElseThrow();
    assertThat(step.action()).isEqualTo(Action.none());
    assertThat(step.reason()).isEqualTo(Reason.MEMBER_LIST_UNUSABLE);
  }

  @Test
  @DisplayName(
      "at a first start nobody is replaced for having a volume that is younger than the set")
  void firstStart() {
    Look look =
        healthy(3)
            .down(1)
            .but("1 claim younger")
            .initialCluster(Optional.of(new InitialCluster(InitialCluster.State.NEW, Map.of())));
    NextStep step = look.growth(LastKnown.nothing());
    assertThat(step.reason()).isEqualTo(Reason.BOOTSTRAPPING);
  }

  @Test
  @DisplayName("voters that somebody stopped are not run while they would force a new cluster")
  void stoppedVoters() {
    Look look = healthy(3).window(0, 2);
    Look armed = healthy(3).window(0, 2).armed(Optional.empty(), true);
    assertThat(StoppedVoters.run(look.seen(), Stream.of("demo-2"))).isPresent();
    assertThat(StoppedVoters.run(armed.seen(), Stream.of("demo-2"))).isEmpty();
  }

  private static NextStep next(Look look) {
    return look.growth(look.lastKnown());
  }
}
