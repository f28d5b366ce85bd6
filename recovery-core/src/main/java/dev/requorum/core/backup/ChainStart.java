package dev.requorum.core.backup;

import dev.requorum.core.internal.Origin;
import dev.requorum.core.internal.PlannedData;
import dev.requorum.ports.backup.BackupPlace;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.TopUp;
import dev.requorum.ports.task.TimelineStart;
import java.util.Optional;

/**
 * Begins the chain of a cluster that was just rebuilt. It is linked if the bucket has exactly the
 * data that the rebuild made.
 *
 * @param former the chain on record, which is of another timeline
 * @param place where the new chain is stored
 */
record ChainStart(Chain former, BackupRecord backups, RecoveryRecord recovery, BackupPlace place) {
  /** Empty if the record does not have the rebuild. */
  Optional<Chain> in(String timeline) {
    return PastRebuild.in(recovery).stream()
        .filter(one -> one.incident().newDirectory().equals(recovery.lastKnown().dataDirectory()))
        .findFirst()
        .map(rebuild -> chain(timeline, rebuild));
  }

  private Chain chain(String timeline, PastRebuild rebuild) {
    Optional<Backup> link =
        switch (Origin.of(rebuild.plan())) {
          case OWN_DISK -> sameAsSurvivor(rebuild);
          case LAST_BACKUP -> rebuild.restored().filter(this::isInPlace);
          case REQUEST ->
              rebuild
                  .restored()
                  .filter(this::isInPlace)
                  .filter(any -> former.location().equals(place.location()));
        };
    Optional<Backup> before =
        link.or(rebuild::restored)
            .or(
                () ->
                    RestorableBackups.withChain(backups, Optional.of(former), recovery).stream()
                        .findFirst());
    long after = link.isPresent() ? rebuild.raisedTo() : seenRevision();
    return new Chain(timeline, place.location(), rebuild.at(), after, after, rebuild.at(), false)
        .withStart(Optional.of(new LogRecord.Start(rebuild.at(), before, link.isPresent())));
  }

  /** A later rebuild looks for the log only where the record has the backup. */
  private boolean isInPlace(Backup backup) {
    return backups
        .source(backup.name())
        .place()
        .map(BackupPlace::location)
        .orElse(former.location())
        .equals(place.location());
  }

  private Optional<Backup> sameAsSurvivor(PastRebuild rebuild) {
    if (!logHasAllOf(rebuild)) {
      return Optional.empty();
    }
    return backups.backups().stream()
        .filter(one -> ContinuousLog.continues(former, one))
        .map(StoredBackup::backup)
        .filter(one -> one.revision() <= rebuild.revision())
        .findFirst()
        .or(() -> continued(former).filter(any -> former.after() <= rebuild.revision()))
        .map(one -> new Backup(one.name(), former.completeAt(), rebuild.revision()));
  }

  /**
   * A drained WAL may have added revisions. ForceNewCluster raises none, so its pod could not see
   * where the cluster began.
   */
  private boolean logHasAllOf(PastRebuild rebuild) {
    RestoreTry tried = rebuild.tried();
    boolean compared = tried.replayed().isPresent();
    boolean exact =
        compared
            || seenRevision() == rebuild.raisedTo()
            || (!tried.drains() && new PlannedData(rebuild.plan()).isExact());
    return exact
        && rebuild.plan().strategy() == Strategy.RESTORE
        && tried.topUp().map(TopUp::timeline).equals(Optional.of(former.timeline()))
        && former.location().equals(place.location())
        && (rebuild.revision() <= former.revision() || (compared && !former.ended()));
  }

  private long seenRevision() {
    return recovery.lastKnown().members().stream().mapToLong(KnownMember::revision).max().orElse(1);
  }

  /** The data that a chain continues, once its pod has stored that link. */
  static Optional<Backup> continued(Chain chain) {
    return chain
        .start()
        .filter(start -> start.linked() && isStored(start, chain))
        .flatMap(LogRecord.Start::former);
  }

  /**
   * Retention may soon delete the linked backup. So the moments that are promised begin with the
   * first one of the chain.
   */
  static Chain withBackup(Chain chain, Backup backup) {
    return chain.start().filter(start -> start.at().equals(chain.since())).isEmpty()
        ? chain
        : chain.withSince(backup.takenAt());
  }

  /** Whether it began with a rebuild whose data only a backup can bring into the bucket. */
  static boolean isUnlinked(Chain chain) {
    return chain.start().filter(start -> !start.linked()).isPresent();
  }

  /** What the next pod has to store first. */
  static Optional<TimelineStart> toStore(Chain chain) {
    return chain
        .start()
        .filter(start -> !isStored(start, chain))
        .map(
            start ->
                new TimelineStart(
                    chain.timeline(),
                    start.at(),
                    start
                        .former()
                        .filter(any -> start.linked())
                        .map(
                            data ->
                                new TimelineStart.Link(
                                    data.name(), data.revision(), chain.after()))));
  }

  /** A pod reports no progress before it has stored the start. */
  private static boolean isStored(LogRecord.Start start, Chain chain) {
    return chain.revision() > chain.after() || chain.completeAt().isAfter(start.at());
  }
}
