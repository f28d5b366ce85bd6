package dev.requorum.ports.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** How far a log is replayed: up to a time, up to a revision, or with neither to its end. */
public record Moment(Optional<Instant> at, OptionalLong revision) {
  public static final Moment LATEST = new Moment(Optional.empty(), OptionalLong.empty());

  /** The clocks of a person and a node differ. */
  private static final Duration SOON = Duration.ofMinutes(1);

  /** Whether its time is later than a difference between clocks explains. */
  public boolean isInFuture(Instant now) {
    return at.filter(now.plus(SOON)::isBefore).isPresent();
  }

  /** Whether it includes this revision, which was written before this time. */
  public boolean includes(long number, Instant writtenBefore) {
    return number <= revision.orElse(number) && !writtenBefore.isAfter(at.orElse(writtenBefore));
  }
}
