package dev.requorum.ports.disk;

import dev.requorum.ports.Fact;
import java.time.Instant;
import java.util.Optional;

/**
 * A reading of a member's disk.
 *
 * @param stamp that of its {@link ReadOrder}
 * @param result empty while it is under way; unknown if it failed, or the files were not understood
 * @param started when it was ordered. Without it, the time in which no operator ran counts towards
 *     the wait for the result
 */
public record DiskReading(
    String member, String stamp, Optional<Fact<DiskContent>> result, Optional<Instant> started) {

  /** A reading that does not say when it was ordered. */
  public DiskReading(String member, String stamp, Optional<Fact<DiskContent>> result) {
    this(member, stamp, result, Optional.empty());
  }
}
