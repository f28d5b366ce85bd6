package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks a new directory against the disks as they are while no member can run, and says what it is
 * certain to have. Earlier readings only chose the survivor: a quorum may have come and gone since.
 * But only they could see on which disks etcd crashes, so a proof needs both.
 */
record WholeLog(RebuildContext context, RestoreView pod, RestoreTry tried) {
  /** From the first try on. The readings of a backup's rebuild show that no disk can be used. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Duration PATIENCE_FOR_BACKUP = Duration.ofMinutes(2);

  /**
   * Waits for the readings. Has the try repeated if it left entries behind that can be kept, or if
   * it kept the sessions or skipped the continuous log although writes may be lost.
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
    if (untried && disk().filter(DiskContent::hasUnappliedEntries).isPresent()) {
      return repeat(tried.draining(), "the log of the survivor has later entries");
    }
    RestoreTry result = result();
    if (new SurvivorTopUp(context).wasSkippedWrongly(result)) {
      return repeat(tried, "writes may be lost that the continuous log has");
    }
    return Sessions.wereKeptWrongly(context, result)
        ? repeat(tried, "writes may be lost, so sessions have to end")
        : Optional.empty();
  }

  private Optional<Decision> repeat(RestoreTry next, String why) {
    return context
        .noting(draft -> draft.restoring(next.asUnusable()))
        .discard(pod, Reason.RESTORING, why);
  }

  /** The try as it is recorded with the point of no return. */
  RestoreTry result() {
    RestoreTry made = withLog().ending(pod.endedSessions());
    return context.plan.backup().isPresent()
        ? made.replaying(pod.replayed().flatMap(this::besidePlan))
        : new SurvivorTopUp(context).result(pod, made);
  }

  /** Empty for a backup that is restored as planned, and that no log continues. */
  private Optional<Replayed> besidePlan(Replayed log) {
    long planned = context.survivor.revision();
    if (log.stoppedBy().isEmpty() && log.revision() < planned) {
      String missing =
          "the revisions %d to %d are missing in the log".formatted(log.revision() + 1, planned);
      return Optional.of(new Replayed(log.revision(), log.receivedAt(), Optional.of(missing)));
    }
    return Optional.of(log)
        .filter(any -> log.receivedAt().isPresent() || log.stoppedBy().isPresent());
  }

  private RestoreTry withLog() {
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
            .map(
                own ->
                    context.plan.complete()
                            && context.now.disks().hasAllAcknowledged(context.survivor.id())
                        ? Kept.ALL_ACKNOWLEDGED
                        : Kept.ALL_OF_ITS_DISK));
  }

  private Optional<DiskContent> disk() {
    return context
        .now
        .disks()
        .of(context.survivor.id())
        .filter(any -> context.plan.backup().isEmpty());
  }
}
