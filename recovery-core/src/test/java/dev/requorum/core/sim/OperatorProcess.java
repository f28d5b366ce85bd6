package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.PodBookmarks;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.RecoveryEngine;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Uptime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * One process of the operator. It sees the network from its machine, and dies with it. Its calls
 * get through unless the network or a planned {@link Interruption} stops them.
 */
final class OperatorProcess implements TurnListener, Interceptor, PodBookmarks {

  private static final int LEASE_SECONDS = 4;
  private static final int TURNS_OF_UPKEEP = 20;
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration WHILE_WORKING = Duration.ofSeconds(2);

  private static final class Death extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** The machine that it runs on. */
  int place;

  long clockAheadSeconds;
  Optional<Interruption> interruption = Optional.empty();

  /** The learners when it last asked the members. */
  List<MemberId> learners = List.of();

  /** Those that were far behind then. */
  List<MemberId> learnersBehind = List.of();

  /** Whether a member of another cluster answered then. */
  boolean sawOtherCluster;

  /** Its last look at Kubernetes, if that was stale. */
  Optional<WorkloadView> staleView = Optional.empty();

  /** The look of its last decision, which a turn can take over from the one before. */
  Optional<WorkloadView> decidedOn = Optional.empty();

  /** A round of turns keeps the size that it began with. */
  int sizeOfTurn = Integer.MAX_VALUE;

  /** What it decided at its last turn. */
  Decision last;

  /** Whether a member led then. */
  boolean decidedUnderLeader;

  private final World world;
  private final int number;
  private final String name;

  private Upkeep upkeep;
  private int restarts;
  private int staleLooks;
  private int staleSeconds;
  private boolean busy;
  private Optional<Bookmark> bookmark = Optional.empty();

  /** The turn that the next one continues, whatever happens in between, as in the real operator. */
  private Optional<Turn> continued = Optional.empty();

  /** False once the other process took a turn, which ends a round of turns. */
  private boolean leads;

  OperatorProcess(World world, int number) {
    this.world = world;
    this.number = number;
    name = name(number);
    place = world.setup.place(number);
    upkeep = new Upkeep(world, this);
  }

  Instant now() {
    return world.now().plusSeconds(clockAheadSeconds);
  }

  private Uptime uptime() {
    return new Uptime(name + restarts, Duration.between(Instant.EPOCH, world.now()));
  }

  boolean reachesApiServer() {
    return world.net.talk(place, Network.API);
  }

  static String name(int number) {
    return number % 2 == 0 ? "operator A" : "operator B";
  }

  private OperatorProcess other() {
    return world.operator(number + 1);
  }

  Ports ports(InstantSource clock) {
    KubePorts kube = new KubePorts(world, world.kube, this);
    EtcdPorts etcd = new EtcdPorts(world, this);
    Ports ports =
        new Ports(kube, etcd, etcd, kube, world.records.portOf(this), world.records, clock)
            .remembering(this)
            .pacedBy((cluster, lostAt) -> takePlace());
    return world.readsDisks ? ports.reading(world.diskPods) : ports;
  }

  @Override
  public Optional<Bookmark> find(ClusterRef cluster) {
    return bookmark;
  }

  @Override
  public void keep(ClusterRef cluster, Bookmark next) {
    bookmark = Optional.of(next);
  }

  private OptionalInt takePlace() {
    if (world.turnsWithoutPlace <= 0) {
      return OptionalInt.empty();
    }
    world.report.count("turns without a place for a rebuild");
    return OptionalInt.of(--world.turnsWithoutPlace);
  }

  /** So many of its next looks at Kubernetes are so many seconds old. */
  void lookStale(int seconds, int looks) {
    staleSeconds = seconds;
    staleLooks = looks;
  }

  /** Uses up one stale look, if any is due. */
  Optional<World.Look> staleLook() {
    if (staleLooks <= 0 || staleSeconds > world.looks.size()) {
      return Optional.empty();
    }
    staleLooks--;
    world.report.count("stale looks");
    return Optional.of(world.looks.get(world.looks.size() - staleSeconds));
  }

  /** Returns the other process if this one could not renew its Lease. Until then both may turn. */
  OperatorProcess orSuccessor() {
    reschedule();
    other().reschedule();
    if (leaseRanOut() && !other().leaseRanOut()) {
      world.report.count("turns of an operator that took over");
      return other();
    }
    return this;
  }

  private boolean leaseRanOut() {
    return world.machine(place).silentFor >= LEASE_SECONDS;
  }

  /** Kubernetes creates another pod if the node is gone, or silent for too long. */
  private void reschedule() {
    Machine machine = world.machine(place);
    if (machine.on || (machine.exists && !machine.isEvicted())) {
      return;
    }
    for (Machine next : world.kube.machines) {
      if (next.takesPods() && next.place != other().place) {
        world.report.count("operators started on another machine");
        place = next.place;
        restarts++;
        return;
      }
    }
  }

