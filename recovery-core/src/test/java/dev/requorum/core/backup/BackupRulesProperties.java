package dev.requorum.core.backup;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.backup.BackupDecision.Await;
import dev.requorum.core.backup.BackupDecision.Discard;
import dev.requorum.core.backup.BackupDecision.Idle;
import dev.requorum.core.backup.BackupDecision.Start;
import dev.requorum.core.model.Look;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.BackupTry;
import dev.requorum.ports.backup.BackupTry.Failed;
import dev.requorum.ports.backup.BackupTry.Running;
import dev.requorum.ports.backup.BackupTry.Starting;
import dev.requorum.ports.backup.BackupTry.Stored;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.BeforeTry;

@Label("Backups")
class BackupRulesProperties extends BackupFixture {

  @BeforeTry
  void reset() {
    goal = HOURLY;
    cluster = Optional.of(Look.of("3 voters").turn());
    current = Optional.empty();
    requests = List.of();
  }

  @Provide
  Arbitrary<BackupTry.Progress> unfinished() {
    return Arbitraries.of(
        new Starting(Optional.empty()),
        new Starting(Optional.of("no node")),
        new Running("step 4"));
  }

  @Property(tries = 100)
  @Tag("B01")
  @Label(
      "A backup counts only when its pod reports that it has restored and stored it, however long the pod runs")
  void countsOnlyWhenStored(
      @ForAll("unfinished") BackupTry.Progress progress,
      @ForAll @IntRange(max = 10_000) int seconds) {
    current = Optional.of(attempt(progress));
    assertThat(decide(due(), NOW.plusSeconds(seconds)).next().backups()).isEqualTo(due().backups());

    current = Optional.of(attempt(new Stored(backup(0), Optional.empty())));
    assertThat(decide(due(), NOW.plusSeconds(seconds)).next().newest()).contains(backup(0));
  }

  @Property
  @Tag("B02")
  @Label(
      "A try of a backup whose pod is evicted, is on a silent node or has passed its deadline fails, and is discarded. After its first failure, a backup that is due is tried again within a minute")
  void givenUpAndRepeated(
      @ForAll("unfinished") BackupTry.Progress progress, @ForAll @IntRange(max = 2) int cause) {
    BackupTry attempt = attempt(progress);
    switch (cause) {
      case 0 -> attempt = with(attempt, "removalDue", Optional.of(NOW.minusSeconds(1)));
      case 1 -> attempt = with(attempt, "deadline", NOW.minusSeconds(1));
      default -> cluster = Optional.of(Look.of("1 node silent").turn());
    }
    current = Optional.of(attempt);

    BackupRecord failed = decide(due()).next();
    assertThat(decide(failed).act()).isEqualTo(new Discard("try"));
    current = Optional.empty();
    assertThat(decide(failed, NOW.plusSeconds(60)).act()).isInstanceOf(Start.class);
  }

  @Property
  @Tag("B02")
  @Label(
      "The result of a backup's try is not lost if the operator dies before it is stored: the try stays until then")
  void survivesTheOperator(@ForAll boolean succeeded) {
    current =
        Optional.of(
            attempt(succeeded ? new Stored(backup(0), Optional.empty()) : new Failed("no space")));

    BackupDecision unstored = decide(due());

    assertThat(unstored.act()).isEqualTo(new Await());
    assertThat(decide(due())).isEqualTo(unstored);
  }

  @Property
  @Tag("B01")
  @Label("No backup begins without a quorum")
  void needsAQuorum(@ForAll boolean looked, @ForAll boolean requested) {
    cluster = looked ? Optional.of(Look.of("lost").turn()) : Optional.empty();
    requests = requested ? List.of(new BackupRequest("mine", false)) : List.of();

    assertThat(decide(due()).act()).isEqualTo(new Idle());
  }

  @Property(tries = 100)
  @Tag("B03")
  @Label(
      "BackedUp is True exactly while the newest backup is younger than twice the interval, whatever the tries since then did")
  void neverLies(
      @ForAll @IntRange(max = 240) int minutesOld, @ForAll @IntRange(max = 3) int failures) {
    BackupRecord record = with(remembering(backup(minutesOld)), "failures", failures);

    assertThat(BackupCondition.of(HOURLY, record, NOW).backedUp()).isEqualTo(minutesOld < 120);
  }

  @Property
  @Tag("B03")
  @Label(
      "A backup is restored from the place where it was stored, or from a copy in the place of today")
  void knowsItsPlace(@ForAll boolean destinationIsValid) {
    goal =
        with(
            HOURLY,
            "place",
            destinationIsValid ? Fact.known(OTHER_BUCKET) : Fact.unknown("it has no bucket"));

    BackupRecord next = decide(remembering(backup(5))).next();

    assertThat(next.source("5.db.gz").place()).contains(BUCKET);
    assertThat(next.source(next.copies(OTHER_BUCKET).get("5.db.gz")))
        .extracting(BackupRecord.Source::file, BackupRecord.Source::place)
        .containsExactly("5.db.gz", Optional.empty());
  }

  @Property(tries = 100)
  @Tag("B04")
  @Label(
      "Retention never deletes the newest three backups, a backup that is later than the one just stored, or that of another cluster")
  void retention(
      @ForAll @Size(max = 30) Set<@IntRange(min = -20, max = 2000) Integer> hoursOld,
      @ForAll @IntRange(min = 1, max = 60) int days) {
    List<BackupName> own =
        Stream.concat(hoursOld.stream(), Stream.of(0))
            .distinct()
            .sorted()
            .map(hours -> name("uid", hours))
            .toList();
    List<BackupName> ofAnother = hoursOld.stream().map(hours -> name("another", hours)).toList();

    List<String> expired =
        new Retention(Duration.ofDays(days))
            .expired(files(Stream.concat(own.stream(), ofAnother.stream())), name("uid", 0));

    Stream<BackupName> laterAndNewestThree = own.stream().limit(own.indexOf(name("uid", 0)) + 3L);
    assertThat(expired)
        .doesNotContainAnyElementsOf(files(Stream.concat(laterAndNewestThree, ofAnother.stream())));
  }

  private static BackupName name(String uid, int hoursOld) {
    return new BackupName("etcd/demo/" + uid + "/", NOW.minus(HOUR.multipliedBy(hoursOld)), 7);
  }

  private static List<String> files(Stream<BackupName> backups) {
    return backups.flatMap(one -> one.files().stream()).toList();
  }

  @Property
  @Tag("B05")
  @Label("No defragmentation begins while a backup is known to begin or to run")
  void goesBeforeUpkeep(@ForAll("unfinished") BackupTry.Progress progress) {
    assertThat(allowsUpkeep(due(), Optional.empty())).isFalse();

    current = Optional.of(attempt(progress));

    assertThat(allowsUpkeep(remembering(backup(5)), Optional.empty())).isFalse();
  }

  @Example
  @Tag("B05")
  @Label(
      "Backups hold up no defragmentation if they are off, if none is due, or if the request for their pod fails")
  void leavesRoomForUpkeep() {
    assertThat(BackupPrecedence.allowsUpkeep(Optional.empty())).isTrue();
    assertThat(allowsUpkeep(remembering(backup(5)), Optional.empty())).isTrue();
    assertThat(allowsUpkeep(due(), Optional.of(new PortFailure("create a pod", "timeout"))))
        .isTrue();
  }

  private boolean allowsUpkeep(BackupRecord stored, Optional<PortFailure> failure) {
    var turn = new BackupTurn(decide(stored), BackupCondition.of(goal, stored, NOW), failure);
    return BackupPrecedence.allowsUpkeep(Optional.of(turn));
  }
}
