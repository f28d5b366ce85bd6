package dev.requorum.ports.record;

import java.time.Duration;
import java.util.Optional;

/**
 * A reading of a clock that cannot be set, and that only one process has.
 *
 * @param process differs with each start of a process
 */
public record Uptime(String process, Duration elapsed) {

  /** Empty if another process took the earlier reading. */
  public Optional<Duration> since(Uptime earlier) {
    return process.equals(earlier.process)
        ? Optional.of(elapsed.minus(earlier.elapsed))
        : Optional.empty();
  }
}
