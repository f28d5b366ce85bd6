package dev.requorum.core.database;

import dev.requorum.ports.disk.DiskTimes;
import java.util.Optional;

/**
 * How fast a member's disk was in a stretch of time: the seconds that the slowest tenth of its
 * writes took at least.
 */
public record DiskSpeed(double fsync, double commit) {
  /** Fewer writes say little, and one that stalls would decide. */
  private static final long LEAST_WRITES = 20;

  /**
   * From where on a disk is slow: longer than etcd's heartbeat of 100 ms. Both are bounds of etcd's
   * histograms.
   */
  public static final DiskSpeed SLOW = new DiskSpeed(0.128, 0.256);

  private static final DiskSpeed NOT_FAST = new DiskSpeed(0.032, 0.064);

  /** Empty if there were too few writes. */
  static Optional<DiskSpeed> of(DiskTimes stretch) {
    return stretch.fsync().count() < LEAST_WRITES
        ? Optional.empty()
        : Optional.of(
            new DiskSpeed(
                stretch.fsync().slowestTenth(),
                stretch.commit().count() < LEAST_WRITES ? 0 : stretch.commit().slowestTenth()));
  }

  public boolean isSlow() {
    return reaches(SLOW);
  }

  boolean isFast() {
    return !reaches(NOT_FAST);
  }

  private boolean reaches(DiskSpeed bound) {
    return fsync >= bound.fsync || commit >= bound.commit;
  }
}
