package dev.requorum.core.internal.incident;

import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.UnusableBackup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An incident being changed; {@link #build} checks it as a whole. */
public final class IncidentDraft {

  private final Incident from;
  private Progress progress;
  private LossEvidence evidence;
  private Optional<RecoveryPlan> plan;
  private Optional<Commitment> commitment;
  private Optional<DataLoss> dataLoss;
  private Optional<Instant> acknowledgedAt;
  private List<UnusableBackup> unusableBackups;

  private IncidentDraft(Incident from) {
    this.from = from;
    progress = from.progress();
    evidence = from.evidence();
    plan = from.plan();
    commitment = from.commitment();
    dataLoss = from.dataLoss();
    acknowledgedAt = from.acknowledgedAt();
    unusableBackups = from.unusableBackups();
  }

  public static IncidentDraft of(Incident incident) {
    return new IncidentDraft(incident);
  }

  public IncidentDraft saying(Reason reason, String message) {
    progress = new Progress(progress.phase(), progress.step(), progress.since(), reason, message);
    return this;
  }

  /** Enters a phase. To enter a rebuild commits to the plan, and begins with the fence. */
  public IncidentDraft entering(Phase next, Instant at) {
    if (next == Phase.REBUILDING) {
      commitment = Optional.of(Commitment.begunAt(at));
      return entering(Step.FENCE, at);
    }
    return in(next, Optional.empty(), at);
  }

  /** Enters a step. The current step keeps its start time. */
  public IncidentDraft entering(Step next, Instant at) {
    return progress.step().equals(Optional.of(next))
        ? this
        : in(Phase.REBUILDING, Optional.of(next), at);
  }

  /** Restarts the timer of the current step. */
  public IncidentDraft restartingStep(Instant at) {
    return in(progress.phase(), progress.step(), at);
  }

  private IncidentDraft in(Phase phase, Optional<Step> step, Instant at) {
    progress = new Progress(phase, step, at, progress.reason(), progress.message());
    return this;
  }

  public IncidentDraft withEvidence(LossEvidence next) {
    evidence = next;
    return this;
  }

  public IncidentDraft planning(Optional<RecoveryPlan> next) {
    plan = next;
    return this;
  }

  /**
   * The survivor may have newer data than the new directory. Before the point of no return, that
   * becomes unusable. After it, nothing is certain of it, also if it was reported lost since.
   */
  public IncidentDraft outdatingDirectory() {
    Commitment now = commitment.orElseThrow();
    boolean mayHaveServed = now.noReturnAt().isPresent() || dataLoss.isPresent();
    return now.restore()
        .map(last -> mayHaveServed ? last.keeping(Optional.empty()) : last.asUnusable())
        .map(this::restoring)
        .orElse(this);
  }

  public IncidentDraft withUnusableDirectory() {
    return commitment
        .flatMap(Commitment::restore)
        .map(last -> restoring(last.asUnusable()))
        .orElse(this);
  }

  public IncidentDraft restoring(RestoreTry next) {
    Commitment now = commitment.orElseThrow();
    return with(Optional.of(next), now.noReturnAt(), now.abandonedAt());
  }

  public IncidentDraft withUnusable(List<UnusableBackup> next) {
    unusableBackups = next;
    return this;
  }

  /** Records that a backup is unusable, unless that is known. */
  public IncidentDraft givingUp(UnusableBackup one) {
    return from.isUnusable(one.backup())
        ? this
        : withUnusable(Stream.concat(unusableBackups.stream(), Stream.of(one)).toList());
  }

  /** Records the point of no return, unless it is already set. */
  public IncidentDraft passingNoReturn(Instant at) {
    Commitment now = commitment.orElseThrow();
    return with(now.restore(), now.noReturnAt().or(() -> Optional.of(at)), now.abandonedAt());
  }

  /** Clears a point of no return that no action followed. */
  public IncidentDraft beforeNoReturn() {
    Commitment now = commitment.orElseThrow();
    return with(now.restore(), Optional.empty(), now.abandonedAt());
  }

  /** Abandons the survivor, which was not started or has since lost its data. */
  public IncidentDraft abandoned(Instant at) {
    Commitment now = commitment.orElseThrow();
    return with(now.restore(), Optional.empty(), Optional.of(at));
  }

  /** Takes back that the new directory was abandoned, and the report of that. */
  public IncidentDraft resumed(Instant at) {
    dataLoss = Optional.empty();
    acknowledgedAt = Optional.empty();
    return with(commitment.orElseThrow().restore(), Optional.of(at), Optional.empty());
  }

  private IncidentDraft with(
      Optional<RestoreTry> restore, Optional<Instant> noReturnAt, Optional<Instant> abandonedAt) {
    commitment =
        commitment.map(
            now -> new Commitment(now.startedAt(), restore, noReturnAt, abandonedAt, now.copy()));
    return this;
  }

  /** Sets the data loss, unless it is already set. */
  public IncidentDraft withDataLoss(DataLoss loss) {
    dataLoss = dataLoss.or(() -> Optional.of(loss));
    return this;
  }

  public IncidentDraft acknowledged(Instant at) {
    acknowledgedAt = Optional.of(at);
    return this;
  }

  public Incident build() {
    return new Incident(
        from.id(),
        from.detectedAt(),
        progress,
        evidence,
        plan,
        commitment,
        dataLoss,
        acknowledgedAt,
        unusableBackups);
  }
}
