package dev.requorum.ports.backup;

import dev.requorum.ports.Additions;
import dev.requorum.ports.record.Backup;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What an operator remembers of a cluster's continuous log.
 *
 * @param chain empty before the log first began
 * @param snapshotDueAfter a backup that is taken from this time on is needed: to begin with, or
 *     because users have changed
 * @param revisionOfUsers as the pod last reported it
 * @param trouble why the log has ended, or does not get on; empty if all is well
 * @param proven up to where a backup last proved the chain; empty if none has
 */
public record LogRecord(
    Optional<Chain> chain,
    Optional<Instant> snapshotDueAfter,
    OptionalLong revisionOfUsers,
    Optional<String> trouble,
    Optional<Proven> proven) {
  /** For a log that no backup has proven. */
  public LogRecord(
      Optional<Chain> chain,
      Optional<Instant> snapshotDueAfter,
      OptionalLong revisionOfUsers,
      Optional<String> trouble) {
    this(chain, snapshotDueAfter, revisionOfUsers, trouble, Optional.empty());
  }

  /** The time and the revision of a backup whose {@link LogProof} has succeeded. */
  public record Proven(Instant at, long revision) {}

  /**
   * How a chain began with a rebuild.
   *
   * @param at as in {@link dev.requorum.ports.task.TimelineStart}
   * @param former the newest data that can be restored without this chain
   * @param linked whether the rebuild made exactly that data, so that the chain continues it
   */
  public record Start(Instant at, Optional<Backup> former, boolean linked) {}

  /**
   * A backup or the data of a rebuild, and all revisions after it.
   *
   * @param location of the place with both
   * @param since from this time on, one can go back to any moment
   * @param after the revision of that data, or of a later backup that found the log broken
   * @param revision the last one that is proven to be stored
   * @param completeAt all writes that were acknowledged before this time are stored
   * @param ended whether no more revisions follow
   * @param additions holds {@link #start}
   */
  public record Chain(
      String timeline,
      String location,
      Instant since,
      long after,
      long revision,
      Instant completeAt,
      boolean ended,
      Additions additions) {
    private static final Additions.Key<Start> START = new Additions.Key<>("start", Start.class);

    /** Creates a chain without additions. */
    public Chain(
        String timeline,
        String location,
        Instant since,
        long after,
        long revision,
        Instant completeAt,
        boolean ended) {
      this(timeline, location, since, after, revision, completeAt, ended, Additions.none());
    }

    /** Empty if it began with a backup. */
    public Optional<Start> start() {
      return additions.get(START);
    }

    public Chain withStart(Optional<Start> start) {
      return new Chain(
          timeline,
          location,
          since,
          after,
          revision,
          completeAt,
          ended,
          additions.with(START, start));
    }

    public Chain withSince(Instant time) {
      return new Chain(timeline, location, time, after, revision, completeAt, ended, additions);
    }

    /** With another {@link #revision} and {@link #completeAt}. */
    public Chain withProgress(long stored, Instant at) {
      return new Chain(timeline, location, since, after, stored, at, ended, additions);
    }

    public Chain asEnded() {
      return new Chain(timeline, location, since, after, revision, completeAt, true, additions);
    }

    /** The end of the timeline of a data directory; empty stands for the first one. */
    public static String nameOf(Optional<String> directory) {
      return directory.orElse("first") + "/";
    }

    /** Whether it has the history of members that use this data directory. */
    public boolean isOf(Optional<String> directory) {
      return timeline.endsWith("/" + nameOf(directory));
    }
  }

  public static LogRecord empty() {
    return new LogRecord(
        Optional.empty(), Optional.empty(), OptionalLong.empty(), Optional.empty());
  }
}
