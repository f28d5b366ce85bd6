package dev.requorum.core.internal.incident;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The time from the last look in the evidence to this one. */
public record LookGap(Situation now) {

  /** Another process needs at least this long to start, or to take the Lease. */
  private static final Duration HANDOVER = Duration.ofSeconds(1);

  /** What it adds to an observed loss. The time of day may have jumped. */
  public Duration credit() {
    Duration since = byTimeOfDay();
    Duration certain = hasUptimes() ? byUptime().orElse(HANDOVER) : since;
    Duration least = Collections.min(List.of(since, certain, now.policy().longestCredit()));
    return least.isNegative() ? Duration.ZERO : least;
  }

  /**
   * Either clock can hide a gap. The time of day can be set back, and differs between operators.
   * The uptime stands still while a machine is suspended.
   */
  boolean mayBeLong() {
    return !isShort(byTimeOfDay()) || mayBeLongByUptime();
  }

  private boolean mayBeLongByUptime() {
    return hasUptimes() && byUptime().filter(this::isShort).isEmpty();
  }

  private boolean hasUptimes() {
    return now.incident().evidence().uptime().isPresent() && now.seen().uptime().isPresent();
  }

  /** Empty if another process took the last look. */
  private Optional<Duration> byUptime() {
    return now.seen()
        .uptime()
        .flatMap(current -> now.incident().evidence().uptime().flatMap(current::since));
  }

  private Duration byTimeOfDay() {
    return Duration.between(now.incident().evidence().lastLook(), now.seen().at());
  }

  private boolean isShort(Duration gap) {
    return !gap.isNegative() && gap.compareTo(now.policy().longestCredit()) <= 0;
  }
}
