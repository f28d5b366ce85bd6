package dev.requorum.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Table;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.sim.Sandbox;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D07")
@DisplayName("The speed of the disks")
class DiskWatchTest {
  private static final double FAST = 0.004;
  private static final double NEITHER = 0.04;
  private static final double SLOW = 0.2;

  private final Sandbox world = Sandbox.of(3);
  private final Operator operator = new Operator(world);
  private final CountingDisks disks = new CountingDisks();
  private DiskWatch watch;
  private List<String> leaderFirst;

  @BeforeEach
  void measuredOnce() {
    operator.untilSteady();
    Turn turn = operator.step();
    watch =
        new DiskWatch(
            disks, world.ports().membership(), Duration.ofMinutes(2), turn.observation().at());
    leaderFirst =
        turn.assessment().voters().stream()
            .sorted(Comparator.comparing(voter -> !voter.status().orElseThrow().leadsItself()))
            .map(Voter::name)
            .toList();
    assertThat(measure()).isEmpty();
  }

  @Test
  @DisplayName(
      "is slow if more than a tenth of the writes or commits since the last measurement were")
  void slow() {
    write(0, 90, FAST);
    write(0, 10, SLOW);
    assertThat(measure()).singleElement().matches(DiskSpeed::isFast);
    write(0, 89, FAST);
    write(0, 11, SLOW);
    assertThat(measure()).containsExactly(new DiskSpeed(0.128, 0)).allMatch(DiskSpeed::isSlow);
    write(0, 20, FAST);
    disks.commit(leaderFirst.get(0), 19, 0.3);
    assertThat(measure()).singleElement().matches(DiskSpeed::isFast);
    write(0, 20, FAST);
    disks.commit(leaderFirst.get(0), 20, 0.3);
    assertThat(measure()).singleElement().matches(DiskSpeed::isSlow);
  }

  @Test
  @DisplayName("stays as it was until there were 20 writes, and is counted anew after a restart")
  void fewWrites() {
    write(0, 100, FAST);
    measure();
    write(0, 19, SLOW);
    assertThat(measure()).singleElement().matches(DiskSpeed::isFast);
    write(0, 1, SLOW);
    assertThat(measure()).singleElement().matches(DiskSpeed::isSlow);
    disks.restart(leaderFirst.get(0));
    write(0, 20, FAST);
    assertThat(measure()).singleElement().matches(DiskSpeed::isFast);
  }

  @Test
  @DisplayName("is asked for only once in each interval")
  void interval() {
    write(0, 20, SLOW);
    assertThat(watch.measure(operator.step()).speeds()).isEmpty();
  }

  @Table(
      """
      after 119999 ms     | 0
      after 120 s         | 3
      after -120 s        | 3
      after 120 s; 2 down | 0
      """)
  @DisplayName("is asked of so many voters, two minutes after the last time, if all are there")
  void asked(Look look, int voters) {
    assertThat(lastAskedAtLook().measure(look.turn()).counted()).hasSize(voters);
  }

  @Test
  @DisplayName("is not asked of further voters after one has given no answer")
  void silent() {
    disks.silence("demo-1");

    assertThat(lastAskedAtLook().measure(Look.of("after 120 s").turn()).counted())
        .containsOnlyKeys(Look.id(0));
  }

  @Test
  @DisplayName("moves the lead from a slow member to a fast one, at most once in ten minutes")
  void moves() {
    assertThat(moved(SLOW, NEITHER, SLOW)).isEmpty();
    assertThat(moved(NEITHER, FAST, SLOW)).isEmpty();
    assertThat(moved(SLOW, 0.02, FAST)).contains(leaderFirst.get(2));

    assertThat(moved(FAST, FAST, SLOW)).isEmpty();
    world.advance(Duration.ofMinutes(6));
    assertThat(moved(NEITHER, FAST, SLOW)).contains(leaderFirst.get(1));
  }

  @Test
  @DisplayName("moves nothing while a member is missing")
  void notCalm() {
    write(0, 20, SLOW);
    write(1, 20, FAST);
    measure();
    world.breakProcess(Sandbox.CLUSTER.ordinalOf(leaderFirst.get(2)).orElseThrow());
    assertThat(watch.moveLeader(operator.step())).isEmpty();
  }

  private DiskWatch lastAskedAtLook() {
    return new DiskWatch(disks, world.ports().membership(), Duration.ofMinutes(2), Look.AT);
  }

  private Optional<String> moved(double... seconds) {
    IntStream.range(0, seconds.length).forEach(member -> write(member, 20, seconds[member]));
    measure();
    Turn turn = operator.step();
    Optional<String> successor =
        watch.moveLeader(turn).flatMap(turn.assessment()::voter).map(Voter::name);
    operator.steps(3);
    return successor;
  }

  private void write(int member, int times, double seconds) {
    disks.write(leaderFirst.get(member), times, seconds);
  }

  private Collection<DiskSpeed> measure() {
    world.advance(Duration.ofMinutes(2));
    return watch.measure(operator.step()).speeds().values();
  }
}
