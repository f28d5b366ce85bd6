package dev.requorum.ports.record;

import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Tells how long ago a look was, also if the time of day was set back meanwhile. */
@FunctionalInterface
public interface UptimeClock {

  Uptime now();

  /** Call it once in a process, with {@code UUID.randomUUID()} and {@code System::nanoTime}. */
  static UptimeClock start(UUID process, LongSupplier nanoTime) {
    long start = nanoTime.getAsLong();
    return () -> new Uptime(process.toString(), Duration.ofNanos(nanoTime.getAsLong() - start));
  }
}
