package dev.requorum.resources.database;

import com.google.common.math.LongMath;
import dev.requorum.core.database.DefragmentationDefect;
import dev.requorum.core.database.Limits;
import dev.requorum.core.database.Room;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.History;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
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

  private static final String HISTORY =
      "Most of its values are history: set spec.compaction, such as {keep: 1h}, or let it keep less.";
  private static final int DAYS_OF_WARNING = 7;
  private static final int MOST_DAYS = 3650;
  private static final int HOURS_PER_DAY = 24;
  private static final long MIB = 1 << 20;
  private static final Duration HISTORY_KNOWN_FOR = Duration.ofMinutes(1);

  /** Whole hours are compared, because each compaction lets the data shrink for a while. */
  private final NavigableMap<Long, Long> peakByHour = new TreeMap<>();

  private final MemberProbe probe;
  private Optional<Finding> finding = Optional.empty();
  private Instant historyAskedAt = Instant.MIN;
  private boolean mostlyHistory;

  SpaceLeft(MemberProbe probe) {
    this.probe = probe;
  }

  /** Returns whether there is something new to say. The trouble is why no space can be freed. */
  boolean note(Limits limits, Optional<String> trouble) {
    Instant now = limits.turn().observation().at();
    Optional<Finding> before = finding;
    Comparator<Room> byShare = Comparator.comparing(Room::percent).thenComparing(Room::size);
    Optional<Voter> fullest =
        limits.turn().assessment().up().stream().max(Comparator.comparing(limits::room, byShare));
    if (fullest.isPresent()) {
      long hour = TimeUnit.SECONDS.toHours(now.getEpochSecond());
      peakByHour.merge(hour, inUse(fullest.get()), Math::max);
      peakByHour.keySet().removeIf(other -> other > hour || other < hour - HOURS_PER_DAY - 2);
      finding = Optional.of(finding(fullest.get(), limits, trouble));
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

  private Finding finding(Voter fullest, Limits limits, Optional<String> trouble) {
    Room room = limits.room(fullest);
    long perDay = growthPerDay();
    double left = (double) Math.max(0, room.limit() - inUse(fullest));
    double days = perDay == 0 ? MOST_DAYS : left / perDay;
    Optional<String> defect =
        limits.defect().filter(any -> limits.goal().enabled()).map(DefragmentationDefect::advice);
    if (!room.isNear() && days > DAYS_OF_WARNING) {
      String claim = room.claim().isPresent() ? ", and has room on its claim." : ".";
      String more = trouble.or(() -> defect).map(" "::concat).orElse("");
      String message = "The database is far from its quota" + claim + more;
      return Finding.Type.SPACE_LEFT.is(true, Reason.DATABASE_HAS_ROOM, message);
    }
    String size = size(fullest.name(), room);
    if (days < MOST_DAYS) {
      Instant now = limits.turn().observation().at();
      Instant full = now.plusSeconds((long) (days * TimeUnit.DAYS.toSeconds(1)));
      LocalDate day = LocalDate.ofInstant(full, ZoneOffset.UTC);
      size += ", grows by %d MiB a day, and will be full on %s".formatted(mebibytes(perDay), day);
    }
    boolean fragmented = limits.quota().isWorth(room.size() - inUse(fullest));
    String advice =
        trouble
            .or(() -> defect.filter(any -> fragmented))
            .orElseGet(
                () ->
                    room.limit() > 0 && isMostlyHistory(fullest, limits.turn())
                        ? HISTORY
                        : advice(room));
    return Finding.Type.SPACE_LEFT.is(false, Reason.DATABASE_FILLING, size + ". " + advice);
  }

  private boolean isMostlyHistory(Voter voter, Turn turn) {
    Instant now = turn.observation().at();
    if (now.isAfter(historyAskedAt.plus(HISTORY_KNOWN_FOR))) {
      historyAskedAt = now;
      MemberEndpoint member =
          turn.observation().etcd().answer(voter.name()).orElseThrow().endpoint();
      mostlyHistory =
          probe.history(member).value().map(History::isMostOfData).orElse(mostlyHistory);
    }
    return mostlyHistory;
  }

  private static String size(String member, Room room) {
    Room.Claim claim = room.nearerClaim().orElse(null);
    if (claim == null) {
      return "The database takes %d %% of its quota of %d MiB"
          .formatted(room.percent(), mebibytes(room.quota()));
    }
    long former = claim.former(room.size());
    return "The claim of %s holds %d MiB: the WAL will take %d MiB%s, and the database takes about %d MiB"
        .formatted(
            member,
            mebibytes(claim.capacity()),
            mebibytes(claim.wal()),
            former > 0 ? ", former data %d MiB".formatted(roughMebibytes(former)) : "",
            roughMebibytes(room.size()));
  }

  private static String advice(Room room) {
    return room.nearerClaim()
        .map(claim -> claim.formerDirectories() > 0 ? ", or acknowledge the data loss." : ".")
        .map("Raise spec.storageSpec.volumeSizeRequest"::concat)
        .orElse(
            "Delete keys, set spec.compaction, or set a higher --quota-backend-bytes in spec.etcdOptions.");
  }

  private static long inUse(Voter voter) {
    return voter.status().orElseThrow().dbSizeInUse();
  }

  /** With two significant digits, so that the message does not change with each write. */
  private static long roughMebibytes(long bytes) {
    return new BigDecimal(mebibytes(bytes), new MathContext(2)).longValue();
  }

  private static long mebibytes(long bytes) {
    return LongMath.divide(bytes, MIB, RoundingMode.UP);
  }
}
