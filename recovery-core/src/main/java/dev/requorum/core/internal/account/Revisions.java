package dev.requorum.core.internal.account;

import dev.requorum.core.internal.Origin;
import dev.requorum.core.internal.PlannedData;
import dev.requorum.core.internal.SameLoss;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.TopUp;
import dev.requorum.ports.record.UnusableBackup;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Counts revisions across rebuilds: how many are certainly lost, and by how much a restore must
 * raise them.
 */
public final class Revisions {
  private Revisions() {}

  /**
   * Counts the revisions that are certainly lost: those of the plan, and those seen on a member, in
   * an unusable backup or in the continuous log, after {@code retained}.
   */
  public static long lostAtLeast(RecoveryRecord record, RecoveryPlan plan, long retained) {
    LongStream waitedFor = plan.passedOver().stream().mapToLong(PassedOver::revision);
    long latest =
        LongStream.concat(reached(record), waitedFor)
            .reduce(new PlannedData(plan).revision(), Math::max);
    return switch (Origin.of(plan)) {
      case OWN_DISK -> Math.max(0, latest - retained);
      case LAST_BACKUP, REQUEST -> writtenSince(retained, latest, record);
    };
  }

  /** Counts the revisions that are certainly lost if the cluster goes back to this backup. */
  public static long lostAtLeast(RecoveryRecord record, Backup backup) {
    return writtenSince(backup.revision(), highest(record), record);
  }

  private static long writtenSince(long kept, long latest, RecoveryRecord record) {
    return hasAllRebuildsSince(kept, record)
        ? Math.max(
            0, latest - kept - raisedSince(kept, record) - raisedUnseen(kept, latest, record))
        : 0;
  }

  /**
   * A full history may have dropped a rebuild, whose revision bump would then count as lost writes.
   * That does not matter if the data directory was made before the backup.
   */
  private static boolean hasAllRebuildsSince(long kept, RecoveryRecord record) {
    Optional<String> directory = record.lastKnown().dataDirectory();
    return record.history().size() < RecoveryRecord.HISTORY_LIMIT
        || directory.isEmpty()
        || record.history().stream()
            .filter(incident -> incident.newDirectory().equals(directory))
            .flatMap(incident -> incident.dataLoss().stream())
            .anyMatch(loss -> !raisesAbove(kept, loss));
  }

  /** The highest revision that was seen anywhere; 0 if none was. */
  public static long highest(RecoveryRecord record) {
    return reached(record).max().orElse(0);
  }

  static LongStream reached(RecoveryRecord record) {
    LongStream logged =
        record.ongoing().flatMap(Incident::restore).flatMap(RestoreTry::topUp).stream()
            .mapToLong(TopUp::storedRevision);
    return LongStream.concat(
        LongStream.concat(seen(record.lastKnown()), logged),
        unusable(record).mapToLong(Backup::revision));
  }

  private static LongStream seen(LastKnown known) {
    return known.members().stream().mapToLong(KnownMember::revision);
  }

  /** The report of a lost directory names no bump, but a backup of that directory has it. */
  private static long raisedUnseen(long kept, long latest, RecoveryRecord record) {
    return record
        .incidents()
        .filter(Incident::hasLostDirectory)
        .flatMap(incident -> incident.plan().stream())
        .filter(
            plan ->
                latest >= plan.revisionBump()
                    && kept < raised(new PlannedData(plan).revision(), plan))
        .mapToLong(RecoveryPlan::revisionBump)
        .sum();
  }

  /** Sums the revision bumps since the backup, which the members' revisions include. */
  private static long raisedSince(long kept, RecoveryRecord record) {
    return record.incidents().mapToLong(incident -> raisedAbove(kept, incident)).sum();
  }

  /**
   * A requested restore may have gone back to before the backup. Only a part of its bump lies above
   * it then.
   */
  private static long raisedAbove(long kept, Incident rebuild) {
    return rebuild
        .dataLoss()
        .filter(loss -> raisesAbove(kept, loss))
        .map(
            loss ->
                loss.revisionBump()
                    - (Origin.isLoss(rebuild) ? 0 : Math.max(0, kept - loss.retainedRevision())))
        .orElse(0L);
  }

  /** Whether the rebuild's data has a higher revision than the backup, before or after its bump. */
  public static boolean isAhead(Incident rebuild, Backup backup) {
    long kept = backup.revision();
    return rebuild.plan().filter(plan -> new PlannedData(plan).revision() > kept).isPresent()
        || rebuild.dataLoss().filter(loss -> raisesAbove(kept, loss)).isPresent();
  }

  /** Revisions tell whether a rebuild came after a backup. The clocks of their times may differ. */
  private static boolean raisesAbove(long kept, DataLoss rebuild) {
    return rebuild.retainedRevision() + rebuild.revisionBump() > kept;
  }

  /**
   * Returns a revision bump for a member's data that passes every revision a client has seen.
   * Earlier rebuilds of this loss may have served.
   *
   * @param once the normal bump of a restore
   */
  public static long revisionBump(long revision, RecoveryRecord record, long once) {
    return Math.max(forEachRebuild(record, once), pastLostDirectories(revision, record, once));
  }

  private static long forEachRebuild(RecoveryRecord record, long once) {
    return once * (1 + SameLoss.earlierIncidents(record).count());
  }

  /**
   * No member was seen with the revisions of such a directory, and its replay may have passed
   * another bump. The cluster may have gone on with former data since.
   */
  public static long pastLostDirectories(long revision, RecoveryRecord record, long once) {
    return record
        .incidents()
        .filter(Incident::hasLostDirectory)
        .mapToLong(old -> firstRevision(old) + once - revision)
        .max()
        .orElse(0);
  }

  private static long firstRevision(Incident rebuild) {
    RecoveryPlan plan = rebuild.plan().orElseThrow();
    long replayed =
        rebuild.restore().flatMap(RestoreTry::replayed).map(Replayed::revision).orElse(0L);
    return raised(Math.max(replayed, new PlannedData(plan).revision()), plan);
  }

  /** The revision with which a restore of this one begins. An empty database counts as 0. */
  public static long raised(long revision, RecoveryPlan plan) {
    return plan.revisionBump() + (revision > 1 ? revision : 0);
  }

  /**
   * The same for a backup, which the members were ahead of. If its log leads through a rebuild, a
   * gap may stop the replay before the bump of that one.
   */
  public static long revisionBump(Backup backup, RecoveryRecord record, long once) {
    Backup file = backup.withoutLog();
    boolean throughRebuild = raisedSince(file.revision(), record) > 0;
    long uncertain = throughRebuild ? backup.revision() - file.revision() : 0;
    return Math.max(
        forEachRebuild(record, once) + lead(record, backup) + uncertain,
        pastLostDirectories(file.revision(), record, once));
  }

  /** How far the highest revision that was seen is above that of the backup. */
  public static long lead(RecoveryRecord record, Backup backup) {
    return Math.max(0, highest(record) - backup.revision());
  }

  static Stream<Backup> unusable(RecoveryRecord record) {
    return record.ongoing().stream()
        .flatMap(incident -> incident.unusableBackups().stream())
        .map(UnusableBackup::backup);
  }
}
