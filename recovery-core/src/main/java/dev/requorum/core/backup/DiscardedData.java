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
    return later.size() >= Retention.ALWAYS_KEPT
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
                    .map(one -> last.start(cluster, uid, Optional.of(untilDiscarded(one)))));
  }

  /** ForceNewCluster uses revisions again. Then only the time shows that a backup is earlier. */
  private Stream<Backup> before(PastRebuild last) {
    Backup file = last.plan().backup().orElseThrow().withoutLog();
    boolean forced =
        rebuilds.stream().anyMatch(one -> one.plan().strategy() == Strategy.FORCE_NEW_CLUSTER);
    return backups.backups().stream()
        .map(StoredBackup::backup)
        .filter(one -> one.revision() <= last.revision() && !one.name().equals(file.name()))
        .filter(one -> !isDiscarded(one.revision()))
        .filter(one -> !forced || !one.takenAt().isAfter(file.takenAt()));
  }

  private boolean isDiscarded(long revision) {
    return requests().anyMatch(one -> one.revision() < revision && revision < one.raisedTo());
  }

  private Backup untilDiscarded(Backup backup) {
    long kept =
        requests()
            .mapToLong(PastRebuild::revision)
            .filter(one -> one >= backup.revision())
            .min()
            .orElseThrow();
    return new Backup(backup.name(), backup.takenAt(), kept);
  }

  private Stream<PastRebuild> requests() {
    return rebuilds.stream().filter(one -> one.plan().request().isPresent());
  }
}
