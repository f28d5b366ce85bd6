package dev.requorum.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.record.Backup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D03")
@DisplayName("The voters are to be compared")
class ComparisonScheduleTest {
  private static final Instant CREATED = Instant.parse("2026-01-01T07:30:00Z");
  private static final Instant THIRD_DAY = CREATED.plus(Duration.ofDays(3));

  @Test
  @DisplayName(
      "each day after the first, in the hour that begins with the time of the cluster's creation")
  void daily() {
    BackupRecord none = BackupRecord.empty();
    assertThat(ComparisonSchedule.due(CREATED, none, CREATED.plusSeconds(60))).isEmpty();
    assertThat(ComparisonSchedule.due(CREATED, none, THIRD_DAY.minusSeconds(1))).isEmpty();
    assertThat(ComparisonSchedule.due(CREATED, none, THIRD_DAY.plusSeconds(3599)))
        .contains(THIRD_DAY);
    assertThat(ComparisonSchedule.due(CREATED, none, THIRD_DAY.plusSeconds(3600))).isEmpty();
  }

  @Test
  @DisplayName("unless a backup of the last day has compared them all")
  void backedUp() {
    var notCompared = new StoredBackup.Comparison(Optional.of("compacted"), false, List.of());
    assertThat(due(Duration.ofHours(23), StoredBackup.Comparison.AGREED, THIRD_DAY)).isEmpty();
    assertThat(due(Duration.ofHours(25), StoredBackup.Comparison.AGREED, THIRD_DAY))
        .contains(THIRD_DAY);
    assertThat(due(Duration.ofHours(1), notCompared, THIRD_DAY)).contains(THIRD_DAY);
    assertThat(due(Duration.ofHours(1), notCompared, THIRD_DAY.minusSeconds(1))).isEmpty();
  }

  @Test
  @DisplayName("at once after a backup that found different data")
  void doubt() {
    Instant now = THIRD_DAY.minusSeconds(1);
    assertThat(
            due(
                Duration.ZERO,
                new StoredBackup.Comparison(Optional.empty(), false, List.of("demo-1")),
                now))
        .contains(now);
    assertThat(
            due(
                Duration.ZERO,
                new StoredBackup.Comparison(Optional.of("no majority"), true, List.of()),
                now))
        .contains(now);
  }

  private static Optional<Instant> due(Duration age, StoredBackup.Comparison found, Instant now) {
    StoredBackup backup =
        new StoredBackup(
            new Backup("file", now.minus(age), 7),
            Optional.empty(),
            "3.6.16",
            1,
            OptionalLong.empty(),
            found);
    return ComparisonSchedule.due(CREATED, BackupRecord.empty().withBackups(List.of(backup)), now);
  }
}
