package dev.requorum.core.downgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Fault;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.DowngradeMark;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B11")
@DisplayName("B11: the engine of a downgrade")
class DowngradeEngineTest {

  private static final String NEWER = "v3.6.16";
  private static final String OLDER = "v3.5.36";
  private static final int ROUNDS_AT_MOST = 60;

  private final List<String> acts = new ArrayList<>();
  private Operator operator = Operator.ofSteady(3);
  private Sandbox world = operator.world();

  @AfterEach
  void noHarmWasDone() {
    assertThat(world.wrongs()).isEmpty();
  }

  @Test
  @DisplayName("enables etcd's downgrade, changes the image, cancels, and then removes the mark")
  void goesBack() {
    begin();

    until(OLDER, () -> world.statefulSet().downgrade().isEmpty());

    assertThat(acts)
        .containsExactly("EnableDowngrade", "SetVersion", "CancelDowngrade", "SetVersion");
    assertThat(world.statefulSet().imageTag()).contains(OLDER);
    assertThat(world.isRolledOut()).isTrue();
  }

  @Test
  @DisplayName("says what it does, and then what it waits for")
  void reports() {
    begin();

    assertThat(round(OLDER)).contains("Enabling etcd's downgrade to 3.5");
    assertThat(round(OLDER)).contains("Waiting until all members report the storage version 3.5");
    assertThat(acts).containsExactly("EnableDowngrade");
  }

  @Test
  @DisplayName("says why etcd refused to enable or to cancel its downgrade")
  void refusedByEtcd() {
    begin();

    assertThat(round(OLDER, Fault.REFUSED)).contains("Enabling etcd's downgrade to 3.5: not now");
    round(OLDER);
    assertThat(round(NEWER, Fault.REFUSED).orElseThrow())
        .startsWith("Canceling etcd's downgrade")
        .endsWith(": not now");
  }

  @Test
  @DisplayName("says why Kubernetes refused the image")
  void refusedByKubernetes() {
    begin();

    assertThat(round("v3.6.17", Fault.REFUSED)).contains("Calling the downgrade off: not now");
  }

  @Test
  @DisplayName("keeps the mark until etcd has canceled its downgrade")
  void keepsMark() {
    String refused = "All members run etcd 3.6: not now";
    begin();

    assertThat(round(NEWER, Fault.REFUSED)).contains(refused);
    assertThatThrownBy(() -> round(NEWER, Fault.FAILS_BEFORE)).isInstanceOf(PortFailure.class);
    assertThat(round(NEWER, Fault.NONE, Fault.REFUSED)).contains(refused);
    assertThat(world.statefulSet().downgrade()).isPresent();

    assertThat(round(NEWER)).contains("All members run etcd 3.6");
    assertThat(world.statefulSet().downgrade()).isEmpty();
    assertThat(world.statefulSet().imageTag()).contains(NEWER);
  }

  @Test
  @DisplayName("returns to the newer image for a rebuild, and pauses for downGracePeriod")
  void pauses() {
    begin();
    until(OLDER, () -> hasImage(OLDER));
    List.of(1, 2).forEach(world::loseVolume);

    Turn last = until(OLDER, () -> hasImage(NEWER));

    Instant end = last.observation().at().plus(Operator.POLICY.downGracePeriod());
    assertThat(world.statefulSet().downgrade().map(DowngradeMark::notBefore))
        .contains(end.truncatedTo(ChronoUnit.SECONDS));
  }

  @Test
  @DisplayName("does nothing in a cluster without a mark")
  void noMark() {
    assertThat(round(OLDER)).isEmpty();
    assertThat(acts).isEmpty();
  }

  @Test
  @DisplayName("cancels etcd's downgrade in a cluster of one without a mark")
  void leftOver() {
    operator = Operator.ofSteady(1);
    world = operator.world();
    begin();
    round(OLDER);
    setMark(Optional.empty());

    assertThat(round(NEWER)).isEmpty();
    assertThat(round(NEWER)).isEmpty();
    assertThat(acts).containsExactly("EnableDowngrade", "CancelDowngrade");
  }

  private void begin() {
    setMark(Optional.of(DowngradeMark.beginning(NEWER, world.ports().clock().instant())));
  }

  private void setMark(Optional<DowngradeMark> mark) {
    assertThat(
            world.ports().workload().setVersion(Sandbox.CLUSTER, world.statefulSet(), NEWER, mark))
        .isEqualTo(Outcome.done());
  }

  private boolean hasImage(String tag) {
    return world.statefulSet().imageTag().equals(Optional.of(tag));
  }

  /** Returns the turn of the last round. */
  private Turn until(String wanted, BooleanSupplier reached) {
    for (int round = 0; round < ROUNDS_AT_MOST; round++) {
      Turn turn = operator.step();
      advance(turn, wanted);
      if (reached.getAsBoolean()) {
        return turn;
      }
    }
    throw new AssertionError("The downgrade is stuck after " + world.acts());
  }

  private Optional<String> round(String wanted, Fault... faults) {
    return advance(operator.step(), wanted, faults);
  }

  private Optional<String> advance(Turn turn, String wanted, Fault... faults) {
    int before = world.acts().size();
    Ports ports = Interceptor.around(world.ports(), Fault.inOrder(List.of(faults)));
    Optional<String> message =
        new DowngradeEngine(ports.workload(), ports.membership())
            .advance(turn, Operator.POLICY, Optional.of(wanted), Optional.empty());
    world.acts().stream().skip(before).forEach(acts::add);
    world.tick();
    return message;
  }
}
