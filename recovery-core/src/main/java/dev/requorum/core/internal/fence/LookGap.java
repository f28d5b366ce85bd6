package dev.requorum.core.internal.fence;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.record.LossEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The time from the last look in the evidence to this one. */
public record LookGap(Observation seen, LossEvidence last, RecoveryPolicy policy) {

  /** Another process needs at least this long to start, or to take the Lease. */
  private static final Duration HANDOVER = Duration.ofSeconds(1);

  /** What it adds to an observed loss. The time of day may have jumped. */
  public Duration credit() {
    Duration since = byTimeOfDay();
    Duration certain = hasUptimes() ? byUptime().orElse(HANDOVER) : since;
    Duration least = Collections.min(List.of(since, certain, policy.longestCredit()));
    return least.isNegative() ? Duration.ZERO : least;
  }

  /**
   * Either clock can hide a gap. The time of day can be set back, and differs between operators.
   * The uptime stands still while a machine is suspended.
   */
  boolean mayBeLong() {
    return !isShort(byTimeOfDay()) || mayBeLongByUptime();
  }

  /**
   * Adds what the next look needs to measure the gap, and to tell new pods from those of this one.
   */
  public LossEvidence closedIn(LossEvidence ofThisLook) {
    Stream<Instant> made =
        seen.workload().pods().value().orElse(List.of()).stream()
            .flatMap(pod -> pod.made().stream());
    return seen.workload()
        .statefulSet()
        .value()
        .flatMap(set -> set)
        .map(set -> new UnseenScaling(set, ofThisLook).expectingNoChange())
        .orElseGet(() -> ofThisLook.withStatefulSetVersions(last.statefulSetVersions()))
        .withUptime(seen.uptime())
        .withNewestPod(
            Stream.concat(last.newestPod().stream(), made).max(Comparator.naturalOrder()));
  }

  private boolean mayBeLongByUptime() {
    return hasUptimes() && byUptime().filter(this::isShort).isEmpty();
  }

  private boolean hasUptimes() {
    return last.uptime().isPresent() && seen.uptime().isPresent();
  }

  /** Empty if another process took the last look. */
  private Optional<Duration> byUptime() {
    return seen.uptime().flatMap(current -> last.uptime().flatMap(current::since));
  }

  private Duration byTimeOfDay() {
    return Duration.between(last.lastLook(), seen.at());
  }

  private boolean isShort(Duration gap) {
    return !gap.isNegative() && gap.compareTo(policy.longestCredit()) <= 0;
  }
}
