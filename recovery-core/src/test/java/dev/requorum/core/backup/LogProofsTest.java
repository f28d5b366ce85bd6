package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.requorum.core.model.Look;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.LogCheck;
import dev.requorum.ports.backup.LogProof;
import dev.requorum.ports.backup.LogProof.Result;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.LogRecord.Chain;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The proof of a log")
class LogProofsTest extends BackupFixture {
  private static final String TIMELINE =
      SegmentName.timeline(Look.CLUSTER, "uid", Optional.empty());
  private static final Optional<Duration> EVERY = Optional.of(Duration.ofSeconds(5));
  private static final Chain CHAIN =
      new Chain(TIMELINE, "bucket", ago(30), 100, 350, ago(1), false);
  private static final StoredBackup FIRST = at(100, 30);
  private static final StoredBackup SECOND = at(200, 20);

  @Test
  @DisplayName("begins at the newest backup, if a log that runs continues that")
  void former() {
    BackupRecord backups = remembering(found(Result.PROVEN, SECOND, 100), FIRST);

    assertThat(next(backups, CHAIN))
        .contains(new LogCheck(backups.backups().get(0), 350, EVERY.get()));
    assertThat(next(backups, Copy.with(CHAIN, "ended", true))).isEmpty();
    assertThat(next(backups, Copy.with(CHAIN, "timeline", "other"))).isEmpty();
    assertThat(next(backups, Copy.with(CHAIN, "after", 201L))).isEmpty();
    assertThat(LogProofs.next(backups, Optional.empty(), EVERY)).isEmpty();
    assertThat(LogProofs.next(backups, Optional.of(record(CHAIN)), Optional.empty())).isEmpty();
  }

  @Test
  @DisplayName("is repeated once if it could not be finished, and counts as failing after that")
  void again() {
    StoredBackup unproven = found(Result.NOT_PROVEN, SECOND, 100);
    StoredBackup third = found(Result.NOT_PROVEN, at(300, 10), 100);

    assertThat(next(remembering(unproven, FIRST), CHAIN).map(LogCheck::former)).contains(FIRST);
    assertThat(next(remembering(third, unproven, FIRST), CHAIN).map(LogCheck::former))
        .contains(third);
    assertThat(LogProofs.areFailing(remembering(unproven, FIRST))).isFalse();
    assertThat(LogProofs.areFailing(remembering(third, unproven))).isTrue();
    assertThat(LogProofs.areFailing(remembering(at(400, 0), third, unproven))).isFalse();
    assertThat(decided(record(CHAIN), third, unproven)).isEqualTo(record(CHAIN));
  }

  @Test
  @DisplayName("is ordered only in the timeline and the place of the new backup")
  void order() {
    assertThat(ordered(FIRST)).map(LogCheck::former).contains(FIRST);
    assertThat(ordered(FIRST.at(OTHER_BUCKET))).isEmpty();
    assertThat(ordered(Copy.with(FIRST, "timeline", Optional.of("other")))).isEmpty();
  }

  @Test
  @DisplayName("stays on record until another one succeeds, or the log begins again")
  void proven() {
    StoredBackup second = found(Result.PROVEN, SECOND, 100);
    LogRecord once = decided(record(CHAIN), second, FIRST);

    assertThat(once.proven()).contains(new LogRecord.Proven(ago(19), 200));
    assertThat(once.chain()).contains(CHAIN);
    assertThat(decided(once, at(300, 10))).isEqualTo(once);
    assertThat(decided(once, found(Result.PROVEN, at(300, 10), 200), second).proven())
        .contains(new LogRecord.Proven(ago(9), 300));
    LogRecord ended = Copy.with(once, "chain", Optional.of(Copy.with(CHAIN, "ended", true)));
    assertThat(decided(ended, at(400, 0), second).proven()).isEmpty();
  }

