package dev.requorum.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.RecoveryEngine;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.record.Phase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** An engine at work on a world: it turns, waits as long as it wants to, and the world moves on. */
public record Operator(Sandbox world, RecoveryPolicy policy, RecoveryEngine engine) {

  /** Patient enough to see the window, short enough for thousands of runs. */
  public static final RecoveryPolicy POLICY =
      RecoveryPolicy.defaults()
          .withWindows(Duration.ofSeconds(5), Duration.ofSeconds(9))
          .withLimits(new AttemptLimits(10, Duration.ofMillis(1), Duration.ofMillis(1)), 1000);

  private static final int TURNS_AT_MOST = 600;

  public Operator(Sandbox world) {
    this(world, POLICY, new RecoveryEngine(world.ports(), TurnListener.none()));
  }

  /** The operator of a healthy cluster in which nothing is left to do. */
  public static Operator ofSteady(int size) {
    Operator operator = new Operator(Sandbox.of(size));
    operator.untilSteady();
    return operator;
  }

  /** Another operator of the same world, whose calls of ports are intercepted. */
  public Operator through(Interceptor interceptor) {
    Ports ports = Interceptor.around(world.ports(), interceptor);
    return new Operator(world, policy, new RecoveryEngine(ports, TurnListener.none()));
  }

  /** Another operator of the same world, which tells the watcher how far a turn is. */
  public Operator watchedBy(Watcher watcher) {
    return new Operator(world, policy, new RecoveryEngine(world.ports(), watcher));
  }

  /** One turn; the world and its clock stand still. */
  public Optional<Turn> turn() {
    return engine.turn(world.goal(), policy);
  }

  /** One turn, and what happens until the next. A turn that was lost is taken again. */
  public Turn step() {
    Turn turn = turn().or(this::turn).orElseThrow(() -> new AssertionError("lost twice in a row"));
    assertThat(turn.decision().message()).hasSizeLessThanOrEqualTo(Words.LONGEST);
    world.advance(turn.recheckAfter());
    world.tick();
    return turn;
  }

  public void steps(int count) {
    IntStream.range(0, count).forEach(turn -> step());
  }

  /** Goes on until it holds; an error that shows the record where it never does. */
  public void until(String what, BooleanSupplier holds) {
    for (int i = 0; i < TURNS_AT_MOST; i++) {
      if (holds.getAsBoolean()) {
        return;
      }
      step();
    }
    throw new AssertionError(
        "never came to be: %s%nrecord: %s%nacts: %s%nset: %s"
            .formatted(what, world.record().incident(), world.acts(), world.statefulSet()));
  }

  /** Until all is as it was asked for, nothing is open, and nothing is left to do. */
  public void untilSteady() {
    until(
        "a steady cluster",
        () ->
            world.record().ongoing().isEmpty()
                && world.isWhole()
                && world.initialCluster().filter(c -> c.isSealed()).isPresent()
                && !world.statefulSet().armed()
                && world.record().lastKnown().bootstrapped());
    steps(3);
  }

  public void untilPhase(Phase phase) {
    until(
        phase.word(),
        () -> world.record().incident().filter(in -> in.phase() == phase).isPresent());
  }
}
