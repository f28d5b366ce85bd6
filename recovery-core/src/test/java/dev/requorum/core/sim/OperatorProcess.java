package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.RecoveryEngine;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One of the operator's two processes: an engine behind a {@link Gate}. */
final class OperatorProcess implements TurnListener {

  private static final int LEASE_SECONDS = 4;
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** What it decided at its last turn. */
  Decision last;

  private final World world;
  private final Seat seat;
  private final RecoveryEngine engine;
  private OperatorProcess other;
  private boolean busy;

  /** The turn that the next one continues, whatever happens in between, as in the real operator. */
  private Optional<Turn> continued = Optional.empty();

  /** False once the other process took a turn, which ends a round of turns. */
  private boolean leads;

  private OperatorProcess(World world, Seat seat) {
    this.world = world;
    this.seat = seat;
    Ports ports = world.ports(seat, () -> world.now().plusSeconds(seat.clockAheadSeconds));
    Gate gate = new Gate(world, seat, () -> other.step());
    engine = new RecoveryEngine(Interceptor.around(ports, gate), this);
  }

  static List<OperatorProcess> pair(World world) {
    OperatorProcess first = new OperatorProcess(world, world.seats.get(0));
    first.other = new OperatorProcess(world, world.seats.get(1));
    first.other.other = first;
    return List.of(first, first.other);
  }

  /** Returns the other process if this one could not renew its Lease. Until then both may turn. */
  OperatorProcess orSuccessor() {
    reschedule();
    other.reschedule();
    if (leaseRanOut() && !other.leaseRanOut()) {
      world.report.count("turns of an operator that took over");
      return other;
    }
    return this;
  }

  private boolean leaseRanOut() {
    return world.kube.silentFor(world.machine(seat.place)) >= LEASE_SECONDS;
  }

  /** Kubernetes creates another pod if the node is gone, or silent for too long. */
  private void reschedule() {
    Machine machine = world.machine(seat.place);
    if (machine.on || (machine.exists && !world.kube.isEvicted(machine))) {
      return;
    }
    for (Machine next : world.kube.machines) {
      if (world.kube.takesPods(next) && next.place != other.seat.place) {
        world.report.count("operators started on another machine");
        seat.place = next.place;
        return;
      }
    }
  }

  /** Takes a turn, and lets the time pass until the next. */
  void step() {
    world.pass(turn());
  }

  /** Takes a turn if it can, and returns for how long it waits then. */
  Duration turn() {
    if (busy || !world.machine(seat.place).on) {
      return RETRY;
    }
    world.report.count("turns of operators");
    Optional<Turn> before = leads ? continued : Optional.empty();
    continued = Optional.empty();
    leads = true;
    other.leads = false;
    busy = true;
    try {
      Optional<Turn> turn =
          before.isPresent()
              ? engine.next(before.get(), Setup.POLICY)
              : engine.turn(world.goal(), Setup.POLICY);
      continued = turn.filter(one -> one.trouble().isEmpty() && acts(one.decision()));
      turn.flatMap(Turn::trouble)
          .ifPresent(trouble -> world.report.detail("%s: %s", seat.name, trouble.message()));
      return turn.map(Turn::recheckAfter).orElse(Duration.ofMillis(10));
    } catch (Gate.Death death) {
      world.report.count("deaths of an operator");
      world.report.detail("%s dies", seat.name);
    } catch (PortFailure failure) {
      world.report.detail("%s fails: %s", seat.name, failure.getMessage());
    } finally {
      busy = false;
    }
    return RETRY;
  }

  private static boolean acts(Decision decision) {
    return !(decision.action() instanceof Action.None);
  }

  @Override
  public void decided(Observation observation, RecoveryRecord before, Decision decision) {
    last = decision;
    String message = decision.message();
    world.forbid(message.length() > Words.LONGEST, "this message is too long: %s", message);
    if (world.report.tells) {
      String action = acts(decision) ? decision.action().getClass().getSimpleName() + ", " : "";
      world.report.detail("%s: %s%s: %s", seat.name, action, decision.reason().word(), message);
    }
  }
}
