package dev.requorum.core.internal.incident;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.internal.Origin;
import dev.requorum.core.internal.SameLoss;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.MissingVoter;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Adds incidents to a record and removes them. */
public final class Incidents {

  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  private Incidents() {}

  /**
   * Records a new loss and moves the previous incident to the history. If that incident's rebuild
   * was abandoned, its loss continues.
   *
   * @param attemptWindow how far back rebuilds count
   */
  public static RecoveryRecord detect(
      RecoveryRecord record, Assessment loss, Instant at, Duration attemptWindow) {
    Incident detected =
        new Incident(
            "%s-%d".formatted(ID.format(at), record.attempts()),
            record.incident().filter(Incident::abandoned).map(Incident::detectedAt).orElse(at),
            new Progress(
                Phase.DETECTING,
                Optional.empty(),
                at,
                Reason.WAITING_GRACE_PERIOD,
                "The quorum is lost: " + loss.why()),
            evidence(loss, Duration.ZERO, at, 0),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    List<Incident> history =
        atMost(RecoveryRecord.HISTORY_LIMIT, record.incidents().toList(), at, attemptWindow);
    return record.withHistory(history).withIncident(Optional.of(detected));
  }

  private static List<Incident> atMost(int limit, List<Incident> all, Instant at, Duration window) {
    List<Incident> kept = new ArrayList<>(all);
    while (kept.size() > limit) {
      kept.remove(dispensable(kept, at, window));
    }
    return kept;
  }

  /**
   * Picks the least important incident to evict, oldest first. At most {@link AttemptLimits#MOST}
   * rebuilds begin within the window, and the history holds at least that many, so an overfull
   * history has an incident that does not count. Incidents that protect a volume from deletion are
   * evicted last.
   */
  private static Incident dispensable(List<Incident> history, Instant at, Duration window) {
    Comparator<Incident> need =
        Comparator.comparing(Incidents::keepsVolumes)
            .thenComparing(old -> counts(old, at, window))
            .thenComparing(Incident::unacknowledged);
    return history.stream().min(need).orElseThrow();
  }

  /**
   * A rebuild whose backup or log was unusable changed nothing, and is not tried again by itself.
   * Neither is one that a human requested.
   */
  private static boolean counts(Incident old, Instant at, Duration window) {
    return !old.hasUnusablePlan()
        && !wentBackToLog(old)
        && Origin.isLoss(old)
        && old.startedAt()
            .filter(start -> Duration.between(start, at).compareTo(window) < 0)
            .isPresent();
  }

  /**
   * Returns the start times of rebuilds within the window, earliest first. Future times count too.
   */
  public static List<Instant> begunWithin(Duration window, RecoveryRecord record, Instant at) {
    return record
        .incidents()
        .filter(incident -> counts(incident, at, window))
        .flatMap(incident -> incident.startedAt().stream())
        .sorted()
        .toList();
  }

  /** Whether a plan without the log was given up, so that the log is tried again. */
  public static boolean wentBackToLog(Incident old) {
    return old.abandoned() && old.reason() == Reason.RESTORE_FAILED;
  }

  private static boolean keepsVolumes(Incident old) {
    return old.unacknowledged()
        && old.plan().filter(plan -> !plan.passedOver().isEmpty()).isPresent();
  }

  /**
   * Drops the current incident. The previous one becomes current again, unless it was abandoned.
   */
  public static RecoveryRecord forget(RecoveryRecord record) {
    List<Incident> history = new ArrayList<>(record.history());
    if (history.isEmpty() || history.get(history.size() - 1).abandoned()) {
      return record.withIncident(Optional.empty());
    }
    Incident before = history.remove(history.size() - 1);
    return record.withHistory(history).withIncident(Optional.of(before));
  }

  /** The earlier rebuilds of the current loss that lost their new directory, the oldest first. */
  public static Stream<Incident> withLostDirectory(RecoveryRecord record) {
    return SameLoss.earlierIncidents(record).filter(Incident::hasLostDirectory);
  }

  /**
   * Whether its rebuild ordered a new directory for this member, and is not known to have failed at
   * that.
   */
  public static boolean mayHaveMadeDirectory(Incident incident, String member) {
    return incident.restore().isPresent()
        && incident.reason() != Reason.BACKUP_UNUSABLE
        && !wentBackToLog(incident)
        && incident.survivor().filter(one -> one.name().equals(member)).isPresent();
  }

  /** Drops the current incident for one of the history. */
  public static RecoveryRecord reopen(RecoveryRecord record, Incident old) {
    List<Incident> others = record.history().stream().filter(one -> !one.equals(old)).toList();
    return record.withHistory(others).withIncident(Optional.of(old));
  }

  /** Moves the current incident to the history, where it stays at least until the next one. */
  public static RecoveryRecord close(RecoveryRecord record, Instant at, Duration attemptWindow) {
    List<Incident> history =
        atMost(RecoveryRecord.HISTORY_LIMIT - 1, record.history(), at, attemptWindow);
    history.add(record.incident().orElseThrow());
    return record.withHistory(history).withIncident(Optional.empty());
  }

  /** Acknowledges every incident with this id. */
  public static RecoveryRecord acknowledge(RecoveryRecord record, Optional<String> id, Instant at) {
    if (id.isEmpty()) {
      return record;
    }
    UnaryOperator<Incident> acknowledge =
        incident ->
            incident.id().equals(id.get()) && incident.unacknowledged()
                ? IncidentDraft.of(incident).acknowledged(at).build()
                : incident;
    return record
        .withIncident(record.incident().map(acknowledge))
        .withHistory(record.history().stream().map(acknowledge).toList());
  }

  public static Optional<Incident> rebuilding(RecoveryRecord record) {
    return record.incident().filter(incident -> incident.phase() == Phase.REBUILDING);
  }

  /**
   * Returns the evidence for a loss after this observation.
   *
   * @param highestBefore the highest raft index seen during this loss before
   */
  public static LossEvidence evidence(
      Assessment loss, Duration observedLost, Instant at, long highestBefore) {
    List<MissingVoter> missing = loss.missing().stream().map(Incidents::missing).toList();
    return new LossEvidence(observedLost, at, Math.max(highestBefore, highestIndex(loss)), missing)
        .withLeaderKnown(isLeaderKnown(loss));
  }

  /**
   * Adds this observation to the evidence so far. A voter stays missing while the member list in
   * use lacks it, because only an answer may count as its return.
   */
  public static LossEvidence evidenceAfter(
      LossEvidence before, Assessment loss, Duration observedLost, Instant at) {
    LossEvidence now = evidence(loss, observedLost, at, before.raftIndex());
    Stream<MissingVoter> unlisted =
        before.missing().stream().filter(voter -> loss.voter(voter.id()).isEmpty());
    return new LossEvidence(
            observedLost,
            at,
            now.raftIndex(),
            Stream.concat(now.missing().stream(), unlisted)
                .sorted(Comparator.comparing(MissingVoter::id))
                .toList())
        .withLeaderKnown(loss.up().isEmpty() ? before.leaderKnown() : now.leaderKnown());
  }

  private static MissingVoter missing(Voter voter) {
    WhyMissing why = voter.whyMissing().orElseThrow();
    return new MissingVoter(voter.id(), voter.name(), why.kind(), why.detail());
  }

  /** Whether a voter that answers names a leader, as it does for a moment after the last one. */
  public static boolean isLeaderKnown(Assessment assessment) {
    return assessment.up().stream()
        .anyMatch(voter -> voter.status().orElseThrow().leader().isPresent());
  }

  /** The highest committed raft index of the voters that answer; 0 if none does. */
  public static long highestIndex(Assessment assessment) {
    return assessment.up().stream()
        .mapToLong(voter -> voter.status().orElseThrow().raftIndex())
        .max()
        .orElse(0);
  }
}
