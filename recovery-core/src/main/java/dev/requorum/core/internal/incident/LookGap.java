package dev.requorum.core.internal.incident;

import dev.requorum.ports.record.Uptime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The time from the last look in the evidence to this one. */
public record LookGap(Situation now) {

  /** What it adds to an observed loss. A clock may have jumped. */
  public Duration credit() {
    Duration since = byTimeOfDay();
    return since.isNegative()
        ? Duration.ZERO
        : Collections.min(List.of(since, now.policy().longestCredit()));
  }

  /**
   * Either clock can hide a gap. The time of day can be set back, and differs between operators.
   * The uptime stands still while a machine is suspended.
   */
  boolean mayBeLong() {
    return !isShort(byTimeOfDay()) || mayBeLongByUptime();
  }

  private boolean mayBeLongByUptime() {
    Optional<Uptime> last = now.incident().evidence().uptime();
    Optional<Uptime> current = now.seen().uptime();
    return last.isPresent()
        && current.isPresent()
        && current.get().since(last.get()).filter(this::isShort).isEmpty();
  }

  private Duration byTimeOfDay() {
    return Duration.between(now.incident().evidence().lastLook(), now.seen().at());
  }

  private boolean isShort(Duration gap) {
    return !gap.isNegative() && gap.compareTo(now.policy().longestCredit()) <= 0;
  }
}
