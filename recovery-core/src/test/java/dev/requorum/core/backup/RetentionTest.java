package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Of the backups of a cluster")
class RetentionTest {

  private static final Instant NOW = Instant.parse("2026-12-23T12:00:00Z");

  @ParameterizedTest(name = "{0}: {1} of {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          none                                  |                   |
          all of the last day                   | 23T11 23T10 23T01 22T13 | 23T11 23T10 23T01 22T13
          the newest of each day before         | 23T11 22T23 21T23 20T05 | 23T11 22T23 21T23 21T22 21T01 20T05 20T04
          nothing older than the retention      | 23T11 22T23 21T23 | 23T11 22T23 21T23 16T12 16T11 15T23
          always three, also of one day         | 10T03 10T02 10T01 | 10T03 10T02 10T01 10T00 09T23
          all if there are fewer                | 01T03 01T02       | 01T03 01T02
          those of a clock that was ahead       | 24T11 23T11 22T23 21T23 | 24T11 23T11 22T23 21T23 21T22
          """)
  @DisplayName("are kept")
  void kept(String what, String kept, String all) {
    assertThat(new Retention(Duration.ofDays(7)).kept(backups(all), NOW))
        .hasSameElementsAs(backups(kept));
  }

  private static List<BackupName> backups(String times) {
    return times == null
        ? List.of()
        : Arrays.stream(times.split(" ")).map(RetentionTest::backup).toList();
  }

  private static BackupName backup(String time) {
    return backup(Instant.parse("2026-12-%s:00:00Z".formatted(time)));
  }

  private static BackupName backup(Instant takenAt) {
    return new BackupName("default/demo/uid/", takenAt, takenAt.getEpochSecond());
  }

  @Test
  @DisplayName("one of each day is left if the others are deleted hour by hour")
  void hourByHour() {

    List<BackupName> backups = new ArrayList<>();
    for (int hour = 0; hour < 60 * 24; hour++) {
      Instant now = NOW.plus(Duration.ofHours(hour));
      backups.add(0, backup(now));
      backups.retainAll(new Retention(Duration.ofDays(30)).kept(backups, now));
    }

    var days = backups.stream().map(one -> one.takenAt().truncatedTo(ChronoUnit.DAYS));
    assertThat(days.distinct()).hasSizeBetween(30, 31);
    assertThat(backups).hasSizeBetween(24 + 28, 24 + 30);
  }

  @Test
  @DisplayName("those that expire lose their description first, and halves of older ones go, too")
  void expired() {
    BackupName stored = backup("23T12");
    BackupName later = backup("23T13");
    BackupName ofTheSameSecond = new BackupName(stored.directory(), stored.takenAt(), 1);
    BackupName ofAnotherCluster = new BackupName("default/demo/other/", Instant.EPOCH, 1);
    List<String> files =
        new ArrayList<>(
            List.of(
                "notes.txt",
                backup("23T11").snapshot(),
                later.snapshot(),
                ofTheSameSecond.snapshot()));
    Stream.of(
            backup("23T14"),
            stored,
            backup("03T00"),
            backup("02T00"),
            backup("01T00"),
            ofAnotherCluster)
        .forEach(one -> files.addAll(one.files()));

    assertThat(new Retention(Duration.ofDays(7)).expired(files, stored))
        .containsExactly(
            "default/demo/uid/20261223T110000Z-1798023600.db.gz",
            "default/demo/uid/20261201T000000Z-1796083200.json",
            "default/demo/uid/20261201T000000Z-1796083200.db.gz");
  }

  @Test
  @DisplayName(
      "one of exactly a day ago is thinned out, and one as old as the retention is deleted")
  void borders() {
    assertThat(
            new Retention(Duration.ofDays(7)).kept(backups("23T11 23T10 22T13 22T12 16T12"), NOW))
        .hasSameElementsAs(backups("23T11 23T10 22T13"));
  }
}
