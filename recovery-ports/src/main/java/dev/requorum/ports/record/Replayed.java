package dev.requorum.ports.record;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How far a log was replayed onto a backup, or onto the survivor's data.
 *
 * @param revision the last one of the result; 0 if the survivor's data was left as it is, and the
 *     log does not end with it
 * @param receivedAt when the log got that revision; empty if it added none
 * @param stoppedBy why later revisions could not be replayed; empty if nothing was in the way
 * @param replacedFrom the first revision in which the survivor differed from the log. That end of
 *     its WAL was never committed, and the result has the log's revisions in its place
 */
public record Replayed(
    long revision,
    Optional<Instant> receivedAt,
    Optional<String> stoppedBy,
    OptionalLong replacedFrom) {

  /** Creates a result that has all that was there before. */
  public Replayed(long revision, Optional<Instant> receivedAt, Optional<String> stoppedBy) {
    this(revision, receivedAt, stoppedBy, OptionalLong.empty());
  }
}
