package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: demo-2 has lost its claim after it was started in its new directory")
class WaitForLostSurvivorTest {

  private static final String LOST =
      "3 voters; no leader; 0 1 2 gone; pods 2 to 2; members use: i-1-1; called off";

  /** The second column says for how many seconds that had been observed at the last look. */
  @Table(
      """
      2 no pod      | 0  | wait                | SURVIVOR_LOST       | Waiting for 1 of 55 s, since the rebuilt demo-2 may run on a node...
      2 no pod      | 54 | wait                | SURVIVOR_LOST
      2 no pod      | 55 | WriteInitialCluster | SURVIVOR_LOST
      9 node silent | 55 | block               | MEMBER_UNREACHABLE  | ...the rebuilt demo-2 may be alive: its node node-9 does not report...
      NODES hidden  | 55 | block               | EVIDENCE_INCOMPLETE
      """)
  @DisplayName("members are pointed to former data only when it cannot serve behind a cut")
  void pointedBack(String given, int seconds, String act, Reason reason, String message) {
    assertStep(Look.of(LOST).but(given).decide(lostFor(seconds, 1)), act, reason, message);
  }

  @Test
  @DisplayName("a clock that jumps does not end that wait")
  void clockJumps() {
    Decision decision = Look.of(LOST).decide(lostFor(0, 3600));

    assertThat(evidence(decision.next()).observedLost())
        .isEqualTo(RecoveryPolicy.defaults().longestCredit());
    assertThat(evidence(decision.next()).lastLook()).isEqualTo(Look.AT);
  }

  @Test
  @DisplayName("the grace period before the rebuild does not count")
  void beginsAtZero() {
    Look look = Look.of(LOST).but("backup 10 min old");
    RecoveryRecord started =
        Recorded.rebuilding(look, Step.VERIFY, Recorded.plan(Strategy.RESTORE, 2), 1);

    Decision decision = look.decide(observed(started, 60, 1));

    assertStep(decision, "wait", Reason.SURVIVOR_LOST, "Waiting for 0 of 55 s...");
  }

  @Test
  @DisplayName("one that crashed on a damaged directory is not waited for")
  void damaged() {
    RecoveryRecord record = Recorded.trying(lostFor(0, 1), RestoreTry::asUnusable);

    assertStep(Look.of(LOST).decide(record), "WriteInitialCluster", Reason.SURVIVOR_LOST, null);
  }

  private static RecoveryRecord lostFor(int seconds, int secondsSinceLastLook) {
    Look look = Look.of(LOST);
    RecoveryRecord abandoned =
        Recorded.rebuilding(look, Step.ABANDON, Recorded.plan(Strategy.RESTORE, 2), 1);
    RecoveryRecord lost = Recorded.withLostDirectory(look, abandoned);
    Progress progress = lost.incident().orElseThrow().progress();
    return observed(
        Recorded.but(lost, "progress", with(progress, "reason", Reason.SURVIVOR_LOST)),
        seconds,
        secondsSinceLastLook);
  }

  private static RecoveryRecord observed(RecoveryRecord record, int seconds, int sinceLastLook) {
    var evidence =
        new LossEvidence(
            Duration.ofSeconds(seconds), Look.AT.minusSeconds(sinceLastLook), 0, List.of());
    return Recorded.but(record, "evidence", evidence);
  }

  private static LossEvidence evidence(RecoveryRecord record) {
    return record.incident().orElseThrow().evidence();
  }
}
