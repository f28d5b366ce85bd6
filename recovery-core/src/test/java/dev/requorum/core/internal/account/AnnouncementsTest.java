package dev.requorum.core.internal.account;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S09")
@DisplayName("S09: what is told of an incident, whoever comes to tell it")
class AnnouncementsTest {

  private static final Duration AGE = Duration.ofMinutes(10);
  private static final Look LOOK = Look.of("3 voters");
  private static final RecoveryRecord COMPLETED = Recorded.in(LOOK, Phase.COMPLETED, 2);

  @Test
  @DisplayName("each phase adds its announcements to the earlier ones")
  void phases() {
    String accounted = "QuorumLost RecoveryStarted PossibleDataLoss";

    assertThat(reasons(LOOK.record())).isEmpty();
    assertThat(reasons(Recorded.overdue(LOOK))).isEqualTo("QuorumLost");
    assertThat(reasons(Recorded.rebuilding(LOOK, Step.FENCE, 2)))
        .isEqualTo("QuorumLost RecoveryStarted");
    assertThat(reasons(Recorded.rebuilding(LOOK, Step.DISARM, 2))).isEqualTo(accounted);
    assertThat(reasons(Recorded.in(LOOK, Phase.SCALING_OUT, 2)))
        .isEqualTo(accounted + " RecoveryScalingOut");
    assertThat(reasons(COMPLETED)).isEqualTo(accounted + " RecoveryScalingOut RecoveryCompleted");
  }

  @ParameterizedTest(name = "after {0} s: {1}")
  @CsvSource({"594, 4", "598, 1", "600, 0"})
  @DisplayName("what came to be longer ago than the limit is told no more")
  void old(int seconds, int told) {
    assertThat(Announcements.of(COMPLETED, Look.AT.plusSeconds(seconds), AGE)).hasSize(told);
  }

  @Test
  @Tag("S21")
  @DisplayName("S21: an acknowledgement is told, also of an incident in the history")
  void acknowledged() {
    RecoveryRecord record = Recorded.but(COMPLETED, "acknowledgedAt", Optional.of(Look.AT));
    RecoveryRecord later = LOOK.record().withHistory(record.incidents().toList());

    assertThat(reasons(record)).endsWith("DataLossAcknowledged");
    assertThat(told(later)).map(Announcement::key).containsExactly("i-1-acknowledged");
  }

  @Test
  @DisplayName(
      "the start warns of data loss and counts the attempt; all before writes are warnings")
  void wording() {
    List<Announcement> all = told(Recorded.in(LOOK, Phase.SCALING_OUT, 2));

    assertThat(all.get(1).message())
        .contains("Attempt 1", "demo-2", "DATA LOSS IS POSSIBLE")
        .doesNotContain("are lost");
    assertThat(all).map(Announcement::warning).containsExactly(true, true, true, false);
    assertThat(all).map(Announcement::key).allMatch(key -> key.startsWith("i-1-"));
  }

  @Table(
      """
      MEMBER_UNREACHABLE | why            | i-1-blocked-member-unreachable
      AWAITING_APPROVAL  | Approve 0a1b2c | i-1-blocked-awaiting-approval-0a1b2c
      """)
  @DisplayName("each reason for which a recovery is held is told once, and each plan to approve")
  void blocked(Reason reason, String message, String key) {
    Incident incident = COMPLETED.incident().orElseThrow();

    assertThat(Announcements.blocked(incident, NextStep.block(reason, message), Look.AT))
        .isEqualTo(new Announcement(key, true, Reason.RECOVERY_BLOCKED, message, Look.AT));
  }

  private static List<Announcement> told(RecoveryRecord record) {
    return Announcements.of(record, Look.AT, AGE);
  }

  private static String reasons(RecoveryRecord record) {
    return told(record).stream().map(one -> one.reason().word()).collect(joining(" "));
  }
}
