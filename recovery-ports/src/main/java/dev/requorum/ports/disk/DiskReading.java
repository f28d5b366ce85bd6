package dev.requorum.ports.disk;

import dev.requorum.ports.Additions;
import dev.requorum.ports.Fact;
import java.time.Instant;
import java.util.Optional;

/**
 * A reading of a member's disk.
 *
 * @param stamp that of its {@link ReadOrder}
 * @param result empty while it is under way; unknown if it failed, or the files were not understood
 * @param additions holds {@link #started}
 */
public record DiskReading(
    String member, String stamp, Optional<Fact<DiskContent>> result, Additions additions) {

  private static final Additions.Key<Instant> STARTED =
      new Additions.Key<>("started", Instant.class);

  /** Creates a reading without additions. */
  public DiskReading(String member, String stamp, Optional<Fact<DiskContent>> result) {
    this(member, stamp, result, Additions.none());
  }

  /**
   * When it was ordered. Without it, the time in which no operator ran counts towards the wait for
   * the result.
   */
  public Optional<Instant> started() {
    return additions.get(STARTED);
  }

  public DiskReading withStarted(Optional<Instant> at) {
    return new DiskReading(member, stamp, result, additions.with(STARTED, at));
  }
}
