package dev.requorum.core.internal;

import java.time.Duration;
import java.time.Instant;

/** Times a wait by the operator's clock, which may jump. */
public final class Elapsed {
  private Elapsed() {}

  /**
   * A clock that went back by that much also ends the wait, which would otherwise have no bound.
   */
  public static boolean atLeast(Duration time, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(time) >= 0;
  }
}
