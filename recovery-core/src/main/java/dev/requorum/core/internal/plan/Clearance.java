package dev.requorum.core.internal.plan;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.LossAccount;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.Vocabulary;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Whether a plan may be carried out now: the owner wants recoveries, the cluster was not rebuilt
 * too often, and a human approved the plan if required.
 *
 * <p>Only the beginning of a rebuild needs this. It then continues even if the mode changes,
 * because a half-finished rebuild is unsafe.
 */
final class Clearance {

  private Clearance() {}

  /** What is missing; empty if the plan may be carried out. */
  static Optional<NextStep> missing(
      RecoveryPlan plan, Observation seen, RecoveryRecord record, RecoveryPolicy policy) {
    RecoveryWish wish = seen.goal().recovery();
    Vocabulary words = seen.goal().vocabulary();
    if (wish.mode() == RecoveryWish.Mode.NEVER) {
      return Optional.of(
          NextStep.block(
              Reason.RECOVERY_OFF,
              "Nothing is done, since %smode is Never. Bring members back, or set another mode"
                  .formatted(words.settings())));
    }
    Optional<NextStep> tooOften = tooOften(record, policy.attempts(), seen.at(), words);
    if (tooOften.isPresent() || wish.approvedPlan().equals(Optional.of(plan.hash()))) {
      return tooOften;
    }
    Instant loss = record.incident().orElseThrow().detectedAt();
    return takenAfter(loss, plan, words)
        .or(() -> volumeInDoubt(plan, seen, record))
        .or(
            () ->
                wish.mode() == RecoveryWish.Mode.AUTOMATIC && !isTooOld(plan, loss, wish)
                    ? Optional.empty()
                    : Optional.of(awaited(plan, record, wish.approvedPlan().isPresent(), words)));
  }

  /** A backup from after the loss shows that a member was alive then. */
  private static Optional<NextStep> takenAfter(Instant loss, RecoveryPlan plan, Vocabulary words) {
    return plan.backup()
        .filter(backup -> backup.takenAt().isAfter(loss))
        .map(
            backup ->
                "A backup was taken at %s, after the loss began, so a member may be alive, and a rebuild could split the cluster. If none is, %s%s"
                    .formatted(
                        backup.takenAt().truncatedTo(ChronoUnit.SECONDS),
                        words.approval(),
                        plan.hash()))
        .map(message -> NextStep.block(Reason.MEMBER_UNREACHABLE, message));
  }

  private static Optional<NextStep> volumeInDoubt(
      RecoveryPlan plan, Observation seen, RecoveryRecord record) {
    if (plan.backup().isEmpty()) {
      return Optional.empty();
    }
    return LastBackup.doubtfulVolume(seen, record)
        .map(
            volume ->
                "PersistentVolume %s may have later writes than the last backup. To restore the backup anyway, %s%s"
                    .formatted(volume, seen.goal().vocabulary().approval(), plan.hash()))
        .map(message -> NextStep.block(Reason.AWAITING_APPROVAL, message));
  }

  /** If the backup is old, a human may know a better one. */
  private static boolean isTooOld(RecoveryPlan plan, Instant loss, RecoveryWish wish) {
    return plan.backup()
        .filter(backup -> backup.takenAt().plus(wish.maxBackupAge()).isBefore(loss))
        .isPresent();
  }

  private static NextStep awaited(
      RecoveryPlan plan, RecoveryRecord record, boolean voided, Vocabulary words) {
    long lost = LossAccount.lostAtLeast(record, plan, plan.survivor().revision());
    String losing =
        plan.survivor().answered() && lost > 0
            ? ", losing at least %d revisions".formatted(lost)
            : "";
    String state =
        voided ? "The approved plan is void. The new one" : "The plan waits for approval";
    return NextStep.block(
        Reason.AWAITING_APPROVAL,
        "%s: %s%s. To approve it, %s%s"
            .formatted(state, Words.choice(plan), losing, words.approval(), plan.hash()));
  }

  /** Enforces the attempt limit and the cool-down. */
  private static Optional<NextStep> tooOften(
      RecoveryRecord record, AttemptLimits limits, Instant at, Vocabulary words) {
    List<Instant> counted = Incidents.begunWithin(limits.window(), record, at);
    int tooMany = counted.size() - limits.maxAttempts();
    if (tooMany >= 0) {
      Instant next = counted.get(tooMany).plus(limits.window());
      return Optional.of(
          NextStep.block(
              Reason.ATTEMPTS_EXHAUSTED,
              "%d rebuilds began since %s, and %smaxAttempts allows the next one at %s. Find out why the quorum is lost again and again"
                  .formatted(counted.size(), counted.get(0), words.settings(), next)));
    }
    return Incidents.begunWithin(limits.coolDown(), record, at).stream()
        .max(Instant::compareTo)
        .map(
            last ->
                "The next rebuild may begin at %s (%scoolDown)"
                    .formatted(last.plus(limits.coolDown()), words.settings()))
        .map(message -> NextStep.hold(Reason.COOLING_DOWN, message));
  }
}
