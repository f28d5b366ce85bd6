package dev.requorum.core.backup;

import dev.requorum.core.internal.Sha256;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * When a cluster's backups are due. Each cluster has a moment of its own in every interval, so many
 * clusters do not start at once.
 *
 * @param uid of the resource that owns the cluster
 * @param every the interval
 */
record BackupSchedule(String uid, Duration every) {

  private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
  private static final int SHARE_OF_FIRST = 12;
  private static final int LONGEST_DOUBLING = 16;

  /** The first backup comes within a share of the interval, which must be a second at least. */
  static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(SHARE_OF_FIRST);

  /** The next moment in the interval. What was missed until then is not made up for. */
  Instant next(Instant now) {
    return next(now, every);
  }

  /** The moment of a cluster's first backup, which comes earlier. */
  Instant first(Instant now) {
    return next(now, every.dividedBy(SHARE_OF_FIRST));
  }

  private Instant next(Instant now, Duration interval) {
    long length = interval.toSeconds();
    long own = Math.floorMod(hashOfUid(), length);
    long since = Math.floorMod(now.getEpochSecond() - own, length);
    return Instant.ofEpochSecond(now.getEpochSecond() - since + length);
  }

  /** After one minute, then two, then four, and at the latest after the interval. */
  Instant retry(Instant now, int failures) {
    long doublings = Math.min(failures - 1L, LONGEST_DOUBLING);
    Duration pause = FIRST_PAUSE.multipliedBy(1L << doublings);
    return now.plus(Collections.min(List.of(pause, every)));
  }

  /**
   * The first eight bytes of its SHA-256, the lowest first. Another hash would move each cluster's
   * moment.
   */
  private long hashOfUid() {
    return Long.reverseBytes(new BigInteger(Sha256.of(uid), 0, Long.BYTES).longValue());
  }
}
