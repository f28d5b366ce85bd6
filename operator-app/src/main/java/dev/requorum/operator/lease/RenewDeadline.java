package dev.requorum.operator.lease;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Until when this process may act as the leader. The deadline counts from the start of its last
 * successful renewal. Another process waits for longer, from the moment at which it saw that
 * renewal.
 *
 * <p>Either clock ends it: the time of day can be set back, and the uptime stands still while a
 * machine is suspended.
 */
record RenewDeadline(Duration limit, LongSupplier nanoTime, InstantSource clock) {

  /** Tells whether the renewal that was sent at this {@code nanoTime} still counts. */
  BooleanSupplier after(long begun) {
    Instant end = clock.instant().minusNanos(nanoTime.getAsLong() - begun).plus(limit);
    return () -> nanoTime.getAsLong() - begun < limit.toNanos() && clock.instant().isBefore(end);
  }
}
