package dev.requorum.core.internal.incident;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.MissingVoter;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S07")
@Tag("S21")
@DisplayName("S07, S21: incidents in a record")
class IncidentsTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Look LOST = Look.of("lost");
  private static final RecoveryRecord COMPLETED = Recorded.in(LOST, Phase.COMPLETED, 2);
  private static final Optional<String> ITS_ID = Optional.of(Recorded.INCIDENT);

  @Test
  @DisplayName("a new incident says who is missing, and moves the one before to the history")
  void detect() {
    RecoveryRecord after = detected(COMPLETED);

    Incident incident = after.incident().orElseThrow();
    assertThat(incident.id()).isEqualTo("20260131-120000-1");
    assertThat(incident.detectedAt()).isEqualTo(Look.AT);
    assertThat(incident.evidence().missing())
        .map(MissingVoter::name)
        .containsExactly("demo-0", "demo-1");
    assertThat(after.history()).hasSize(1);
    assertThat(Incidents.forget(after)).isEqualTo(COMPLETED);
  }

  @Test
  @DisplayName("a loss that goes on after an abandoned rebuild began when it was first detected")
  void goesOn() {
    RecoveryRecord after = detected(Recorded.rebuilding(LOST, Step.ABANDON, 2));

    assertThat(after.incident().map(Incident::detectedAt)).contains(Look.AT.minusSeconds(60));
  }

  @Test
  @Tag("S22")
  @DisplayName("S22: the history is bounded, and drops what is needed least")
  void bounded() {
    Instant longAgo = Look.AT.minus(HOUR);
    Incident acknowledged =
        with(Recorded.begun("old", longAgo), "acknowledgedAt", Optional.of(Look.AT));
    Incident unacknowledged = Recorded.begun("unacknowledged", longAgo);
    Incident counts =
        with(
            Recorded.begun("counts", longAgo.plusMillis(1)),
            "acknowledgedAt",
            Optional.of(Look.AT));
    Incident keepsVolumes =
        with(Recorded.passingOver("claim-1"), "commitment", acknowledged.commitment());

    assertOutlasts(unacknowledged, acknowledged);
    assertOutlasts(unacknowledged, Recorded.overdue(LOST).incident().orElseThrow());
    assertOutlasts(counts, unacknowledged);
    assertOutlasts(keepsVolumes, Recorded.begun("counts", Look.AT));
  }

  /**
   * Of a history that is too long, the oldest copy of the other goes, though the first is older.
   */
  private static void assertOutlasts(Incident first, Incident other) {
    List<Incident> all = new ArrayList<>(List.of(first));
    IntStream.range(0, RecoveryRecord.HISTORY_LIMIT)
        .forEach(i -> all.add(with(other, "id", "copy-" + i)));
    Optional<Incident> last = Optional.of(all.get(RecoveryRecord.HISTORY_LIMIT));

    RecoveryRecord after =
        detected(COMPLETED.withHistory(all.subList(0, all.size() - 1)).withIncident(last));

    all.remove(1);
    assertThat(after.history()).isEqualTo(all);
  }

  @Table(
      """
      RESTORE | RESTORE_FAILED | true
      ABANDON | SURVIVOR_LOST  | true
      ABANDON | RESTORE_FAILED | false
      """)
  @Tag("S22")
  @DisplayName("S22: a rebuild counts as an attempt, unless it was abandoned to try the log again")
  void counts(Step step, Reason reason, boolean counts) {
    RecoveryRecord begun = Recorded.rebuilding(LOST, step, 2);
    Progress progress = with(begun.incident().orElseThrow().progress(), "reason", reason);

    assertThat(Incidents.begunWithin(HOUR, Recorded.but(begun, "progress", progress), Look.AT))
        .hasSize(counts ? 1 : 0);
  }

  @Test
  @DisplayName("a reopened incident replaces the current one, and the others stay in the history")
  void reopen() {
    Incident older = Recorded.begun("older", Look.AT.minus(HOUR));
    Incident abandoned = Recorded.rebuilding(LOST, Step.ABANDON, 2).incident().orElseThrow();
    RecoveryRecord before = detected(COMPLETED).withHistory(List.of(older, abandoned));

    RecoveryRecord after = Incidents.reopen(before, abandoned);

    assertThat(after.incident()).contains(abandoned);
    assertThat(after.history()).containsExactly(older);
  }

  @Test
  @DisplayName("a voter stays missing until it answers, even if the member list in use lacks it")
  void missingUntilItAnswers() {
    Assessment threeDown = Look.of("5 voters; no leader; 0 1 4 down").assess();
    Assessment shorterList = Look.of("5 voters; no leader; 0 4 down; 4 not a member").assess();
    LossEvidence before = Incidents.evidence(threeDown, Duration.ZERO, Look.AT, 0);

    LossEvidence after = Incidents.evidenceAfter(before, shorterList, Duration.ZERO, Look.AT);

    assertThat(after.missing()).map(MissingVoter::name).containsExactly("demo-0", "demo-4");
  }

  @Test
  @DisplayName("an acknowledgement counts for its incident only, and its time is written once")
  void acknowledge() {
    RecoveryRecord once = Incidents.acknowledge(COMPLETED, ITS_ID, Look.AT);
    RecoveryRecord inHistory = Incidents.acknowledge(detected(COMPLETED), ITS_ID, Look.AT);

    assertThat(once.incident().flatMap(Incident::acknowledgedAt)).contains(Look.AT);
    assertThat(inHistory.history().get(0).acknowledgedAt()).contains(Look.AT);
    assertThat(Incidents.acknowledge(once, ITS_ID, Look.AT.plusSeconds(9))).isEqualTo(once);
    assertThat(Incidents.acknowledge(COMPLETED, Optional.of("i-2"), Look.AT)).isEqualTo(COMPLETED);
    assertThat(Incidents.acknowledge(COMPLETED, Optional.empty(), Look.AT)).isSameAs(COMPLETED);
  }

  @Test
  @Tag("S20")
  @DisplayName("S20: a data loss that is there is not written over")
  void dataLossOnce() {
    Incident incident = COMPLETED.incident().orElseThrow();
    DataLoss other = new DataLoss(Look.id(1), 1, 1, Look.AT, "another");

    assertThat(IncidentDraft.of(incident).withDataLoss(other).build()).isEqualTo(incident);
  }

  @Test
  @DisplayName("a directory can become unusable after the point of no return, if one was made")
  void unusableDirectory() {
    RecoveryPlan plan = Recorded.plan(Strategy.RESTORE, 2);
    Incident made = Recorded.rebuilding(LOST, Step.VERIFY, plan, 1).incident().orElseThrow();
    Incident none = Recorded.rebuilding(LOST, Step.FENCE, plan, 0).incident().orElseThrow();

    assertThat(IncidentDraft.of(made).withUnusableDirectory().build().restore())
        .map(RestoreTry::unusable)
        .contains(true);
    assertThat(IncidentDraft.of(none).withUnusableDirectory().build()).isEqualTo(none);
  }

  @Test
  @Tag("S20")
  @DisplayName("S20: a resumed rebuild withdraws its report, and is past the point of no return")
  void resumed() {
    Incident acknowledged =
        Incidents.acknowledge(COMPLETED, ITS_ID, Look.AT).incident().orElseThrow();
    Incident abandoned = IncidentDraft.of(acknowledged).abandoned(Look.AT).build();

    assertThat(IncidentDraft.of(abandoned).resumed(Look.AT).build())
        .returns(false, Incident::abandoned)
        .returns(Optional.of(Look.AT), Incident::noReturnAt)
        .returns(Optional.empty(), Incident::dataLoss)
        .returns(Optional.empty(), Incident::acknowledgedAt);
  }

  private static RecoveryRecord detected(RecoveryRecord before) {
    return Incidents.detect(before, LOST.assess(), Look.AT, HOUR);
  }
}
