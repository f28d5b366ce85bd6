package dev.requorum.ports.backup;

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
   * A backup, and all revisions after it.
   *
   * @param location of the place with both
   * @param since from this time on, one can go back to any moment
   * @param after the revision of that backup, or of a later one that found the log broken
   * @param revision the last one that is proven to be stored
   * @param completeAt all writes that were acknowledged before this time are stored
   * @param ended whether no more revisions follow
   */
  public record Chain(
      String timeline,
      String location,
      Instant since,
      long after,
      long revision,
      Instant completeAt,
      boolean ended) {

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
