package dev.requorum.core.backup;

import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogCheck;
import dev.requorum.ports.backup.LogProof;
import dev.requorum.ports.backup.LogProof.Result;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides onto which backup the next one replays the log, and what follows from the result.
 *
 * <p>A log that is broken goes on: its chain begins anew with the backup that found that.
 */
public final class LogProofs {
  private LogProofs() {}

  /**
   * What the next backup is to prove; empty if no log continues the newest one. If that could not
   * finish its proof, the next one repeats it once. It does not go back further, because {@link
   * Retention} may delete the fourth newest backup.
   *
   * @param every how often the log is stored; empty if the owner asks for none
   */
  public static Optional<LogCheck> next(
      BackupRecord backups, Optional<LogRecord> log, Optional<Duration> every) {
    Optional<Chain> running = log.flatMap(LogRecord::chain).filter(chain -> !chain.ended());
    if (running.isEmpty() || every.isEmpty()) {
      return Optional.empty();
    }
    Optional<Long> unproven =
        backups.newest().flatMap(one -> proof(one, Result.NOT_PROVEN)).map(LogProof::after);
    Stream<StoredBackup> again =
        backups.backups().stream()
            .skip(1)
            .limit(1)
            .filter(one -> unproven.equals(Optional.of(one.backup().revision())));
    return Stream.concat(again, backups.newest().stream())
        .filter(one -> ContinuousLog.continues(running.get(), one))
        .findFirst()
        .map(former -> new LogCheck(former, running.get().revision(), every.get()));
  }

  /**
   * Whether the newest backup found the log broken, or neither it nor the one before could prove
   * it.
   */
  public static boolean areFailing(BackupRecord backups) {
    return backups.newest().flatMap(one -> proof(one, Result.BROKEN)).isPresent()
        || backups.backups().stream()
                .limit(2)
                .filter(one -> proof(one, Result.NOT_PROVEN).isPresent())
                .count()
            == 2;
  }

  /** The chain without its broken part, and without what is before that. */
  static Chain withoutBroken(Chain chain, BackupRecord backups) {
    return newest(Result.BROKEN, chain, backups)
        .map(
            one ->
                new Chain(
                    chain.timeline(),
                    chain.location(),
                    Collections.max(List.of(chain.since(), one.logProof().orElseThrow().at())),
                    one.backup().revision(),
                    Math.max(chain.revision(), one.backup().revision()),
                    Collections.max(List.of(chain.completeAt(), one.backup().takenAt())),
                    chain.ended()))
        .orElse(chain);
  }

  /** The last proof of this chain by a backup that is still remembered. */
  static Optional<LogRecord.Proven> last(Chain chain, BackupRecord backups) {
    return newest(Result.PROVEN, chain, backups)
        .map(
            one ->
                new LogRecord.Proven(one.logProof().orElseThrow().at(), one.backup().revision()));
  }

  private static Optional<StoredBackup> newest(Result result, Chain chain, BackupRecord backups) {
    return backups.backups().stream()
        .filter(one -> ContinuousLog.continues(chain, one))
        .filter(
            one -> proof(one, result).filter(found -> found.after() >= chain.after()).isPresent())
        .findFirst();
  }

  private static Optional<LogProof> proof(StoredBackup backup, Result result) {
    return backup.logProof().filter(proof -> proof.result() == result);
  }
}
