package dev.requorum.e2e.world;

import com.google.common.collect.Comparators;
import java.time.Duration;

/** The wait before a restart: none at first, then doubled each time. A long run resets it. */
record BackOff(Duration initial, Duration longest) {

  Duration after(Duration wait) {
    return wait.isZero() ? initial : Comparators.min(wait.multipliedBy(2), longest);
  }

  boolean isResetBy(Duration run) {
    return run.compareTo(longest.multipliedBy(2)) > 0;
  }
}
