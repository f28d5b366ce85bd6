package dev.requorum.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.record.Backup;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TimelineStart;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("L02")
@DisplayName("The timelines of a cluster that was rebuilt")
class TimelinesTest {
  private static final Backup EARLY = new Backup("early", at(0), 10);
  private static final Backup DISCARDED = new Backup("discarded", at(20), 30);
  private static final TimelineStart WENT_BACK = linked(30, 15, 1030);
  private static final TimelineStart LOST = linked(40, 1035, 2035);
  private static final TimelineStart FURTHER_BACK = linked(50, 12, 3040);
  private static final TimelineStart AHEAD = new TimelineStart("ahead/", at(60), Optional.empty());
  private static final Timelines ALL =
      new Timelines(
          List.of(LOST, AHEAD, WENT_BACK, FURTHER_BACK), List.of(WENT_BACK, LOST.withoutLink()));

  @Test
  @DisplayName("answer a time with the backup of the one that served then")
  void backup() {
    assertThat(ALL.backupFor(time(29), DISCARDED)).isEqualTo("discarded");
    assertThat(ALL.backupFor(time(30), DISCARDED)).isEqualTo("early");
    assertThat(ALL.backupFor(Moment.LATEST, DISCARDED)).isEqualTo("early");
    assertThat(ALL.backupFor(time(35), new Backup("own", at(33), 1030))).isEqualTo("own");
  }

  @Test
  @DisplayName("lead only through those that the data descends from")
  void route() {
    assertThat(ALL.route("early", time(29)).through()).isEmpty();
    assertThat(ALL.route("early", time(45)).through()).containsExactly(WENT_BACK, LOST);
    assertThat(ALL.route("early", Moment.LATEST).through()).containsExactly(FURTHER_BACK);
    assertThat(ALL.route("discarded", Moment.LATEST).links()).isEmpty();
  }

  @Test
  @DisplayName("do not lead through a timeline that is linked to another backup")
  void otherBackup() {
    var other =
        new TimelineStart("other/", at(35), Optional.of(new TimelineStart.Link("own", 32, 1032)));

    assertThat(new Timelines(List.of(WENT_BACK, other, LOST), List.of()).route("early", time(45)))
        .isEqualTo(new Timelines.Route(List.of(WENT_BACK, LOST), Optional.empty()));
  }

  @Test
  @DisplayName("lead through a timeline only once, even if its link has raised no revision")
  void noLoop() {
    TimelineStart notRaised = linked(30, 15, 15);

    assertThat(new Timelines(List.of(notRaised), List.of()).route("early", time(45)).through())
        .containsExactly(notRaised);
  }

  @Test
  @DisplayName("prefer the link in the bucket to the operator's link for the same rebuild")
  void storedLinkFirst() {
    var known =
        new TimelineStart("30/", at(30), Optional.of(new TimelineStart.Link("older", 15, 1030)));

    assertThat(new Timelines(List.of(WENT_BACK), List.of(known)).backupFor(time(35), DISCARDED))
        .isEqualTo("early");
  }

  @Test
  @DisplayName("have no gap after a rebuild whose link is either stored or on record")
  void noGap() {
    List<TimelineStart> linked = List.of(LOST);
    List<TimelineStart> unlinked = List.of(LOST.withoutLink());

    assertThat(new Timelines(linked, unlinked).gapAt(at(45), EARLY)).isEmpty();
    assertThat(new Timelines(unlinked, linked).gapAt(at(45), EARLY)).isEmpty();
  }

  @Test
  @DisplayName("end at a link that only the operator knows")
  void unchecked() {
    var timelines = new Timelines(List.of(WENT_BACK, LOST.withoutLink()), List.of(LOST));

    assertThat(timelines.route("early", Moment.LATEST))
        .isEqualTo(new Timelines.Route(List.of(WENT_BACK), Optional.of(LOST)));
    assertThat(timelines.route("early", Moment.LATEST).links())
        .containsExactly(WENT_BACK.link().orElseThrow(), LOST.link().orElseThrow());
  }

  @Test
  @DisplayName("have a gap from a rebuild without a link until its first backup")
  void gap() {
    assertThat(ALL.gapAt(at(45), EARLY)).isEmpty();
    assertThat(ALL.gapAt(at(60), EARLY)).contains(AHEAD);
    assertThat(ALL.gapAt(at(70), new Backup("own", at(65), 5000))).isEmpty();
  }

  @Test
  @DisplayName("keep the linked backup and their first own one for the whole retention")
  void retention() {
    List<BackupName> all =
        Stream.of(0, 20, 40, 50, 60, 200_000, 200_001, 200_002)
            .map(second -> new BackupName("demo/", at(second), second))
            .toList();
    List<String> files = all.stream().flatMap(one -> one.files().stream()).toList();
    var starts =
        List.of(
            new TimelineStart(
                "next/",
                at(30),
                Optional.of(new TimelineStart.Link(all.get(0).snapshot(), 5, 35))));

    assertThat(new Retention(Duration.ofDays(30)).expired(files, all.get(7), starts))
        .map(file -> BackupName.of(file).orElseThrow())
        .containsOnly(all.get(1), all.get(3));
    assertThat(new Retention(Duration.ofDays(1)).expired(files, all.get(7), starts))
        .isEqualTo(new Retention(Duration.ofDays(1)).expired(files, all.get(7)));
  }

  @Test
  @DisplayName("name a backup by the time of its file, not by the end of its log")
  void words() {
    String file = new BackupName("demo/", at(0), 10).snapshot();

    assertThat(new Backup(file, at(9), 11).inWords())
        .isEqualTo("the backup of 1970-01-01T00:00:00Z with its log");
    assertThat(new Backup(file, at(9), 10).inWords())
        .isEqualTo("the backup of 1970-01-01T00:00:00Z");
  }

  private static TimelineStart linked(int second, long revision, long raisedTo) {
    return new TimelineStart(
        second + "/", at(second), Optional.of(new TimelineStart.Link("early", revision, raisedTo)));
  }

  private static Moment time(int second) {
    return new Moment(Optional.of(at(second)), OptionalLong.empty());
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }
}
