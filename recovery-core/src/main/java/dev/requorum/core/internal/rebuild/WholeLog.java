package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks a new directory against the disks as they are while no member can run, and says what it is
 * certain to have. Earlier readings only chose the survivor: a quorum may have come and gone since.
 */
record WholeLog(RebuildContext context, RestoreView pod, RestoreTry tried) {
  /** From the first try on. The readings of a backup's rebuild show that no disk can be used. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Duration PATIENCE_FOR_BACKUP = Duration.ofMinutes(2);

  /**
   * Waits for the readings, and has the try repeated if it left entries behind that can be kept.
   */
  Optional<Decision> check() {
    List<String> unread = context.now.disks().beingRead();
    Instant end =
        context
            .incident
            .progress()
            .since()
            .plus(context.startsFromBackup() ? PATIENCE_FOR_BACKUP : PATIENCE);
    if (!unread.isEmpty() && context.now.seen().at().isBefore(end)) {
      return context.holdBriefly(
          Reason.READING_DISKS,
          "Reading the disks of %s, now that no member can run".formatted(Messages.names(unread)));
    }
    boolean untried = !tried.drains() && tried.whyNotDrained().isEmpty();
    return untried && disk().filter(DiskContent::hasUnappliedEntries).isPresent()
        ? context
            .noting(draft -> draft.restoring(tried.asUnusable().draining()))
            .discard(pod, Reason.RESTORING, "the log of the survivor has later entries")
        : Optional.empty();
  }

  /** The try as it is recorded with the point of no return. */
  RestoreTry result() {
    Optional<DiskContent> disk = disk();
    if (disk.filter(own -> own.state() == DiskContent.State.WAL_DAMAGED).isPresent()
        && !pod.drains()) {
      return tried.notDraining("it is damaged");
    }
    if (tried.drains() && !pod.drains()) {
      return tried.notDraining("no pod could be made that applies it");
    }
    return tried.keeping(
        disk.filter(own -> own.state() == DiskContent.State.WHOLE)
            .filter(own -> pod.drains() || !own.hasUnappliedEntries())
            .map(own -> isBestOfMajority(own) ? Kept.ALL_ACKNOWLEDGED : Kept.ALL_OF_ITS_DISK));
  }

  /** Such a log could have won an election, so it has every entry that was ever committed. */
  private boolean isBestOfMajority(DiskContent own) {
    DiskContent.Log log = own.log().orElseThrow();
    List<MemberId> voters = own.database().orElseThrow().voters();
    long noLater =
        voters.stream()
            .flatMap(id -> context.now.disks().of(id).flatMap(DiskContent::log).stream())
            .filter(other -> other.last().compareTo(log.last()) <= 0)
            .count();
    return !log.changesMembership() && noLater >= QuorumRule.majority(voters.size());
  }

  private Optional<DiskContent> disk() {
    return context
        .now
        .disks()
        .of(context.survivor.id())
        .filter(any -> context.plan.backup().isEmpty());
  }
}
