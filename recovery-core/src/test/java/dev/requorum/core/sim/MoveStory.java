package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.database.Quota;
import dev.requorum.core.engine.MoveEngine;
import dev.requorum.core.engine.MovePorts;
import dev.requorum.core.engine.MoveTurn;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.move.AllowedHosts;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.MoveRecords;
import dev.requorum.ports.move.SourceEtcd;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Strategy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A move in the simulated world, with the checks of each act. */
final class MoveStory implements Interceptor, TurnListener {
  private static final Map<String, String> LABELS = Map.of("app", "demo");
  private static final int MOST_TURNS = 600;

  final World world;
  final OldCluster old;
  final SourceAnswers answers;
  final KeptMoves moves = new KeptMoves();
  final MoveOwner owner = new MoveOwner(this);
  MoveGoal.NewMembers members =
      new MoveGoal.NewMembers(
          new EtcdRelease(3, 6, 16, ""),
          Quota.DEFAULT.bytes(),
          1 << 30,
          false,
          Optional.empty(),
          false,
          LABELS);
  ClusterGoal cluster;
  AllowedHosts hosts = AllowedHosts.all();
  boolean goesBack;
  boolean awaitsBackup;
  MoveTurn last;

  /** Whether the last turn ended because another process had stored a record. */
  boolean overtaken;

  /** The stages of the last turn, and its calls that change something, in their order. */
  final List<String> stages = new ArrayList<>();

  /** What happens after the next decision, before anything is stored. */
  Optional<Runnable> atNextDecision = Optional.empty();

  /** What happens at each request for a change of the membership. */
  Interceptor atMemberChange = Call::proceed;

  /** What happens to the operator at its next call that changes something. */
  Optional<Interceptor> atNextWrite = Optional.empty();

  private final MoveEngine engine;

  MoveStory(int oldSize, int size, boolean inStatefulSet) {
    this(oldSize, size, inStatefulSet, new Report(false));
  }

  MoveStory(int oldSize, int size, boolean inStatefulSet, Report report) {
    int nodes = OldCluster.FIRST_MACHINE;
    world =
        new World(
            new Setup(
                size,
                Strategy.RESTORE,
                RecoveryWish.Mode.AUTOMATIC,
                false,
                50,
                true,
                nodes,
                nodes - 1,
                Volume.Kind.LOCAL),
            1,
            report);
    world.machine(nodes - 1).cordoned = true;
    world.kube.window = new OrdinalWindow(0, 0);
    world.kube.initialCluster = Optional.of(InitialCluster.sealed());
    cluster = world.goal();
    old = new OldCluster(world, oldSize, inStatefulSet);
    answers = new SourceAnswers(world);
    Ports ports = Interceptor.around(world.operator(0).ports(world::now), this);
    engine =
        new MoveEngine(
            ports,
            new MovePorts(
                ports.probe(),
                ports.membership(),
                wrap(SourceEtcd.class, answers),
                old,
                wrap(MoveRecords.class, moves)),
            this);
    old.supervise();
    world.pass(Duration.ofSeconds(10));
  }

  /** The operator takes a turn, and the time passes until its next one. */
  void turn() {
    Duration wait = Duration.ofSeconds(1);
    List<URI> endpoints = old.pods.stream().map(OldCluster::clientUrl).toList();
    stages.clear();
    try {
      Optional<MoveTurn> turn =
          engine.turn(
              new MoveGoal(
                  cluster, members, endpoints, hosts, owner.approved, goesBack, awaitsBackup),
              world.policy);
      overtaken = turn.isEmpty();
      last = turn.orElse(last);
      wait = turn.flatMap(MoveTurn::members).map(Turn::recheckAfter).orElse(wait);
      world.forbid(
          last.message().length() > Words.LONGEST, "this message is too long: %s", last.message());
    } catch (PortFailure died) {
      world.report.count("deaths of an operator");
    }
    old.supervise();
    world.pass(wait);
  }

  /**
   * The owner does what the operator asks, until this holds after a turn. False if it never does.
   */
  boolean followUntil(BooleanSupplier reached) {
    for (int turn = 0; turn < MOST_TURNS; turn++) {
      turn();
      if (reached.getAsBoolean()) {
        return true;
      }
      owner.follow(last);
    }
    return false;
  }

  boolean isIn(MoveRecord.Phase phase) {
    return moves.stored.filter(move -> move.phase() == phase).isPresent();
  }

  boolean hasEnded() {
    return moves.stored.isPresent() && !isIn(MoveRecord.Phase.MOVING);
  }

  /** The old and the new voters of the leader, such as {@code 3+1}; {@code 0+0} without one. */
  String voters() {
    List<Member> all =
        world.leaders().stream()
            .flatMap(one -> one.data.members.stream())
            .filter(one -> !one.learner())
            .toList();
    long ours = all.stream().filter(one -> World.ordinal(one.podName()) >= 0).count();
    return (all.size() - ours) + "+" + ours;
  }

  @Override
  public void decided(Observation seen, RecoveryRecord before, Decision decision) {
    stages.add("decided");
    world.report.decided(decision);
    world.checks.guards.decided(decision);
    atNextDecision.ifPresent(Runnable::run);
    atNextDecision = Optional.empty();
    world.forbid(
        decision.next().attempts() > before.attempts() && !owner.approvedRebuild,
        "began a rebuild that nobody approved");
    if (decision.action() instanceof Action.Remove remove) {
      world.forbid(
          old.running().anyMatch(one -> one.data.id.equals(remove.member()) && !one.data.foreign),
          "removed an old member that runs");
    }
  }

  @Override
  public void recorded(Observation seen, RecoveryRecord before, Decision decision) {
    stages.add("recorded");
  }

  @Override
  public void acted(Observation seen, RecoveryRecord before, Decision decision) {
    stages.add("acted");
  }

  @Override
  public Object intercept(Call call) throws Throwable {
    world.report.count("calls of " + call.port().getSimpleName());
    if (!call.isAct() && !List.of("store", "replace").contains(call.name())) {
      return call.proceed();
    }
    world.forbid(owner.approved.isEmpty(), "changed something before the approval");
    world.forbid(awaitsBackup && call.isAct(), "changed something before the backup");
    stages.add(call.name());
    Interceptor next =
        atNextWrite.orElse(call.port() == Membership.class ? atMemberChange : Call::proceed);
    atNextWrite = Optional.empty();
    // On the way back, the checks must not take a new member for one that is still wanted.
    world.size = goesBack ? 0 : cluster.size();
    try {
      return next.intercept(call);
    } finally {
      world.size = cluster.size();
    }
  }
}
