package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("A cluster with a continuous log, and its status")
class LogConditionProperties extends BackupFixture {
  private static final long ALL = Long.MAX_VALUE;
  private static final long SOME = 0;
  private final String timeline = goal.timeline(cluster.orElseThrow());
  private BackupRecord backups = backedUp(120);

  @Property
  @Tag("L03")
  @Label(
      "A continuous log that lacks writes and is more than 70 s late is said to be behind, with the seconds that would be lost, even if its pod says nothing")
  void behind(
      @ForAll @IntRange(min = 1, max = 300) int every,
      @ForAll @IntRange(min = 71, max = 3600) int late,
      @ForAll boolean troubled) {
    int age = troubled ? late : every + late;
    LogCondition condition = of(log(age, SOME, troubled), every);

    assertThat(condition.reason()).isEqualTo(Reason.LOG_BEHIND);
    assertThat(Integer.parseInt(condition.message().replaceAll("[^0-9]", "")))
        .isBetween(age, age + 10);
  }

  @Property
  @Tag("L03")
  @Label(
      "The condition of a continuous log without trouble does not change while the log keeps up, or while nothing is written")
  void calm(@ForAll @IntRange(min = 1, max = 300) int every, @ForAll @IntRange(max = 70) int late) {
    assertThat(of(log(every + late, SOME, false), every))
        .isEqualTo(of(log(3600, ALL, false), every))
        .returns(Reason.LOG_CURRENT, LogCondition::reason);
  }

  @Example
  @Tag("L03")
  @Label(
      "The writes that a continuous log puts at risk are none if it has all, those since a later backup, or all if there is no backup")
  void atRisk() {
    assertThat(of(log(600, ALL, true), 5).message()).contains("has all writes so far", "no bucket");
    assertThat(of(log(600, 40, true), 5).message())
        .as("it ends with the revision of the members")
        .contains("has all writes so far");
    backups = remembering(backup(120));
    assertThat(of(log(600, ALL, true), 5).message())
        .as("it continues no backup")
        .contains("up to 7210 seconds");
    backups = backedUp(1);
    assertThat(of(log(600, SOME, true), 5).message()).contains("up to 70 seconds");
    backups = BackupRecord.empty();
    assertThat(of(log(600, ALL, true), 5).message()).contains("all data");
    assertThat(
            of(
                    Copy.with(
                        LogRecord.empty(), "snapshotDueAfter", Optional.of(NOW.minusSeconds(90))),
                    5)
                .message())
        .contains("all data");
  }

  @Example
  @Tag("L03")
  @Label(
      "A continuous log is called neither current nor behind when it starts, when its trouble is new, or without a quorum")
  void unconfirmed() {
    assertThat(of(LogRecord.empty(), 5).reason()).isEqualTo(Reason.LOG_UNCONFIRMED);
    assertThat(of(log(70, SOME, true), 5).reason()).isEqualTo(Reason.LOG_UNCONFIRMED);
    cluster = Optional.of(Look.of("lost").turn());
    assertThat(of(log(600, SOME, true), 5).reason()).isEqualTo(Reason.LOG_UNCONFIRMED);
  }

  private BackupRecord backedUp(int minutesAgo) {
    StoredBackup stored = Copy.with(backup(minutesAgo), "timeline", Optional.of(timeline));
    return remembering(Copy.with(stored, "backup", Copy.with(stored.backup(), "revision", 0L)));
  }

  private LogRecord log(int secondsOld, long revision, boolean troubled) {
    var chain =
        new LogRecord.Chain(
            timeline, "bucket", Instant.EPOCH, 0, revision, NOW.minusSeconds(secondsOld), false);
    return new LogRecord(
        Optional.of(chain),
        Optional.empty(),
        OptionalLong.empty(),
        Optional.of("no bucket").filter(any -> troubled));
  }

  private LogCondition of(LogRecord log, int every) {
    return LogCondition.of(
        new LogObservation(
            NOW,
            goal,
            Optional.of(Duration.ofSeconds(every)),
            backups,
            cluster,
            Optional.empty(),
            Optional.empty()),
        log);
  }
}
