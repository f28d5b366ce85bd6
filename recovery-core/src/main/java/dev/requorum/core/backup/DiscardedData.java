package dev.requorum.core.backup;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.task.TimelineStart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps what requested restores have discarded away from a later rebuild.
 *
 * @param rebuilds the newest first
 */
record DiscardedData(List<PastRebuild> rebuilds, BackupRecord backups) {
  /**
   * Leaves the data from after the last request, the data that it went back to, and earlier
   * backups.
   */
  List<Backup> removeFrom(List<Backup> all) {
    PastRebuild last = requests().findFirst().orElse(null);
    if (last == null) {
      return all;
    }
    List<Backup> later = all.stream().filter(one -> one.revision() >= last.raisedTo()).toList();
    long takenSince =
        backups.backups().stream()
            .filter(one -> one.backup().revision() >= last.raisedTo())
            .count();
    return takenSince >= Retention.ALWAYS_KEPT
        ? later
        : RestorableBackups.eachFileOnce(
            Stream.of(later.stream(), last.restored().stream(), before(last))
                .flatMap(some -> some));
  }

  /** For each of those earlier backups, a link that ends its log. */
  Stream<TimelineStart> limits(ClusterRef cluster, String uid) {
    return requests()
        .limit(1)
        .flatMap(
            last ->
                before(last)
                    .map(one -> last.start(cluster, uid, Optional.of(untilDiscarded(one, last)))));
  }

  private Stream<Backup> before(PastRebuild last) {
    return backups.backups().stream()
        .map(StoredBackup::backup)
        .filter(one -> !one.name().equals(file(last).name()))
        .filter(one -> one.revision() <= lastKept(one, last));
  }

  private Backup untilDiscarded(Backup backup, PastRebuild last) {
    return new Backup(backup.name(), backup.takenAt(), lastKept(backup, last));
  }

  /** The last revision of this backup, or of its log, that no later request has discarded. */
  private long lastKept(Backup backup, PastRebuild last) {
    return requests()
        .filter(one -> backup.revision() < one.raisedTo())
        .mapToLong(one -> Math.min(one.revision(), lastInCommon(file(one), backup)))
        .reduce(last.revision(), Math::min);
  }

  /**
   * ForceNewCluster uses revisions again. So above the revision that it kept, a later backup may
   * have other writes than the restored one. A backup is dated by its order, so its time does not
   * show that it is from before a rebuild.
   */
  private long lastInCommon(Backup restored, Backup backup) {
    if (!backup.takenAt().isAfter(restored.takenAt())) {
      return Long.MAX_VALUE;
    }
    return rebuilds.stream()
        .filter(one -> one.plan().strategy() == Strategy.FORCE_NEW_CLUSTER)
        .filter(one -> !one.at().isBefore(restored.takenAt()))
        .mapToLong(PastRebuild::revision)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private static Backup file(PastRebuild request) {
    return request.plan().backup().orElseThrow().withoutLog();
  }

  private Stream<PastRebuild> requests() {
    return rebuilds.stream().filter(one -> one.plan().request().isPresent());
  }
}