  @Test
  @DisplayName("that finds it broken lets it begin with the new backup. No earlier one counts it")
  void broken() {
    StoredBackup second = found(Result.BROKEN, SECOND, 100);
    LogRecord after = decided(record(CHAIN), second, FIRST);

    assertThat(after)
        .isEqualTo(record(new Chain(TIMELINE, "bucket", ago(19), 200, 350, ago(1), false)));
    assertThat(decided(after, second, FIRST)).isEqualTo(after);
    assertThat(ContinuousLog.forRebuild(remembering(second, FIRST), Optional.of(after)))
        .map(Backup::revision)
        .containsExactly(350L, 100L);
    assertThat(LogProofs.areFailing(remembering(second, FIRST))).isTrue();
    assertThat(LogProofs.areFailing(remembering(at(300, 10), second))).isFalse();
    assertThat(decided(record(CHAIN), found(Result.BROKEN, at(400, 0), 100)).chain())
        .contains(new Chain(TIMELINE, "bucket", ago(-1), 400, 400, NOW, false));
  }

  @Test
  @DisplayName("says nothing of another timeline, or of a log that has begun again since")
  void ofAnotherChain() {
    StoredBackup foreign =
        Copy.with(found(Result.BROKEN, SECOND, 100), "timeline", Optional.of("other"));

    assertThat(decided(record(CHAIN), foreign)).isEqualTo(record(CHAIN));
    assertThat(decided(record(CHAIN), found(Result.BROKEN, SECOND, 99))).isEqualTo(record(CHAIN));
  }

  @ParameterizedTest
  @CsvSource({"BROKEN, LOG_BROKEN, broken", "NOT_PROVEN, LOG_NOT_PROVEN, not proven"})
  @DisplayName("that fails does not cost the backup, and gives an Event and a reason")
  void announced(Result result, Reason reason, String words) {
    StoredBackup backup = found(result, SECOND, 100);
    current = Optional.of(attempt(new BackupTry.Stored(backup, Optional.empty())));

    BackupDecision decision = decide(remembering(FIRST));

    assertThat(decision.next().newest()).contains(backup);
    assertThat(decision.warnings())
        .extracting("key", "reason")
        .containsExactly(tuple("log-try", reason));
    BackupCondition condition = BackupCondition.of(goal, decision.next(), NOW);
    assertThat(condition)
        .extracting("backedUp", "overdue", "reason")
        .containsExactly(true, false, reason);
    assertThat(condition.message())
        .endsWith("between revisions 100 and 200 is %s: a cause".formatted(words));
    assertThat(
            BackupCondition.of(goal, remembering(found(Result.PROVEN, SECOND, 100)), NOW).reason())
        .isEqualTo(Reason.BACKED_UP);
  }

  private Optional<LogCheck> ordered(StoredBackup former) {
    var check = Optional.of(new LogCheck(former, 1, EVERY.get()));
    var seen =
        new BackupObservation(
            NOW, goal, cluster, Fact.known(current), requests, Optional.empty(), check);
    return ((BackupDecision.Start) Backups.decide(seen, due()).act()).order().logCheck();
  }

  private LogRecord decided(LogRecord stored, StoredBackup... newestFirst) {
    var seen =
        new LogObservation(
            NOW,
            goal,
            EVERY,
            remembering(newestFirst),
            cluster,
            Optional.empty(),
            Optional.empty());
    return ContinuousLog.decide(seen, Optional.of(stored)).next().orElseThrow();
  }

  private static Optional<LogCheck> next(BackupRecord backups, Chain chain) {
    return LogProofs.next(backups, Optional.of(record(chain)), EVERY);
  }

  private static LogRecord record(Chain chain) {
    return Copy.with(LogRecord.empty(), "chain", Optional.of(chain));
  }

  private static StoredBackup at(long revision, int minutesOld) {
    StoredBackup one = Copy.with(backup(minutesOld), "timeline", Optional.of(TIMELINE));
    return Copy.with(one, "backup", Copy.with(one.backup(), "revision", revision));
  }

  private static StoredBackup found(Result result, StoredBackup by, long after) {
    var proof =
        new LogProof(result, after, by.backup().takenAt().plusSeconds(60), Optional.of("a cause"));
    return Copy.with(by, "logProof", Optional.of(proof));
  }

  private static Instant ago(int minutes) {
    return NOW.minusSeconds(60L * minutes);
  }
}
