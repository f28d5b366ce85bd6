package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.engine.RecoveryEngine;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Watcher;
import dev.requorum.core.model.Watcher.Point;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterTry;

/** A simulated cluster with its operator. A property also fails if the simulator saw any harm. */
@PropertyDefaults(tries = 25)
abstract class OperatedCluster {

  /** The revision of a cluster when {@link #given(Loss)} strikes it. */
  static final long REVISION_AT_LOSS = 4;

  Sandbox world;
  Operator operator;
  boolean harmIsPossible;

  Sandbox given(Operator ofCluster) {
    operator = ofCluster;
    world = operator.world();
    harmIsPossible = false;
    return world;
  }

  Sandbox given(Loss loss) {
    return given(loss.strike());
  }

  Sandbox givenHealthy(int size) {
    return given(Operator.ofSteady(size));
  }

  /** A healthy cluster whose operator reads disks, and compares hashes. */
  Sandbox givenReadable(int size) {
    Operator reading = new Operator(Sandbox.of(size).readingDisks());
    reading.untilSteady();
    return given(reading).startedMembersWait();
  }

  void use(RecoveryPolicy policy) {
    operator = new Operator(world, policy, new RecoveryEngine(world.ports(), TurnListener.none()));
  }

  @AfterTry
  void noHarmWasDone() {
    if (world != null && !harmIsPossible) {
      assertThat(world.wrongs()).isEmpty();
    }
  }

  /** Seconds in which no operator looks. Six are enough for a member to start again. */
  void pass(int seconds) {
    IntStream.range(0, seconds).forEach(second -> world.tick());
  }

  void until(Step step) {
    until(step, incident -> incident.step().equals(Optional.of(step)));
  }

  void until(Reason reason) {
    until(reason, incident -> incident.reason() == reason);
  }

  void until(Object what, Predicate<Incident> holds) {
    operator.until(what.toString(), () -> world.record().incident().filter(holds).isPresent());
  }

  /** Another operator works until it dies at this point of this turn. */
  void operatorDies(int turn, Point point) {
    Operator doomed = operator.watchedBy(Watcher.at(turn, point, () -> fail("killed")));
    assertThatThrownBy(() -> doomed.steps(turn)).hasMessage("killed");
    pass(1);
  }

  /** Asserts that the cluster becomes whole, with so many rebuilds in all. */
  void endsWellAfterAttempts(int attempts) {
    operator.step();
    operator.untilSteady();
    assertThat(world.record().attempts()).isEqualTo(attempts);
  }

  /** Asserts that so many turns do nothing and count no attempt. Returns the last decision. */
  Decision doesNothingFor(int turns) {
    List<String> acts = world.acts();
    int attempts = world.record().attempts();
    operator.steps(turns - 1);
    Decision last = operator.step().decision();
    assertThat(world.acts()).isEqualTo(acts);
    assertThat(world.record().attempts()).isEqualTo(attempts);
    return last;
  }

  void spoilMemberList(boolean empty) {
    if (empty) {
      world.memberListIsEmpty();
    } else {
      world.memberListFails(true);
    }
  }

  Incident incident() {
    return world.record().incident().orElseThrow();
  }

  RecoveryPlan plan() {
    return incident().plan().orElseThrow();
  }

  Survivor survivor() {
    return incident().survivor().orElseThrow();
  }

  DataLoss dataLoss() {
    return incident().dataLoss().orElseThrow();
  }

  /** Each version of each incident that was ever stored, the oldest first. */
  Stream<Incident> everRecorded() {
    return world.recordsStored().stream().flatMap(RecoveryRecord::incidents);
  }

  @Provide
  Arbitrary<Loss> losses() {
    return Arbitraries.of(Loss.ofTwoOutOfThree());
  }

  @Provide
  Arbitrary<Loss> crashes() {
    return losses().filter(loss -> loss.gone().isEmpty());
  }

  /** Losses of a majority of 2 to 9 members, with at least one survivor. */
  @Provide
  Arbitrary<Loss> anySize() {
    return Arbitraries.integers()
        .between(2, 9)
        .flatMap(
            size ->
                Combinators.combine(
                        Arbitraries.shuffle(IntStream.range(0, size).boxed().toList()),
                        Arbitraries.integers().between(size - size / 2, size - 1),
                        Arbitraries.integers().between(0, size),
                        Arbitraries.of(true, false))
                    .as(OperatedCluster::loss));
  }

  private static Loss loss(List<Integer> order, int lost, int goneAtMost, boolean oneIsBehind) {
    int gone = Math.min(lost, goneAtMost);
    return new Loss(
        order.size(),
        Set.copyOf(order.subList(0, gone)),
        Set.copyOf(order.subList(gone, lost)),
        oneIsBehind && order.size() - lost > 1 ? Set.of(order.get(lost)) : Set.of());
  }

  @Provide
  Arbitrary<Step> beforeTheStart() {
    return Arbitraries.of(Step.FENCE, Step.STOP, Step.RESTORE);
  }
}
