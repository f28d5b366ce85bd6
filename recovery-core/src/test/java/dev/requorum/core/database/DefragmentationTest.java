package dev.requorum.core.database;

import static dev.requorum.core.database.Databases.COMPACT;
import static dev.requorum.core.database.Databases.FRAGMENTED;
import static dev.requorum.core.database.Databases.FULL;
import static dev.requorum.core.database.Databases.GOAL;
import static dev.requorum.core.database.Databases.MIB;
import static dev.requorum.core.database.Databases.allOf;
import static dev.requorum.core.database.Databases.withAlarm;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.core.Decision;
import dev.requorum.core.database.Databases.Size;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Look;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The next step of the upkeep")
class DefragmentationTest {

  private UpkeepGoal goal = GOAL;
  private UpkeepRecord record = UpkeepRecord.empty();

  @Test
  @DisplayName(
      "takes followers first, and moves the leadership to the smallest of them before the leader's turn")
  void order() {
    assertThat(step(allOf(FRAGMENTED))).contains("Defragmenting demo-1");
    assertThat(step(Databases.of(FRAGMENTED, COMPACT, FRAGMENTED)))
        .contains("Defragmenting demo-2");
    assertThat(step(Databases.of(FRAGMENTED, new Size(21, 20), COMPACT)))
        .contains("Moving the leadership from demo-0 to demo-2");
    assertThat(step(Databases.of(new Size(30, 10), new Size(50, 50), new Size(40, 40))))
        .contains("Moving the leadership from demo-0 to demo-2");
  }

  @ParameterizedTest(name = "{0}: {1} MiB with {2} in use")
  @CsvSource({
    "half of the file is free, 60, 30, true",
    "less than half is free, 60, 31, false",
    "a tenth of the quota is free, 20, 10, true",
    "less than a tenth is free, 9, 1, false",
    "near the limit a tenth is enough, 85, 75, true",
    "but less is not, 85, 76, false",
    "nothing is free, 95, 95, false"
  })
  @DisplayName(
      "needs free space of a tenth of the quota, and of half the file unless the limit is near")
  void worthIt(String name, long file, long inUse, boolean begins) {
    assertThat(step(allOf(new Size(file, inUse))).isPresent()).isEqualTo(begins);
  }

  @ParameterizedTest(name = "noon is {0}: from {1} until {2}")
  @CsvSource({
    "outside a window over midnight, 22:00, 04:00, false",
    "at the end of a window over midnight, 22:00, 12:01, true",
    "at the start of a window over midnight, 11:00, 04:00, true",
    "the first minute, 12:00, 13:00, true",
    "the first minute after it, 11:00, 12:00, false",
    "before it, 13:00, 14:00, false"
  })
  @DisplayName("waits for its window, unless the database is full")
  void window(String name, LocalTime from, LocalTime until, boolean begins) {
    goal = with(GOAL, "window", Optional.of(new UpkeepGoal.Window(from, until)));

    assertThat(step(allOf(FRAGMENTED)).isPresent()).isEqualTo(begins);
    assertThat(step(withAlarm(FULL, FULL, FULL))).contains("Defragmenting demo-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"2 unreachable", "2 pod runs", "size 5", "1 is corrupt", "0 runs etcd: 3.6.4"})
  @DisplayName(
      "waits for a member that is missing or not Ready, for other work, and for an etcd without known defects")
  void waits(String look) {
    assertThat(step(allOf(FRAGMENTED).but(look))).isEmpty();
  }

  @Test
  @DisplayName("does nothing if the owner has turned it off")
  void off() {
    goal = with(GOAL, "enabled", false);

    assertThat(step(withAlarm(FULL, FULL, FULL))).isEmpty();
  }

  @Test
  @DisplayName("defragments fewer than three members only if the database is full")
  void smallCluster() {
    assertThat(step(Databases.of(FRAGMENTED, FRAGMENTED))).isEmpty();
    assertThat(step(withAlarm(new Size(99, 20)))).contains("Defragmenting demo-0");
  }

  @Test
  @DisplayName(
      "learns from one member of a full cluster what the others can free, and ends the alarm when all have room")
  void full() {
    tried("demo-1", Duration.ofMinutes(1));
    assertThat(step(withAlarm(FULL, COMPACT, FULL))).contains("Defragmenting demo-2");

    Size justEnough = new Size(89, 89);
    assertThat(step(withAlarm(justEnough, justEnough, justEnough)))
        .contains("Ending the alarm NOSPACE");
    assertThat(step(withAlarm(justEnough, justEnough, new Size(90, 89)))).isEmpty();
  }

  @Test
  @DisplayName(
      "tries a full database that frees nothing every five minutes, and only a member without room")
  void reallyFull() {
    tried("demo-1", Duration.ofMinutes(5));
    assertThat(step(withAlarm(FULL, FULL, FULL))).isEmpty();

    tried("demo-1", Duration.ofMinutes(6));
    assertThat(step(withAlarm(new Size(95, 89), new Size(89, 89), new Size(95, 89))))
        .contains("Defragmenting demo-2");
  }

  @Test
  @DisplayName("lets a member rest for twelve hours, or for five minutes if the limit is near")
  void rests() {
    tried("demo-1", Duration.ofHours(12));
    assertThat(step(allOf(FRAGMENTED))).contains("Defragmenting demo-2");
    assertThat(step(allOf(new Size(85, 20)))).contains("Defragmenting demo-1");

    tried("demo-1", Duration.ofMinutes(5));
    assertThat(step(allOf(new Size(85, 20)))).contains("Defragmenting demo-2");
  }

  @ParameterizedTest(name = "{0}: a claim of {1} MiB")
  @CsvSource({
    "no room beside database and WAL, 440, false, LackRoom",
    "room beside database and WAL, 500, false, Defragment",
    "no room beside a full database, 115, true, LackRoom",
    "room beside a full database, 116, true, Defragment"
  })
  @DisplayName("needs room for a copy on the volume. For a full database, the WAL does not count")
  void room(String name, long claim, boolean full, String step) {
    Size size = new Size(95, 20);
    Look look =
        (full ? withAlarm(size, size, size) : allOf(size))
            .volume(1, "capacity", OptionalLong.of(claim * MIB));

    UpkeepStep next = Defragmentation.decide(goal, look.turn(), record).orElseThrow();

    assertThat(next.getClass().getSimpleName()).isEqualTo(step);
    assertThat(next.words()).isEqualTo("Defragmenting demo-1");
    assertThat(next.tried()).contains("demo-1");
  }

  @Test
  @DisplayName("takes no quota that is not positive")
  void invalidQuota() {
    assertThatThrownBy(() -> new Quota(0)).hasMessageStartingWith("a quota must be positive");
  }

  private void tried(String member, Duration ago) {
    record = with(record, "ended", Map.of(member, Look.AT.minus(ago)));
  }

  private Optional<String> step(Look look) {
    return Defragmentation.decide(goal, look.turn(), record).map(UpkeepStep::words);
  }

  @Test
  @DisplayName("does not begin during the alarm CORRUPT, even if the engine has nothing to do")
  void corrupt() {
    Look look = allOf(FRAGMENTED);
    Decision calm = look.turn().decision();
    Turn corrupt = with(look.but("1 is corrupt").turn(), "decision", calm);

    assertThat(Defragmentation.decide(goal, corrupt, record)).isEmpty();
  }
}
