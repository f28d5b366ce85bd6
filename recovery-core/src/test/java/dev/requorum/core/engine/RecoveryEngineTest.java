package dev.requorum.core.engine;

import static dev.requorum.core.model.Expected.assertSays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.core.Action;
import dev.requorum.core.model.Fault;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Table;
import dev.requorum.core.model.Watcher;
import dev.requorum.core.model.Watcher.Point;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecords;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("S06")
@DisplayName("S06: one turn of the engine")
class RecoveryEngineTest {

  private final Sandbox world = Sandbox.of(3);
  private final Operator operator = new Operator(world);

  @Test
  @Tag("S22")
  @DisplayName("the record is stored before the act")
  void recordBeforeAct() {
    List<String> order = new ArrayList<>();
    Watcher watcher =
        (point, decision) ->
            order.add(
                "%s: stored %s, acts %d"
                    .formatted(point, world.record().equals(decision.next()), world.acts().size()));

    operator.watchedBy(watcher).turn();

    assertThat(order)
        .containsExactly(
            "DECIDED: stored false, acts 0",
            "RECORDED: stored true, acts 0",
            "ACTED: stored true, acts 1");
  }

  @Test
  @DisplayName("an update that is lost to somebody else acts and announces nothing")
  void lostUpdate() {
    Watcher rival =
        (point, decision) -> {
          assertThat(point).isEqualTo(Point.DECIDED);
          assertThat(decision.action()).isNotEqualTo(Action.none());
          operator.turn();
        };

    assertThat(operator.watchedBy(rival).turn()).isEmpty();
    assertThat(world.acts()).as("the rival's alone").hasSize(1);
  }

  @Test
  @DisplayName("an act that stores no record is left out if the record was replaced meanwhile")
  void overtaken() {
    operator.untilSteady();
    operator.turn();
    world.askForSize(4);
    RecoveryRecords records = world.ports().records();
    Versioned loaded = records.load(Sandbox.CLUSTER);
    List<String> acts = world.acts();

    records.store(Sandbox.CLUSTER, loaded.record().withOneMoreAttempt(), loaded.version());

    assertThat(operator.engine().turn(world.goal(), Operator.POLICY, loaded)).isEmpty();
    assertThat(world.acts()).isEqualTo(acts);
  }

  @ParameterizedTest
  @CsvSource({"FAILS_BEFORE, NONE, load", "NONE, FAILS_AFTER, store"})
  @DisplayName("a record that cannot be read, or may not be stored, ends the turn before the act")
  void recordFails(Fault load, Fault store, String call) {
    assertThatThrownBy(() -> turn(load, store))
        .isInstanceOf(PortFailure.class)
        .hasMessageContaining(call);
    assertThat(world.acts()).isEmpty();
  }

  @Table(
      """
      FAILS_BEFORE | false | ...connection refused | 1000
      REFUSED      | true  | not now               | 500
      FORBIDDEN    | true  | ...exceeded quota     | 500
      """)
  @DisplayName("an act that fails or is refused, also by a quota, is reported so and soon repeated")
  void trouble(Fault act, boolean refused, String message, long millis) {
    Turn turn = turn(Fault.NONE, Fault.NONE, act);

    assertThat(turn.trouble().orElseThrow().refused()).isEqualTo(refused);
    assertSays(turn.trouble().orElseThrow().message(), message);
    assertThat(turn.recheckAfter()).hasMillis(millis);
    assertThat(turn.record()).isEqualTo(world.record());
  }

  @Test
  @Tag("S09")
  @DisplayName("S09: an announcement that fails is made at the next turn")
  void announcements() {
    operator.untilSteady();
    Loss.TWO_VOLUMES.hit(world);

    assertThat(turn(Fault.NONE, Fault.NONE, Fault.FAILS_BEFORE).trouble()).isPresent();
    assertThat(world.announcements()).isEmpty();
    turn();
    assertThat(world.announcements()).map(Announcement::reason).containsExactly(Reason.QUORUM_LOST);
  }

  @Test
  @Tag("S02")
  @Tag("S11")
  @DisplayName("S02, S11: nothing is told of a healthy cluster, and once that a member is replaced")
  void replaced() {
    operator.untilSteady();
    operator.steps(10);
    assertThat(world.announcements()).isEmpty();

    world.loseVolume(1);
    world.deletePodByForce(1);
    operator.steps(30);

    assertThat(world.isWhole()).isTrue();
    assertThat(world.record().incident()).isEmpty();
    assertThat(world.announcements())
        .map(Announcement::reason)
        .containsExactly(Reason.MEMBER_REPLACED);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("what a member had that was down stays until its loss is acknowledged, seen or not")
  void unseenWrites(Strategy strategy) {
    operator.untilSteady();
    List<String> claims = List.of(world.claimUid(1), world.claimUid(2));
    world.by(strategy).lagBehind(0);
    world.write();

    Loss.TWO_PROCESSES.hit(world);
    operator.steps(200);

    assertThat(world.record().incident().map(Incident::phase)).contains(Phase.COMPLETED);
    assertThat(world.record().volumesToKeep()).as("nobody saw that write").isEmpty();
    assertThat(List.of(world.claimUid(1), world.claimUid(2))).isEqualTo(claims);
  }

  private Turn turn(Fault... faults) {
    return operator.through(Fault.inOrder(List.of(faults))).turn().orElseThrow();
  }
}
