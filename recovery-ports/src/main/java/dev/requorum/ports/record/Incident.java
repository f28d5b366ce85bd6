package dev.requorum.ports.record;

import dev.requorum.ports.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One loss of quorum and what was done about it, or one restore that a human asked for.
 *
 * @param id derived from the time of detection; it names the incident in annotations and Events
 * @param plan the proposed rebuild, once the grace period is over and nothing prevents a plan;
 *     fixed once the rebuild begins, unless it gives way to one with an {@link #omittedLog}
 * @param commitment present once the rebuild begins
 * @param dataLoss captured once, and never changed. That of an {@link #abandoned} incident is
 *     withdrawn if the lost volume comes back
 * @param acknowledgedAt when a human acknowledged the data loss
 * @param unusableBackups the backups that rebuilds after this loss could not restore, the newest
 *     first
 */
public record Incident(
    String id,
    Instant detectedAt,
    Progress progress,
    LossEvidence evidence,
    Optional<RecoveryPlan> plan,
    Optional<Commitment> commitment,
    Optional<DataLoss> dataLoss,
    Optional<Instant> acknowledgedAt,
    List<UnusableBackup> unusableBackups) {

  /** Creates an incident without unusable backups. */
  public Incident(
      String id,
      Instant detectedAt,
      Progress progress,
      LossEvidence evidence,
      Optional<RecoveryPlan> plan,
      Optional<Commitment> commitment,
      Optional<DataLoss> dataLoss,
      Optional<Instant> acknowledgedAt) {
    this(id, detectedAt, progress, evidence, plan, commitment, dataLoss, acknowledgedAt, List.of());
  }

  public Incident {
    unusableBackups = List.copyOf(unusableBackups);
    require(
        commitment.isPresent() == (progress.phase() != Phase.DETECTING),
        "startedAt is set from the commit on, not before");
    require(plan.isPresent() || commitment.isEmpty(), "there is a plan from the commit on");
    require(
        acknowledgedAt.isEmpty() || dataLoss.isPresent(), "only a data loss can be acknowledged");
  }

  private static void require(boolean holds, String rule) {
    if (!holds) {
      throw new IllegalArgumentException(rule);
    }
  }

  public Phase phase() {
    return progress.phase();
  }

  public Optional<Step> step() {
    return progress.step();
  }

  public Reason reason() {
    return progress.reason();
  }

  public String message() {
    return progress.message();
  }

  public Optional<Instant> startedAt() {
    return commitment.map(Commitment::startedAt);
  }

  /** See {@link Commitment#restore}. */
  public Optional<RestoreTry> restore() {
    return commitment.flatMap(Commitment::restore);
  }

  /** See {@link Commitment#noReturnAt}. */
  public Optional<Instant> noReturnAt() {
    return commitment.flatMap(Commitment::noReturnAt);
  }

  public Optional<Instant> completedAt() {
    return ongoing() ? Optional.empty() : Optional.of(progress.since());
  }

  /**
   * Returns the name of the last try's directory on the survivor's volume; empty before the first.
   */
  public Optional<String> newDirectory() {
    return restore().map(last -> newDirectory(last.number()));
  }

  /** Returns this try's directory name, unique across all incidents. */
  public String newDirectory(int tryNumber) {
    return id + "-" + tryNumber;
  }

  /** The voter that the cluster is rebuilt from; empty before the rebuild begins. */
  public Optional<Survivor> survivor() {
    return commitment.isPresent() ? plan.map(RecoveryPlan::survivor) : Optional.empty();
  }

  /**
   * Whether the survivor was started with {@code --force-new-cluster} in its original directory.
   * Only releases that write format 1 of the record begin such a rebuild.
   */
  public boolean forcedInPlace() {
    return noReturnAt().isPresent()
        && restore().isEmpty()
        && plan.filter(one -> one.strategy() == Strategy.FORCE_NEW_CLUSTER).isPresent();
  }

  /** Whether a rebuild after this loss found the backup damaged or missing. */
  public boolean isUnusable(Backup backup) {
    return unusableBackups.stream().anyMatch(one -> one.backup().name().equals(backup.name()));
  }

  /**
   * Whether the backup of its own plan is unusable, so that nothing can be rebuilt by that plan.
   */
  public boolean hasUnusablePlan() {
    return plan.flatMap(RecoveryPlan::backup).filter(this::isUnusable).isPresent();
  }

  /**
   * The log that the plan does without, because its backup could not be restored with it. Such a
   * plan needs an approval.
   */
  public Optional<TopUp> omittedLog() {
    return plan.filter(RecoveryPlan::followsLossOfAllData)
        .flatMap(any -> restore())
        .flatMap(RestoreTry::topUp);
  }

  /** True from the detection until the recovery is completed. */
  public boolean ongoing() {
    return phase() != Phase.COMPLETED;
  }

  /** True if data may have been lost and no human has acknowledged it. */
  public boolean unacknowledged() {
    return dataLoss.isPresent() && acknowledgedAt.isEmpty();
  }

  /** The request for which the cluster is rebuilt; empty if it has lost its quorum. */
  public Optional<RestoreRequest> request() {
    return plan.flatMap(RecoveryPlan::request);
  }

  /**
   * Whether it is a requested restore that was given up while the members had their former data.
   */
  public boolean calledOff() {
    return reason() == Reason.RESTORE_CALLED_OFF;
  }

  /** Whether the survivor was seen to serve in its new directory. */
  public boolean served() {
    return dataLoss.isPresent() && !abandoned();
  }

  /** Whether its rebuild was abandoned after the point of no return. */
  public boolean hasLostDirectory() {
    return abandoned() && dataLoss.isPresent();
  }

  /** Whether the survivor was abandoned. The message says why. */
  public boolean abandoned() {
    return commitment.flatMap(Commitment::abandonedAt).isPresent();
  }
}
