package dev.requorum.programs.fetch;

import dev.requorum.core.backup.BackupName;
import dev.requorum.core.backup.SegmentName;
import dev.requorum.core.backup.Timelines;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TimelineStart;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.bucket.Catalog;
import dev.requorum.programs.log.LinkedLog;
import dev.requorum.programs.log.Segments;
import dev.requorum.programs.log.StoredLog;
import dev.requorum.programs.log.StoredStarts;
import dev.requorum.programs.packing.AgeKeys;
import dev.requorum.programs.pod.BackupFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The backup that an order begins with, and the timelines that lead from it to the moment. */
record RestorePath(BackupDescription backup, Timelines.Route route, Moment upTo) {
  static RestorePath of(FetchOrder order, KnownStarts known, Catalog catalog) {
    BackupDescription found =
        order
            .file()
            .flatMap(BackupName::of)
            .map(catalog::describe)
            .orElseGet(new BackupSearch(order, catalog)::newest);
    Moment upTo = order.upTo().orElse(Moment.LATEST);
    boolean logged = known.logged() || found.timeline().isPresent();
    String directory = SegmentName.timelinesBeside(found.file());
    var timelines =
        new Timelines(
            logged && order.upTo().isPresent()
                ? new StoredStarts(catalog.bucket()).in(directory)
                : List.of(),
            known.starts().stream().filter(one -> one.timeline().startsWith(directory)).toList());
    BackupDescription backup =
        order.file().isPresent() ? found : served(found, upTo, timelines, catalog);
    return new RestorePath(backup, timelines.route(backup.file(), upTo), upTo);
  }

  /**
   * The backup from which the timeline of that moment descends. Without a log, no time is promised.
   */
  private static BackupDescription served(
      BackupDescription newest, Moment upTo, Timelines timelines, Catalog catalog) {
    var data = new Backup(newest.file(), newest.takenAt(), newest.revision());
    Optional<TimelineStart> gap = upTo.at().flatMap(time -> timelines.gapAt(time, data));
    if (gap.isPresent() && newest.timeline().isPresent()) {
      throw new BackupFailure(
          TaskCommands.MISSING,
          "%s is not stored: it lies between the rebuild of %s and the next backup. Name a time before or after these"
              .formatted(upTo.at().orElseThrow(), gap.get().at()));
    }
    String file = timelines.backupFor(upTo, data);
    return file.equals(newest.file())
        ? newest
        : BackupName.of(file)
            .filter(name -> catalog.bucket().read(name.description()).isPresent())
            .map(catalog::describe)
            .orElseThrow(
                () ->
                    new BackupFailure(
                        TaskCommands.MISSING,
                        "that moment is no longer stored: it follows a rebuild whose backup was deleted"));
  }

  /** Empty if no log continues the backup. */
  Optional<Segments> log(Bucket bucket, AgeKeys keys) {
    Optional<Segments> own =
        backup
            .timeline()
            .map(timeline -> new StoredLog(bucket, timeline, keys))
            .filter(StoredLog::exists)
            .map(Segments.class::cast);
    return own.isEmpty() && route.through().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new LinkedLog(
                own.orElse((from, reader) -> Optional.empty()),
                route,
                timeline -> new StoredLog(bucket, timeline, keys)));
  }

  /** What a rebuild has kept is wanted, however late the log received it. */
  Predicate<Revision> wanted() {
    long kept = route.links().stream().mapToLong(TimelineStart.Link::revision).max().orElse(0);
    return one -> one.number() <= kept || upTo.includes(one.number(), one.receivedAt());
  }

  /** Adds why the result may end before the time that was asked for. */
  Replayed explained(Replayed result) {
    Optional<String> unlogged =
        route
            .end()
            .filter(any -> upTo.at().isPresent())
            .map(start -> "no log was stored after the rebuild of " + start.at());
    return new Replayed(
        result.revision(), result.receivedAt(), result.stoppedBy().or(() -> unlogged));
  }
}
