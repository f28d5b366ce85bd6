package dev.requorum.core.backup;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Whether a continuous log keeps up with its cluster. It follows from the record and the time, so
 * it also changes if the pod is missing or silent. While all is well, its message stays the same.
 *
 * @param reason {@code LOG_CURRENT}, {@code LOG_BEHIND} or {@code LOG_UNCONFIRMED}
 */
public record LogCondition(Reason reason, String message) {
  /** Lets a pod be replaced between two looks. With one more look, it is less than two minutes. */
  private static final Duration TOLERANCE = Duration.ofSeconds(70);

  /** The seconds in a message are rounded up to this, so that not each look changes it. */
  private static final long STEP = 10;

  /** For a cluster whose owner asks for a log. The pod in the observation is not needed. */
  public static LogCondition of(LogObservation seen, LogRecord log) {
    if (seen.cluster().filter(turn -> turn.assessment().verdict() == Verdict.QUORATE).isEmpty()) {
      return new LogCondition(
          Reason.LOG_UNCONFIRMED, "No quorum confirms that the log has the latest writes.");
    }
    boolean troubled = log.trouble().isPresent();
    boolean hasAll = log.chain().filter(chain -> hasAllWrites(chain, seen)).isPresent();
    Duration wait = troubled ? Duration.ZERO : seen.every().orElseThrow();
    boolean late =
        overdue(log, wait, seen.at()).map(time -> time.compareTo(TOLERANCE) > 0).orElse(false);
    String why = log.trouble().orElse("its pod has not confirmed the latest writes");
    if (late && (troubled || !hasAll)) {
      String loss =
          hasAll
              ? "The continuous log has all writes so far, but may not store the next one"
              : "The continuous log is behind, so losing all disks now would lose "
                  + atRisk(seen, log);
      return new LogCondition(Reason.LOG_BEHIND, Words.around(loss + ": ", why, ""));
    }
    return troubled || log.chain().isEmpty()
        ? new LogCondition(
            Reason.LOG_UNCONFIRMED, Words.around("The log may fall behind: ", why, ""))
        : new LogCondition(Reason.LOG_CURRENT, "Writes are stored in time.");
  }

  /**
   * For how long a write may have waited for the log, beyond {@code every}. Before the log has
   * begun, the time counts from when it asked for its backup; empty before that.
   */
  public static Optional<Duration> overdue(LogRecord log, Duration every, Instant now) {
    return log.chain()
        .map(Chain::completeAt)
        .or(log::snapshotDueAfter)
        .map(since -> Duration.between(since.plus(every), now))
        .map(time -> time.isNegative() ? Duration.ZERO : time);
  }

  private static boolean hasAllWrites(Chain chain, LogObservation seen) {
    Turn turn = seen.cluster().orElseThrow();
    return chain.timeline().equals(seen.goal().timeline(turn))
        && (ChainStart.continued(chain).isPresent()
            || seen.backups().backups().stream()
                .anyMatch(one -> ContinuousLog.continues(chain, one)))
        && turn.assessment().up().stream()
            .allMatch(voter -> voter.status().orElseThrow().revision() <= chain.revision());
  }

  private static String atRisk(LogObservation seen, LogRecord log) {
    return RestorableBackups.of(
            seen.backups(), Optional.of(log), seen.cluster().orElseThrow().record())
        .stream()
        .findFirst()
        .map(newest -> Math.max(0, Duration.between(newest.takenAt(), seen.at()).toSeconds()))
        .map(seconds -> "up to %d seconds of writes".formatted((seconds / STEP + 1) * STEP))
        .orElse("all data");
  }
}
