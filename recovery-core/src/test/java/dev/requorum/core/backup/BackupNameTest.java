package dev.requorum.core.backup;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Of the backups in a bucket")
class BackupNameTest {

  @Test
  @DisplayName("a new cluster begins with the newest that is not later than the time it names")
  void newest() {
    Instant noon = Instant.parse("2026-12-23T12:00:00Z");
    BackupName morning = new BackupName("default/demo/uid/", noon.minusSeconds(3600), 5);
    BackupName atNoon = new BackupName("default/demo/uid/", noon, 7);
    BackupName evening = new BackupName("default/demo/uid/", noon.plusSeconds(3600), 9);

    assertThat(BackupName.newest(List.of(morning, evening, atNoon), noon)).contains(atNoon);
    assertThat(BackupName.newest(List.of(evening), noon)).isEmpty();
  }

  @Test
  @DisplayName("only files with the ending of a description or a snapshot belong to one")
  void endings() {
    String name = "default/demo/uid/20261223T120000Z-7";
    assertThat(List.of(".json", ".db.gz", ".db.zst", ".db.gz.age", ".db.zst.age"))
        .allMatch(ending -> BackupName.of(name + ending).isPresent());
    assertThat(List.of("", ".db", ".json.age", ".old.db.gz"))
        .noneMatch(ending -> BackupName.of(name + ending).isPresent());
  }

  @Test
  @DisplayName(
      "a restore to a moment begins with the newest that was complete by then, and reads no other description than it must")
  void upToMoment() {
    Instant noon = Instant.parse("2026-12-23T12:00:00Z");
    List<BackupName> all =
        List.of(-3600, -10, 10, -7200).stream()
            .map(
                second ->
                    new BackupName("default/demo/uid/", noon.plusSeconds(second), 10_000 + second))
            .toList();
    List<Long> read = new ArrayList<>();
    Function<BackupName, BackupDescription> savedInAMinute =
        name -> {
          read.add(name.revision());
          var description =
              new BackupDescription(
                  1,
                  "default",
                  "demo",
                  "uid",
                  name.snapshot(),
                  name.takenAt(),
                  name.revision(),
                  "3.6.16",
                  1,
                  1,
                  "",
                  0);
          return with(description, "savedBy", Optional.of(name.takenAt().plusSeconds(60)));
        };

    assertThat(
            BackupName.newest(
                all,
                Instant.MAX,
                new Moment(Optional.of(noon), OptionalLong.empty()),
                savedInAMinute))
        .map(BackupDescription::revision)
        .contains(6400L);
    assertThat(read).containsExactly(9990L, 6400L);
    assertThat(
            BackupName.newest(
                all,
                Instant.MAX,
                new Moment(Optional.empty(), OptionalLong.of(9990)),
                savedInAMinute))
        .map(BackupDescription::revision)
        .contains(9990L);
  }
}
