package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.plan.LastBackup;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.UnusableBackup;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses between the file of the planned backup and its copy.
 *
 * <p>An earlier backup costs writes. So a backup is given up only if each of its places has a
 * damaged file, or answered that the file is missing.
 */
record BackupFiles(RebuildContext context) {

  /** The name of the backup's copy, if there may be one. */
  Optional<String> copy() {
    return LastBackup.copy(context.now);
  }

  private List<String> names() {
    return Stream.concat(context.plan.backup().map(Backup::name).stream(), copy().stream())
        .toList();
  }

  /** If there may be a copy, every second try reads that. */
  Optional<String> readBy(RestoreTry tried) {
    return copy()
        .filter(any -> tried.number() % 2 == 0)
        .or(() -> context.plan.backup().map(Backup::name));
  }

  Optional<Decision> failed(RestoreView pod, RestoreTry tried) {
    List<String> unusable = unusableFiles(pod, tried);
    boolean noneIsLeft = fileIsUnusable(pod) && unusable.containsAll(names());
    if (noneIsLeft) {
      return giveUp(pod, context.noting(draft -> draft.restoring(tried.asUnusable())));
    }
    FailedRestore failure = new FailedRestore(context, pod, tried.withUnusableFiles(unusable));
    return failure
        .repeat(otherPlaceIsNext(tried, unusable))
        .or(() -> new BackupAlone(context).afterFailure(pod, failure.tried()))
        .or(failure::block);
  }

  private static boolean fileIsUnusable(RestoreView pod) {
    return pod.cause() == Cause.BACKUP_DAMAGED || pod.cause() == Cause.BACKUP_MISSING;
  }

  /** For each place, only its last answer counts. */
  private List<String> unusableFiles(RestoreView pod, RestoreTry tried) {
    return names().stream()
        .filter(
            file ->
                readBy(tried).equals(Optional.of(file))
                    ? fileIsUnusable(pod)
                    : tried.unusableFiles().contains(file))
        .toList();
  }

  /**
   * The tries stop at a place that may have the backup, the original one first, so that the message
   * says what to correct.
   */
  private boolean otherPlaceIsNext(RestoreTry tried, List<String> unusable) {
    Optional<String> open = names().stream().filter(file -> !unusable.contains(file)).findFirst();
    return open.isPresent() && !open.equals(readBy(tried));
  }

  /** The earlier backup gets a plan of its own, so all rules of age and approval apply to it. */
  private Optional<Decision> giveUp(RestoreView pod, RebuildContext failed) {
    Backup backup = context.plan.backup().orElseThrow();
    RebuildContext noted =
        failed.noting(draft -> draft.givingUp(new UnusableBackup(backup, pod.detail())));
    String state =
        "The backup of %s is %s"
            .formatted(
                backup.withoutLog().takenAt(),
                pod.cause() == Cause.BACKUP_DAMAGED ? "damaged" : "missing");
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
