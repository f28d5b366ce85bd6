package dev.requorum.core.backup;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.task.TimelineStart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides what a rebuild can start from if all disks are lost. */
public final class RestorableBackups {
  private RestorableBackups() {}

  /**
   * The newest first. Each backup that the log continues counts as one of the end of the log. None
   * has data that a requested restore has discarded, if its pod gets the {@link #starts}.
   */
  public static List<Backup> of(
      BackupRecord backups, Optional<LogRecord> log, RecoveryRecord recovery) {
    return withChain(backups, log.flatMap(LogRecord::chain), recovery);
  }

  /**
   * {@link Timelines#onRecord}, and links that stop the replay onto each earlier backup before what
   * was discarded.
   */
  public static List<TimelineStart> starts(
      ClusterRef cluster, String uid, BackupRecord backups, RecoveryRecord recovery) {
    return Stream.concat(
            Timelines.onRecord(cluster, uid, recovery).stream(),
            new DiscardedData(PastRebuild.in(recovery), backups).limits(cluster, uid))
        .toList();
  }

  static List<Backup> withChain(
      BackupRecord backups, Optional<Chain> chain, RecoveryRecord recovery) {
    List<Backup> all =
        chain
            .map(log -> withLog(backups, log))
            .orElseGet(() -> backups.backups().stream().map(StoredBackup::backup).toList());
    return new DiscardedData(PastRebuild.in(recovery), backups).removeFrom(all);
  }

  private static List<Backup> withLog(BackupRecord backups, Chain chain) {
    List<Backup> all = new ArrayList<>();
    backups.backups().forEach(one -> all.add(toEnd(one, chain)));
    fromBefore(chain)
        .ifPresent(
            former -> {
              long newer =
                  backups.backups().stream()
                      .takeWhile(
                          one ->
                              one.timeline().equals(Optional.of(chain.timeline()))
                                  || one.backup().revision() > former.revision())
                      .count();
              if (newer < Retention.ALWAYS_KEPT) {
                all.add((int) newer, former);
              }
            });
    return eachFileOnce(all.stream());
  }

  private static Backup toEnd(StoredBackup stored, Chain chain) {
    Backup file = stored.backup();
    return ContinuousLog.continues(chain, stored)
            && file.revision() <= chain.revision()
            && file.takenAt().isBefore(chain.completeAt())
        ? atEnd(file, chain)
        : file;
  }

  /** The backup from before the rebuild with which the chain began. */
  private static Optional<Backup> fromBefore(Chain chain) {
    return ChainStart.continued(chain)
        .map(data -> atEnd(data, chain))
        .or(() -> chain.start().flatMap(LogRecord.Start::former));
  }

  private static Backup atEnd(Backup backup, Chain chain) {
    return new Backup(backup.name(), chain.completeAt(), chain.revision());
  }

  static List<Backup> eachFileOnce(Stream<Backup> backups) {
    Map<String, Backup> byName = new LinkedHashMap<>();
    backups.forEach(one -> byName.putIfAbsent(one.name(), one));
    return List.copyOf(byName.values());
  }
}
