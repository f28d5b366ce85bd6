package dev.requorum.operator.database;

import com.google.common.math.LongMath;
import dev.requorum.operator.status.Finding;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What the condition {@code SpaceLeft} says. Its message changes rarely, since each change is a
 * request to the API server.
 */
final class Space {

  private static final int DAYS_OF_WARNING = 7;
  private static final int MOST_DAYS = 3650;
  private static final long MIB = 1 << 20;

  private Space() {}

  /**
   * @param fullest the member with the largest database
   * @param perDay by how many bytes the data grows
   * @param trouble why no space can be given back
   */
  static Finding of(
      MemberStatus fullest, Quota quota, long perDay, Instant now, Optional<String> trouble) {
    double left = (double) Math.max(0, quota.bytes() - fullest.dbSizeInUse());
    double days = perDay == 0 ? MOST_DAYS : left / perDay;
    if (!quota.isNear(fullest.dbSize()) && days > DAYS_OF_WARNING) {
      String message = "The database is far from its quota." + trouble.map(" "::concat).orElse("");
      return Finding.Type.SPACE_LEFT.is(true, Reason.DATABASE_HAS_ROOM, message);
    }
    String size =
        "The database takes %d %% of its quota of %d MiB"
            .formatted(quota.percent(fullest.dbSize()), mebibytes(quota.bytes()));
    if (days < MOST_DAYS) {
      Instant full = now.plusSeconds((long) (days * TimeUnit.DAYS.toSeconds(1)));
      LocalDate day = LocalDate.ofInstant(full, ZoneOffset.UTC);
      size += ", grows by %d MiB a day, and will be full on %s".formatted(mebibytes(perDay), day);
    }
    String advice =
        trouble.orElse(
            "Delete keys, or set --auto-compaction-retention or a higher --quota-backend-bytes in spec.etcdOptions.");
    return Finding.Type.SPACE_LEFT.is(false, Reason.DATABASE_FILLING, size + ". " + advice);
  }

  private static long mebibytes(long bytes) {
    return LongMath.divide(bytes, MIB, RoundingMode.UP);
  }
}
