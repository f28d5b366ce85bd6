package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.UnusableBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What follows a try that failed: another try, the backup before this one, or a human.
 *
 * <p>An earlier backup costs writes. So a backup is given up only if each of its places has a
 * damaged file, or answered that the file is missing.
 */
record FailedRestore(RebuildContext context, RestoreView pod, RestoreTry tried) {

  /** Enough for a volume to be attached, or for a node to be added. */
  private static final Duration START = Duration.ofMinutes(2);

  /**
   * If the backup has two places, a pod that cannot start counts as failed: it may lack a claim or
   * a Secret that the other place does not need.
   */
  static RestoreView.State stateOfTry(RebuildContext context, RestoreView pod) {
    Instant limit = context.now.seen().at().minus(START);
    boolean stuck = pod.stuckSince().filter(limit::isAfter).isPresent();
    return stuck && context.copy().isPresent() ? RestoreView.State.FAILED : pod.state();
  }

  Optional<Decision> next() {
    List<String> unusable = unusableFiles();
    boolean noneIsLeft = fileIsUnusable() && unusable.containsAll(context.backupFiles());
    if (noneIsLeft) {
      return giveUp(
          context.plan.backup().orElseThrow(),
          context.noting(draft -> draft.restoring(tried.asUnusable())));
    }
    RestoreTry spent = tried.asUnusable().withUnusableFiles(unusable);
    Optional<RestoreTry> withLess = withLess(spent);
    if (tried.number() < NewDirectory.TRIES
        || withLess.isPresent()
        || hasGrown()
        || otherPlaceIsNext(unusable)) {
      String failed = "Try %d to make a new directory failed and is repeated: ";
      String message = Words.around(failed.formatted(tried.number()), pod.detail(), "");
      return context
          .noting(draft -> draft.restoring(withLess.orElse(spent)))
          .act(new Action.DiscardRestore(pod.uid()), Reason.RESTORING, message);
    }
    String failed = "All %d tries to make a new directory failed: ".formatted(tried.number());
    return context
        .noting(draft -> draft.restoring(new SurvivorTopUp(context).excused(spent)))
        .block(Reason.RESTORE_FAILED, Words.around(failed, pod.detail(), toDo()));
  }

  /** The try without the part that may be why it failed; empty if there is none. */
  private Optional<RestoreTry> withLess(RestoreTry spent) {
    if (SurvivorTopUp.fails(pod, tried)) {
      return Optional.of(SurvivorTopUp.leavingOut(spent, pod.detail()));
    }
    return drainFails() ? Optional.of(spent.notDraining(pod.detail())) : Optional.empty();
  }

  /** A pod that was killed once gets another chance. If it is killed again, draining may be why. */
  private boolean drainFails() {
    return pod.drains()
        && (pod.cause() == Cause.DRAIN_FAILED
            || (pod.cause() == Cause.OTHER && tried.number() > 1));
  }

  private String toDo() {
    return pod.cause() == Cause.VOLUME_FULL
        ? ". Enlarge the claim, or make room on it and delete pod " + pod.pod()
        : ". Correct that, and delete pod " + pod.pod();
  }

  private boolean hasGrown() {
    return context.capacity().orElse(0) > tried.capacity().orElse(Long.MAX_VALUE);
  }

  private boolean fileIsUnusable() {
    return context.startsFromBackup()
        && (pod.cause() == Cause.BACKUP_DAMAGED || pod.cause() == Cause.BACKUP_MISSING);
  }

  /** For each place, only its last answer counts. */
  private List<String> unusableFiles() {
    return context.backupFiles().stream()
        .filter(
            file ->
                context.backupFile(tried).equals(Optional.of(file))
                    ? fileIsUnusable()
                    : tried.unusableFiles().contains(file))
        .toList();
  }

  /**
   * The tries stop at a place that may have the backup, the original one first, so that the message
   * says what to correct.
   */
  private boolean otherPlaceIsNext(List<String> unusable) {
    Optional<String> open =
        context.backupFiles().stream().filter(file -> !unusable.contains(file)).findFirst();
    return open.isPresent() && !open.equals(context.backupFile(tried));
  }

  /** The earlier backup gets a plan of its own, so all rules of age and approval apply to it. */
  private Optional<Decision> giveUp(Backup backup, RebuildContext failed) {
    RebuildContext noted =
        failed.noting(draft -> draft.givingUp(new UnusableBackup(backup, pod.detail())));
    String state =
        "The backup of %s is %s"
            .formatted(
                backup.takenAt(), pod.cause() == Cause.BACKUP_DAMAGED ? "damaged" : "missing");
    return LastBackup.isUsable(noted.now)
        ? new AbandonedSurvivor(noted)
            .abandon(
                Reason.BACKUP_UNUSABLE,
                Words.around(state + " (", backup.name(), "), so the one before it is used"))
        : noted.block(
            Reason.BACKUP_UNUSABLE,
            Words.around(
                state + " (",
                backup.name(),
                "), and no other one is left. Put it back, and delete pod " + pod.pod()));
  }
}
