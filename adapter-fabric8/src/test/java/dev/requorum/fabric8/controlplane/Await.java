package dev.requorum.fabric8.controlplane;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition. If the limit is over, an AssertionError shows the state at that time. */
public final class Await {
  private static final long FIRST_PAUSE_MILLIS = 20;
  private static final long LONGEST_PAUSE_MILLIS = 200;

  private Await() {}

  /** Waits for at most two minutes until nothing is missing. */
  public static void until(String what, Supplier<Optional<String>> missing) {
    until(what, Duration.ofMinutes(2), missing);
  }

  public static void until(String what, Duration limit, Supplier<Optional<String>> missing) {
    until(
        what, limit, () -> missing.get().isEmpty(), () -> missing.get().orElse("it came too late"));
  }

  public static void until(
      String what, Duration limit, BooleanSupplier condition, Supplier<?> state) {
    untilPresent(
        what, limit, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty(), state);
  }

  /** Returns the value as soon as there is one. */
  public static <T> T untilPresent(
      String what, Duration limit, Supplier<Optional<T>> value, Supplier<?> state) {
    long start = System.nanoTime();
    for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(pause * 3 / 2, LONGEST_PAUSE_MILLIS)) {
      Optional<T> found = value.get();
      if (found.isPresent()) {
        return found.get();
      }
      if (System.nanoTime() - start > limit.toNanos()) {
        throw new AssertionError(
            "not within %s ms: %s. Instead: %s".formatted(limit.toMillis(), what, state.get()));
      }
      try {
        Thread.sleep(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while waiting: " + what, e);
      }
    }
  }
}
