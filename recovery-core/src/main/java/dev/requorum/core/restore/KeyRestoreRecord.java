package dev.requorum.core.restore;

import dev.requorum.ports.keys.KeyReport;
import java.util.Optional;

/**
 * What is stored of a request for keys.
 *
 * @param lostPods how many have died since the last write
 */
public record KeyRestoreRecord(Optional<Begun> begun, int lostPods) {
  public static final KeyRestoreRecord NEW = new KeyRestoreRecord(Optional.empty(), 0);

  /**
   * A plan that was approved, so that keys may have been written.
   *
   * @param timeline for which it was made
   * @param report the last one of a pod
   */
  public record Begun(String timeline, KeyReport report) {}
}