  /** Takes at most so many turns, until the recovery comes to a step, or else to scaling out. */
  void stepUntil(Optional<Step> step, int turns) {
    Predicate<Incident> reached =
        one -> step.isEmpty() ? one.phase() == Phase.SCALING_OUT : one.step().equals(step);
    stepUntil(() -> world.record().ongoing().filter(reached).isPresent(), turns);
  }

  void stepUntil(BooleanSupplier reached) {
    stepUntil(reached, TURNS_OF_UPKEEP);
  }

  private void stepUntil(BooleanSupplier reached, int turns) {
    for (int turn = 0; turn < turns && !reached.getAsBoolean(); turn++) {
      orSuccessor().step();
    }
  }

  /** Takes a turn, and lets the time pass until the next. */
  void step() {
    world.pass(turn());
  }

  /** Takes a turn if it can, and returns for how long it waits then. */
  Duration turn() {
    if (busy || !world.machine(place).on) {
      return RETRY;
    }
    world.report.count("turns of operators");
    Optional<Turn> before = leads ? continued : Optional.empty();
    continued = Optional.empty();
    leads = true;
    other().leads = false;
    busy = true;
    RecoveryEngine engine =
        new RecoveryEngine(Interceptor.around(ports(this::now).timedBy(this::uptime), this), this);
    try {
      if (before.isEmpty()) {
        upkeep.beforeTurn();
      }
      Optional<Turn> turn =
          before.isPresent()
              ? engine.next(before.get(), world.policy)
              : engine.turn(world.goal(), world.policy);
      continued = turn.filter(one -> one.trouble().isEmpty() && acts(one.decision()));
      turn.flatMap(Turn::trouble)
          .ifPresent(trouble -> world.report.detail("%s: %s", name, trouble.message()));
      Duration wait = turn.map(Turn::recheckAfter).orElse(Duration.ofMillis(10));
      boolean working = continued.isEmpty() && turn.filter(upkeep::afterTurn).isPresent();
      return working ? Collections.min(List.of(wait, WHILE_WORKING)) : wait;
    } catch (Death death) {
      restarts++;
      upkeep = new Upkeep(world, this);
      world.report.count("deaths of an operator");
      world.report.detail("%s dies", name);
    } catch (PortFailure failure) {
      world.report.detail("%s fails: %s", name, failure.getMessage());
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
    decidedOn = Optional.of(observation.workload());
    decidedUnderLeader = !world.leaders().isEmpty();
    sizeOfTurn = observation.goal().size();
    world.lastDecision = decision;
    world.report.decided(decision);
    world.knowable.decided(observation);
    world.approvals.decided(decision);
    world.checks.decided(observation, before, decision);
    world.quota.decided(observation.at(), decision);
    String message = decision.message();
    world.forbid(message.length() > Words.LONGEST, "this message is too long: %s", message);
    if (world.report.tells) {
      String action = acts(decision) ? decision.action().getClass().getSimpleName() + ", " : "";
      world.report.detail("%s: %s%s: %s", name, action, decision.reason().word(), message);
    }
  }

  @Override
  public void recorded(Observation observation, RecoveryRecord before, Decision decision) {
    // A turn that changes nothing stores nothing, and so does not learn that its record is
    // outdated.
    if (!decision.next().equals(before) || before.equals(world.record())) {
      world.knowable.recorded(this);
    }
  }

  @Override
  public Object intercept(Call call) throws Throwable {
    interrupt(call, false);
    boolean throughApi = !(call.target() instanceof EtcdPorts);
    if (throughApi && !world.net.passes(place, Network.API)) {
      return failed(call);
    }
    Object result = call.proceed();
    if (throughApi && !world.net.passes(Network.API, place)) {
      return failed(call);
    }
    interrupt(call, true);
    return result;
  }

  private static Object failed(Call call) {
    if (call.returns(WorkloadView.class)) {
      return new WorkloadView(unknown(), unknown(), unknown(), unknown(), unknown());
    }
    if (call.returns(Fact.class)) {
      return unknown();
    }
    throw new PortFailure(call.name(), "connection refused");
  }

  private static <T> Fact<T> unknown() {
    return Fact.unknown("connection refused");
  }

  private void interrupt(Call call, boolean after) {
    Interruption due = interruption.filter(one -> one.isDue(call, after)).orElse(null);
    if (due == null) {
      return;
    }
    interruption = Optional.empty();
    world.report.count("interruptions");
    world.report.detail("%s: %s", name, due);
    switch (due.how()) {
      case DIES -> throw new Death();
      case DIES_WITH_ITS_MACHINE -> {
        world.kubelets.powerOff(world.machine(place));
        throw new Death();
      }
      case FAILS -> throw new PortFailure(due.point().words, "connection reset");
      case OTHER_TURNS -> {
        world.report.count("turns of two operators at once", due.amount());
        world.knowable.standsStillDuring(
            () -> IntStream.range(0, due.amount()).forEach(turn -> other().step()));
      }
      case TIME_PASSES ->
          world.knowable.standsStillDuring(() -> world.pass(Duration.ofSeconds(due.amount())));
    }
  }
}
