package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The schedule of backups")
class BackupScheduleTest {

  private static final Instant NOW = Instant.parse("2026-12-24T22:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  @DisplayName("has one moment in each interval, and skips those that were missed")
  void next() {
    BackupSchedule schedule = new BackupSchedule("demo", HOUR);

    Instant next = schedule.next(NOW);

    assertThat(next).isAfter(NOW).isBeforeOrEqualTo(NOW.plus(HOUR));
    assertThat(schedule.next(next)).isEqualTo(next.plus(HOUR));
    assertThat(schedule.next(next.plus(Duration.ofDays(3)).plusSeconds(1)))
        .isEqualTo(next.plus(Duration.ofDays(3)).plus(HOUR));
    assertThat(schedule.first(NOW)).isAfter(NOW).isBeforeOrEqualTo(NOW.plusSeconds(300));
  }

  @Test
  @DisplayName("gives a cluster the same moment as release 20269f0 did")
  void sameMoment() {
    assertThat(new BackupSchedule("demo", HOUR).next(NOW)).isEqualTo(NOW.plusSeconds(2890));
  }

  @Test
  @DisplayName("spreads a thousand clusters over the interval")
  void spread() {
    List<Instant> moments =
        IntStream.range(0, 1000)
            .mapToObj(uid -> new BackupSchedule("uid-" + uid, HOUR).next(NOW))
            .toList();

    for (int quarter = 0; quarter < 4; quarter++) {
      Instant begin = NOW.plusSeconds(900L * quarter);
      assertThat(moments)
          .filteredOn(at -> at.isAfter(begin) && !at.isAfter(begin.plusSeconds(900)))
          .hasSizeBetween(180, 320);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 60", "2, 120", "3, 240", "7, 3600", "1000000, 3600"})
  @DisplayName("pauses longer after each failure, up to the interval")
  void retry(int failures, long seconds) {
    assertThat(new BackupSchedule("demo", HOUR).retry(NOW, failures))
        .isEqualTo(NOW.plusSeconds(seconds));
  }
}
