package dev.requorum.operator.database;

import com.google.common.math.LongMath;
import dev.requorum.core.engine.Turn;
import dev.requorum.operator.status.Finding;
import dev.requorum.operator.status.StatusReport;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * What the condition {@code SpaceLeft} says of one cluster. Its message changes rarely, since each
 * change is a request to the API server.
 */
final class SpaceLeft {

  private static final int DAYS_OF_WARNING = 7;
  private static final int MOST_DAYS = 3650;
  private static final int HOURS_PER_DAY = 24;
  private static final long MIB = 1 << 20;

  /** Whole hours are compared, because each compaction lets the data shrink for a while. */
  private final NavigableMap<Long, Long> peakByHour = new TreeMap<>();

  private Optional<Finding> finding = Optional.empty();

  /** Returns whether there is something new to say. The trouble is why no space can be freed. */
  boolean note(Turn turn, Quota quota, Optional<String> trouble) {
    Instant now = turn.observation().at();
    Optional<Finding> before = finding;
    Optional<MemberStatus> fullest =
        turn.assessment().voters().stream()
            .flatMap(voter -> voter.status().stream())
            .max(Comparator.comparing(MemberStatus::dbSize));
    if (fullest.isPresent()) {
      long hour = TimeUnit.SECONDS.toHours(now.getEpochSecond());
      peakByHour.merge(hour, fullest.get().dbSizeInUse(), Math::max);
      peakByHour.keySet().removeIf(other -> other > hour || other < hour - HOURS_PER_DAY - 2);
      finding = Optional.of(finding(fullest.get(), quota, now, trouble));
    }
    return !finding.equals(before);
  }

  /** Warns once a day. */
  void report(StatusReport report, Instant now) {
    finding.ifPresent(report::set);
    String key = "space-" + LocalDate.ofInstant(now, ZoneOffset.UTC);
    finding
        .filter(space -> space.reason() == Reason.DATABASE_FILLING)
        .ifPresent(space -> report.warn(key, space.reason(), space.message()));
  }

  /**
   * In bytes, within the last day. 0 if the data does not grow, and until two whole hours passed.
   */
  private long growthPerDay() {
    if (peakByHour.size() < 4) {
      return 0;
    }
    var first = peakByHour.higherEntry(peakByHour.firstKey());
    var last = peakByHour.lowerEntry(peakByHour.lastKey());
    long growth = Math.max(0, last.getValue() - first.getValue());
    return growth * HOURS_PER_DAY / (last.getKey() - first.getKey());
  }

  private Finding finding(
      MemberStatus fullest, Quota quota, Instant now, Optional<String> trouble) {
    long perDay = growthPerDay();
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
