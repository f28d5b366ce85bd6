package dev.requorum.core.backup;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TimelineStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Decides which backup and which parts of the log give a moment of a cluster that was rebuilt. A
 * time means the timeline that served then.
 *
 * @param stored the starts in the bucket
 * @param known those that the operator has on record. Such a link ends the former timeline. But no
 *     pod has checked it, so the new timeline is not replayed after it
 */
public record Timelines(List<TimelineStart> stored, List<TimelineStart> known) {
  public Timelines {
    stored = List.copyOf(stored);
    known = List.copyOf(known);
  }

  /**
   * What is replayed after the timeline of a backup.
   *
   * @param through the timelines that follow, the oldest first. The link of each ends the one
   *     before it
   * @param end a rebuild whose link ends the last timeline, and whose own log is not stored
   */
  public record Route(List<TimelineStart> through, Optional<TimelineStart> end) {
    public Route {
      through = List.copyOf(through);
    }

    /** The link that ends each timeline, first that of the backup. The last may have none. */
    public List<TimelineStart.Link> links() {
      return Stream.concat(through.stream(), end.stream()).map(Timelines::link).toList();
    }
  }

  /** The starts of the rebuilds on record. Only one from a backup has its link. */
  public static List<TimelineStart> onRecord(
      ClusterRef cluster, String uid, RecoveryRecord record) {
    return PastRebuild.in(record).stream()
        .map(one -> one.start(cluster, uid, one.restored()))
        .toList();
  }

  /**
   * The backup to begin with.
   *
   * @param newest the newest one that has nothing after the moment
   */
  public String backupFor(Moment moment, Backup newest) {
    return last(all(), moment)
        .map(Timelines::link)
        .filter(link -> link.raisedTo() > newest.revision())
        .map(TimelineStart.Link::backup)
        .orElse(newest.name());
  }

  /**
   * The rebuild after which the data of this time is not stored: it has no link, and no backup was
   * complete by then.
   *
   * @param newest the newest backup that has nothing after that time
   */
  public Optional<TimelineStart> gapAt(Instant time, Backup newest) {
    return all()
        .filter(one -> !one.at().isAfter(time) && one.at().isAfter(newest.takenAt()))
        .max(Comparator.comparing(TimelineStart::at).thenComparing(one -> one.link().isPresent()))
        .filter(one -> one.link().isEmpty());
  }

  /** From the backup in this file to the moment. */
  public Route route(String backup, Moment moment) {
    Optional<TimelineStart> last = last(all().filter(one -> continues(one, backup)), moment);
    Optional<TimelineStart> end = last.filter(one -> !stored.contains(one));
    List<TimelineStart> through = new ArrayList<>();
    for (var next = end.isPresent() ? before(end.get()) : last;
        next.isPresent();
        next = before(next.get())) {
      through.add(0, next.get());
    }
    return new Route(through, end);
  }

  /** Each restore raises the revision above all earlier ones, so a revision names its timeline. */
  private Optional<TimelineStart> before(TimelineStart start) {
    TimelineStart.Link link = link(start);
    return last(
        stored.stream().filter(one -> continues(one, link.backup())),
        new Moment(
            Optional.empty(), OptionalLong.of(Math.min(link.revision(), link.raisedTo() - 1))));
  }

  /** Of two that are equally high, the first. */
  private static Optional<TimelineStart> last(Stream<TimelineStart> starts, Moment moment) {
    return starts
        .filter(one -> one.link().isPresent() && moment.includes(link(one).raisedTo(), one.at()))
        .reduce((one, other) -> link(other).raisedTo() > link(one).raisedTo() ? other : one);
  }

  private Stream<TimelineStart> all() {
    return Stream.concat(stored.stream(), known.stream());
  }

  private static boolean continues(TimelineStart start, String backup) {
    return start.link().filter(link -> link.backup().equals(backup)).isPresent();
  }

  private static TimelineStart.Link link(TimelineStart start) {
    return start.link().orElseThrow();
  }
}
