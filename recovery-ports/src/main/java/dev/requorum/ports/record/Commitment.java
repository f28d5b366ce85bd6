package dev.requorum.ports.record;

import java.time.Instant;
import java.util.Optional;

/**
 * The rebuild of an incident, and how far it may have progressed.
 *
 * @param startedAt when the engine committed to it
 * @param restore the last try to make the survivor's new directory
 * @param noReturnAt the point of no return, stored before the first action that leads to the
 *     survivor's start in its new directory. Before that, the survivor cannot have served, and
 *     another one may be chosen
 * @param abandonedAt when the survivor was abandoned; never set together with {@code noReturnAt}
 * @param copy see {@link PreservedCopy}
 */
public record Commitment(
    Instant startedAt,
    Optional<RestoreTry> restore,
    Optional<Instant> noReturnAt,
    Optional<Instant> abandonedAt,
    Optional<PreservedCopy> copy) {

  public Commitment(
      Instant startedAt,
      Optional<RestoreTry> restore,
      Optional<Instant> noReturnAt,
      Optional<Instant> abandonedAt) {
    this(startedAt, restore, noReturnAt, abandonedAt, Optional.empty());
  }

  public Commitment {
    if (noReturnAt.isPresent() && abandonedAt.isPresent()) {
      throw new IllegalArgumentException("no survivor is abandoned after the point of no return");
    }
  }

  /** A rebuild that has done nothing yet. */
  public static Commitment begunAt(Instant at) {
    return new Commitment(at, Optional.empty(), Optional.empty(), Optional.empty());
  }
}
