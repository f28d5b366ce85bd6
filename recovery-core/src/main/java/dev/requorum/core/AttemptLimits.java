package dev.requorum.core;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Limits how often a cluster is rebuilt automatically.
 *
 * @param maxAttempts how many rebuilds may begin within the window, 1 to {@value #MOST}
 * @param window how far back rebuilds count
 * @param coolDown the minimum time between the starts of two rebuilds
 */
public record AttemptLimits(int maxAttempts, Duration window, Duration coolDown) {

  /**
   * The most attempts that a record keeps: see {@link
   * dev.requorum.ports.record.RecoveryRecord#HISTORY_LIMIT}.
   */
  public static final int MOST = 10;

  public AttemptLimits {
    if (maxAttempts < 1 || maxAttempts > MOST) {
      throw new IllegalArgumentException(
          "maxAttempts must be from 1 to %d, not %d".formatted(MOST, maxAttempts));
    }
    RecoveryPolicy.positive(window, "window");
    RecoveryPolicy.positive(coolDown, "coolDown");
  }

  /** Allows three rebuilds per hour, a minute apart. */
  public static AttemptLimits defaults() {
    return new AttemptLimits(3, Duration.ofHours(1), Duration.ofMinutes(1));
  }

  /**
   * When {@code maxAttempts} allows another attempt after those that began at these times; empty if
   * it does now. The cool-down is not considered.
   */
  public Optional<Instant> exhaustedUntil(List<Instant> begun, Instant now) {
    return begun.stream()
        .sorted(Comparator.reverseOrder())
        .skip(maxAttempts - 1L)
        .findFirst()
        .map(start -> start.plus(window))
        .filter(now::isBefore);
  }
}
