package dev.requorum.core.internal.account;

import static dev.requorum.core.model.Look.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S09")
@DisplayName("S09: what is told of an incident, whoever comes to tell it")
class AnnouncementsTest {

  private static final Duration AGE = Duration.ofMinutes(10);
  private static final Look LOOK = healthy(3);

  @Test
  @DisplayName("each phase adds its announcements to the earlier ones")
  void phases() {
    assertThat(reasons(Recorded.noIncident(LOOK))).isEmpty();
    assertThat(reasons(Recorded.detecting(LOOK, Duration.ZERO, 50))).isEqualTo("QuorumLost");
    assertThat(reasons(Recorded.rebuilding(LOOK, Step.FENCE, 2)))
        .isEqualTo("QuorumLost RecoveryStarted");
    String accounted = "QuorumLost RecoveryStarted PossibleDataLoss";
    assertThat(reasons(Recorded.rebuilding(LOOK, Step.DISARM, 2))).isEqualTo(accounted);
    assertThat(reasons(Recorded.in(LOOK, Phase.SCALING_OUT, 2)))
        .isEqualTo(accounted + " RecoveryScalingOut");
    assertThat(reasons(Recorded.in(LOOK, Phase.COMPLETED, 2)))
        .isEqualTo(accounted + " RecoveryScalingOut RecoveryCompleted");
  }

  private static String reasons(RecoveryRecord record) {
    return Announcements.of(record, Look.AT, AGE).stream()
        .map(one -> one.reason().word())
        .collect(Collectors.joining(" "));
  }

  @Test
  @DisplayName("what came to be longer ago than the limit is told no more")
  void old() {
    RecoveryRecord record = Recorded.in(LOOK, Phase.COMPLETED, 2);
    assertThat(Announcements.of(record, Look.AT.plus(AGE).minusSeconds(6), AGE)).hasSize(4);
    assertThat(Announcements.of(record, Look.AT.plus(AGE).minusSeconds(2), AGE)).hasSize(1);
    assertThat(Announcements.of(record, Look.AT.plus(AGE), AGE)).isEmpty();
  }

  @Test
  @Tag("S21")
  @DisplayName("S21: an acknowledgement is told")
  void acknowledged() {
    RecoveryRecord record =
        Incidents.acknowledge(
            Recorded.in(LOOK, Phase.COMPLETED, 2), Optional.of(Recorded.INCIDENT), Look.AT);
    assertThat(Announcements.of(record, Look.AT, AGE))
        .extracting(Announcement::reason)
        .contains(Reason.DATA_LOSS_ACKNOWLEDGED);
    RecoveryRecord later =
        record.withHistory(List.of(record.incident().orElseThrow())).withIncident(Optional.empty());
    assertThat(Announcements.of(later, Look.AT, AGE))
        .extracting(Announcement::key)
        .containsExactly("i-1-acknowledged");
  }

  @Test
  @DisplayName(
      "the start warns of data loss and counts the attempt; the loss and its account are warnings")
  void wording() {
    List<Announcement> all =
        Announcements.of(Recorded.in(LOOK, Phase.SCALING_OUT, 2), Look.AT, AGE);
    assertThat(all.get(1).message()).contains("Attempt 1", "demo-2", "DATA LOSS IS POSSIBLE");
    assertThat(all).extracting(Announcement::warning).containsExactly(true, true, true, false);
    assertThat(all).extracting(Announcement::key).allMatch(key -> key.startsWith("i-1-"));
  }

  @Test
  @DisplayName("each reason for which a recovery is held is told once")
  void blocked() {
    RecoveryRecord record = Recorded.detecting(LOOK, Duration.ZERO, 50);
    Announcement told =
        Announcements.blocked(
            record.incident().orElseThrow(),
            NextStep.block(Reason.MEMBER_UNREACHABLE, "why"),
            Look.AT);
    assertThat(told.key()).isEqualTo("i-1-blocked-member-unreachable");
    assertThat(told.reason()).isEqualTo(Reason.RECOVERY_BLOCKED);
    assertThat(told.warning()).isTrue();
  }

  @Test
  @DisplayName("a plan that waits for approval is told once, and so is the next plan")
  void nextPlan() {
    Incident incident = Recorded.in(LOOK, Phase.SCALING_OUT, 2).incident().orElseThrow();
    RecoveryPlan plan = incident.plan().orElseThrow();
    RecoveryPlan next = Copy.with(plan, "hash", "fedcba9876543210");

    assertThat(toApprove(incident, plan)).isEqualTo(toApprove(incident, plan));
    assertThat(toApprove(incident, next)).isNotEqualTo(toApprove(incident, plan));
  }

  private static String toApprove(Incident incident, RecoveryPlan plan) {
    return Announcements.blocked(
            Copy.with(incident, "plan", Optional.of(plan)),
            NextStep.block(Reason.AWAITING_APPROVAL, "Approve " + plan.hash()),
            Look.AT)
        .key();
  }
}
