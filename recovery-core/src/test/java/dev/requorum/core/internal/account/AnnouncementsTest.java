package dev.requorum.core.internal.account;

import static dev.requorum.core.model.Expected.assertSays;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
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

  @Test
  @DisplayName("volumes of different moments are not announced as a quorum that was lost")
  void differentMoments() {
    RecoveryRecord diverged = Recorded.overdue(Look.of("volumes of different moments"));

    assertThat(told(diverged).get(0).message()).startsWith("No member is started, since");
    assertThat(told(Recorded.overdue(LOOK)).get(0).message())
        .startsWith("The cluster lost its quorum");
  }

  @Test
  @DisplayName("an abandoned rebuild is announced from the history")
  void abandoned() {
    List<Incident> history = Recorded.rebuilding(LOOK, Step.ABANDON, 2).incidents().toList();

    assertThat(told(LOOK.record().withHistory(history)))
        .map(Announcement::key)
        .containsExactly("i-1-given-up");
  }

  @Test
  @DisplayName("a lost directory has its own key, so it hides no later report of that incident")
  void lostDirectory() {
    RecoveryRecord abandoned = Recorded.rebuilding(LOOK, Step.ABANDON, 2);

    assertThat(told(Recorded.withLostDirectory(LOOK, abandoned)))
        .map(Announcement::key)
        .contains("i-1-directory-lost")
        .doesNotContain("i-1-data-loss");
    assertThat(told(COMPLETED)).map(Announcement::key).contains("i-1-data-loss");
  }

  @Table(
      """
      1 gone                      | true | ...demo-1...
      1 set aside 5 s ago; 1 gone | true | as recorded
      # the record is of an earlier member
      1 took over 5 s ago; 1 gone | true | ...demo-1...
      # the removal failed, or the member leaves for good
      1 gone                      | false
      size 2                      | true
      """)
  @DisplayName("a member that was removed to be added again is announced, with the recorded cause")
  void replaced(Look look, boolean done, String message) {
    Decision removal = look.decide(look.record());

    List<Announcement> all = Announcements.ofTurn(look.seen(), removal, done);

    assertThat(removal.action()).isInstanceOf(Action.Remove.class);
    assertThat(all).hasSize(message == null ? 0 : 1);
    all.forEach(one -> assertSays(one.message(), message));
  }

  private static List<Announcement> told(RecoveryRecord record) {
    return Announcements.of(record, Look.AT, AGE);
  }

  private static String reasons(RecoveryRecord record) {
    return told(record).stream().map(one -> one.reason().word()).collect(joining(" "));
  }
}
