package dev.requorum.core.internal.recovery;

import static dev.requorum.core.internal.rebuild.Rebuilds.armed;
import static dev.requorum.core.internal.rebuild.Rebuilds.at;
import static dev.requorum.core.internal.rebuild.Rebuilds.serves;
import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.lost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.rebuild.Rebuilds;
import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S26")
@DisplayName("What a recovery does not do, because it could make things worse")
class SafetyHoldsTest {

  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # once it is stopped, it could not start again
          fenced; 2 cordoned                     | FENCE        | SURVIVOR_CORDONED
          disarmed; 2 pod forced; 2 claim doomed | DISARM       | SURVIVOR_VOLUME_DOOMED
          # it would begin an empty cluster
          disarmed; 2 pod forced; 2 new volume   | DISARM       | NO_SURVIVOR
          disarmed; 2 new volume                 | VERIFY_AGAIN | NO_SURVIVOR
          """)
  void holds(String given, Step step, Reason reason) {
    Strategy force = Strategy.FORCE_NEW_CLUSTER;
    Decision decision = Rebuilds.look(given, force).decide(at(step, force));

    assertThat(decision.action()).isEqualTo(Action.none());
    assertThat(decision.reason()).isEqualTo(reason);
    assertThat(decision.blocked()).isTrue();
  }

  @Test
  @DisplayName("it does not take a survivor for healthy that has less than it was chosen for")
  void lessThanBefore() {
    Look look = serves(Strategy.FORCE_NEW_CLUSTER).answer(2, Answers.freshness(8, 3, 1));
    Decision decision = look.decide(at(Step.VERIFY, Strategy.FORCE_NEW_CLUSTER));
    assertThat(decision.next().incident().flatMap(in -> in.dataLoss())).isEmpty();
    assertThat(decision.message()).contains("revision 1");
  }

  @Test
  @DisplayName("it does not forget a rebuild that a quorum came back to before it is disarmed")
  void disarmsFirst() {
    Decision decision = armed(healthy(3)).decide(at(Step.FENCE, Strategy.RESTORE));
    assertThat(decision.action()).isInstanceOf(Action.Disarm.class);
    assertThat(decision.next().ongoing()).isPresent();
  }

  @Test
  @Tag("S02")
  @DisplayName("S02: it does not count on where a pod that it cannot see became Ready in between")
  void readyRestartsTheWindow() {
    Look look = healthy(3).leaderless().gone(0).pod(1, true, true).silent(1);
    Decision decision = look.decide(Recorded.detecting(look, Duration.ofSeconds(59), 50));
    assertThat(decision.next().incident().orElseThrow().evidence().observedLost()).isZero();
  }

  @Test
  @Tag("S01")
  @DisplayName("S01: it does not look again later than at the window's end")
  void looksAtTheEndOfTheWindow() {
    Look look = lost();
    Decision decision = look.decide(Recorded.detecting(look, Duration.ofMillis(58_700), 50));
    assertThat(decision.reason()).isEqualTo(Reason.WAITING_GRACE_PERIOD);
    assertThat(decision.recheckAfter()).isEqualTo(Duration.ofMillis(300));
  }

  @Test
  @DisplayName(
      "it does not call a mere election blocked, nor a majority out of sight anything else")
  void blockedWithoutAnIncident() {
    Look election = healthy(3).leaderless();
    Look cutOff = healthy(3).leaderless().unreachable(0).unreachable(1);
    Look majorityLeft = healthy(3).leaderless().unreachable(0);
    assertThat(election.decide(Recorded.noIncident(election)).blocked()).isFalse();
    assertThat(majorityLeft.decide(Recorded.noIncident(majorityLeft)))
        .returns(false, Decision::blocked)
        .returns(Reason.QUORUM_UNDETERMINED, Decision::reason);
    assertThat(cutOff.decide(Recorded.noIncident(cutOff)))
        .returns(true, Decision::blocked)
        .returns(Reason.MEMBER_UNREACHABLE, Decision::reason);
  }

  @Test
  @Tag("S09")
  @DisplayName("S09: it does not pass over in silence that a loss healed")
  void toldThatItHealed() {
    Look look = healthy(3);
    assertThat(look.decide(Recorded.detecting(look, Duration.ofSeconds(3), 50)).announcements())
        .extracting(Announcement::reason)
        .contains(Reason.HEALED);
  }
}
