package dev.requorum.resources.status;

import static dev.requorum.resources.status.Finding.Type.AVAILABLE;
import static dev.requorum.resources.status.Finding.Type.DATA_LOSS_POSSIBLE;
import static dev.requorum.resources.status.Finding.Type.DEGRADED;
import static dev.requorum.resources.status.Finding.Type.PROGRESSING;
import static dev.requorum.resources.status.Turns.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Copy;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("O01")
@DisplayName("The conditions")
@Tag("unit")
class TurnConditionsTest {

  @ParameterizedTest
  @EnumSource
  @DisplayName("say each thing once, in at most 250 characters")
  void once(States state) {
    assertThat(TurnConditions.of(state.turn))
        .extracting(Finding::message)
        .doesNotHaveDuplicates()
        .allSatisfy(message -> assertThat(message).isNotBlank().hasSizeLessThan(250));
  }

  @Test
  @DisplayName("name all missing members, and say why once, as long as there is room")
  void manyMissing() {
    Turns turn = healthy().missing(1, Missing.DOWN, "OOMKilled");
    assertThat(said(DEGRADED, turn.missing(2, Missing.DOWN, "OOMKilled").report()))
        .isEqualTo("True MemberUnhealthy: demo-1 is down: OOMKilled; demo-2 is down");
    assertThat(said(DEGRADED, turn.missing(2, Missing.GONE, "x".repeat(160)).report()))
        .isEqualTo("True MemberUnhealthy: demo-1 is down: OOMKilled; demo-2 is gone");
  }

  @Test
  @DisplayName("say that an act was refused or failed, but not that a delayed eviction was refused")
  void trouble() {
    Turns turn = healthy().waiting(Reason.PROMOTING, "promoting");
    assertProgress(troubled(turn, false, "timeout"), "True PortFailed: promoting: timeout");
    assertProgress(troubled(turn, true, "not yet"), "True ActRefused: promoting: not yet");
    turn.evicting(Reason.ROLLING_OUT, "restarting");
    assertProgress(troubled(turn, true, "not yet"), "True RollingOut: restarting: not yet");
  }

  @Test
  @DisplayName("name upkeep and later failures only if nothing else progresses, a refusal always")
  void afterTheTurn() {
    assertIfIdle(it -> it.failing(new PortFailure("read", "429")), "True PortFailed: read: 429");
    assertIfIdle(it -> it.working(Reason.REMOVING_DIRECTORY, "x"), "True RemovingDirectory: x");
    assertIfIdle(it -> it.stuck(Reason.DIRECTORY_NOT_REMOVED, "x"), "False DirectoryNotRemoved: x");
    var refused = StatusReport.of(States.ROLLING_OUT.turn).refusing(Reason.ACT_REFUSED, "label");
    assertProgress(refused, "False ActRefused: label");
    assertThat(said(AVAILABLE, refused)).startsWith("True");
  }

  @Test
  @Tag("S21")
  @DisplayName("say DataLossPossible until a human has acknowledged the loss of every incident")
  void dataLoss() {
    RecoveryRecord done = SampleRecords.completed().withHistory(List.of());
    var open = Copy.with(done.incident().orElseThrow(), "acknowledgedAt", Optional.empty());
    String asks = "operator.etcd.io/acknowledge-data-loss=" + open.id();
    assertThat(loss(Copy.with(done, "incident", Optional.of(open)))).contains(asks);
    assertThat(loss(SampleRecords.detecting().withHistory(List.of(open)))).contains(asks);
    assertThat(loss(done))
        .isEqualTo("False DataLossAcknowledged: Every data loss was acknowledged.");
  }

  @Test
  @DisplayName(
      "come with no warning of a pod that the seal keeps out, since its member has lost its volume")
  void keptOut() {
    Turns lost = Turns.lost(SampleRecords.detecting()).podTrouble(1, "CrashLoopBackOff");
    Turns crashing = Turns.lost(SampleRecords.detecting()).podTrouble(1, "ImagePullBackOff");

    assertThat(lost.report().warnOfPods().warnings()).isEmpty();
    assertThat(crashing.report().warnOfPods().warnings()).hasSize(1);
  }

  private static StatusReport troubled(Turns turn, boolean refused, String why) {
    var trouble = Optional.of(new Turn.Trouble(refused, why));
    return StatusReport.of(Copy.with(turn.turn(), "trouble", trouble));
  }

  private static String loss(RecoveryRecord record) {
    return said(DATA_LOSS_POSSIBLE, healthy().record(record).report());
  }

  private static void assertIfIdle(UnaryOperator<StatusReport> news, String expected) {
    assertProgress(news.apply(healthy().report()), expected);
    assertThat(news.apply(healthy().report()).isCalm()).isFalse();
    StatusReport growing = healthy().waiting(Reason.PROMOTING, "demo-2").report();
    assertProgress(news.apply(growing), "True Promoting: demo-2");
  }

  private static void assertProgress(StatusReport report, String expected) {
    assertThat(said(PROGRESSING, report)).isEqualTo(expected);
  }

  private static String said(Finding.Type type, StatusReport report) {
    Finding found = report.finding(type).orElseThrow();
    return "%s %s: %s".formatted(found.truth().word(), found.reason().word(), found.message());
  }
}
