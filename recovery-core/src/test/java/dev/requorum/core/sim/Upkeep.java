package dev.requorum.core.sim;

import dev.requorum.core.backup.BackupEngine;
import dev.requorum.core.backup.BackupGoal;
import dev.requorum.core.backup.BackupPrecedence;
import dev.requorum.core.backup.BackupTurn;
import dev.requorum.core.backup.LogDecision;
import dev.requorum.core.backup.LogEngine;
import dev.requorum.core.database.DatabaseUpkeep;
import dev.requorum.core.database.UpkeepGoal;
import dev.requorum.core.database.UpkeepStep;
import dev.requorum.core.downgrade.DowngradeEngine;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.trust.CaEngine;
import dev.requorum.core.trust.CaReplacement;
import dev.requorum.core.trust.OwnCa;
import dev.requorum.core.upkeep.CalmVolumes;
import dev.requorum.ports.Fact;
import dev.requorum.ports.backup.BackupPods;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogPods;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What one process of the operator does around the turns of its engine, in the order of the real
 * one: the CA before a turn, and the volumes, a downgrade, backups, the log and defragmentation
 * after it. Each subject but the volumes is played once the story has asked for it.
 */
final class Upkeep {

  static final Duration EVERY = Duration.ofSeconds(24);

  private static final Duration LOG_EVERY = Duration.ofSeconds(3);

  private final World world;
  private final OperatorProcess operator;
  private Optional<DatabaseUpkeep> databases = Optional.empty();

  Upkeep(World world, OperatorProcess operator) {
    this.world = world;
    this.operator = operator;
  }

  /** It is made only for a story with defragmentation, because it cannot be copied. */
  private DatabaseUpkeep databases() {
    if (databases.isEmpty()) {
      EtcdPorts etcd = new EtcdPorts(world, operator);
      databases =
          Optional.of(new DatabaseUpkeep(etcd, operator.wrap(Membership.class, etcd), etcd));
    }
    return databases.orElseThrow();
  }

  /** Old backups are deleted within a story. */
  private BackupGoal goal() {
    return new BackupGoal(
        World.CLUSTER,
        "uid",
        Instant.EPOCH,
        EVERY,
        EVERY.multipliedBy(2),
        Fact.known(world.buckets.current));
  }

  void beforeTurn() {
    world
        .versions
        .wanted
        .filter(any -> operator.reachesApiServer())
        .ifPresent(minor -> world.versions.followManifest(minor, operator.now()));
    Certificates cas = world.certificates;
    if (cas.askedSince.isEmpty() || !operator.reachesApiServer()) {
      return;
    }
    Instant now = operator.now();
    Interceptor current = call -> call.isAct() ? call.proceed() : world.kube.view();
    Workload workload = current.wrap(Workload.class, new KubePorts(world, world.kube, operator));
    cas.repair(workload, operator, now);
    CaReplacement<Integer> before = cas.stored;
    OwnCa ca =
        new OwnCa(
            now,
            true,
            new OwnCa.Stored(true, true, false),
            before.trusted().size(),
            !before.newestInUse(),
            Optional.of(cas.createdAt),
            cas.askedSince,
            List.of());
    if (ca.decide() == OwnCa.Step.BEGIN_REPLACEMENT) {
      cas.createdAt = now;
      before = CaReplacement.awaiting(Collections.max(before.newest()) + 1, now, before.trusted());
    }
    String newest = "" + Collections.max(before.newest());

    CaEngine engine = new CaEngine(World.CLUSTER, workload, cas, Certificates.OVERLAP);
    CaReplacement<Integer> next = engine.advance(before, now, cas.named::equals, newest::equals);
    if (!next.equals(cas.stored)) {
      world.report.count(
          world.record().ongoing().isPresent()
              ? "steps of a new CA in an incident"
              : "steps of a new CA");
      world.report.detail("%s", next);
    }
    cas.stored = next;
    cas.handOut();
  }

  /** Returns whether work is under way, for which the next turn comes soon. */
  boolean afterTurn(Turn turn) {
    CalmVolumes.of(turn)
        .filter(any -> operator.reachesApiServer())
        .ifPresent(calm -> new FormerDirectories(world, operator, calm).tend());
    boolean downgrades = world.versions.wanted.isPresent() && downgrade(turn);
    Optional<BackupTurn> backups = world.backsUp ? backUp(turn) : Optional.empty();
    boolean logChanges = world.keepsLog && keepLog(turn);
    Optional<UpkeepStep> step =
        world.defragments
            ? databases().advance(UpkeepGoal.DEFAULT, turn, BackupPrecedence.allowsUpkeep(backups))
            : Optional.empty();
    step.ifPresent(one -> world.report.detail("%s", one.words()));
    boolean backingUp = backups.filter(one -> one.decision().isUnderWay()).isPresent();
    return downgrades || backingUp || logChanges || step.isPresent();
  }

  private boolean downgrade(Turn turn) {
    Ports ports = Interceptor.around(operator.ports(operator::now), operator);
    ClusterVersions versions = world.versions;
    versions.said =
        new DowngradeEngine(ports.workload(), ports.membership())
            .advance(
                turn,
                world.policy,
                versions.wanted.map(ClusterVersions::tag),
                Optional.of(world.buckets.record).filter(any -> world.backsUp));
    versions.said.ifPresent(words -> world.report.detail("downgrade: %s", words));
    return versions.said.isPresent();
  }

  private Optional<BackupTurn> backUp(Turn cluster) {
    if (!operator.reachesApiServer()) {
      return Optional.empty();
    }
    BackupRecord stored = world.buckets.record;
    BackupEngine engine =
        new BackupEngine(operator.wrap(BackupPods.class, world.tries), operator::now);
    BackupTurn turn =
        engine.turn(goal(), stored, Optional.of(cluster), world.backupRequests.open());
    turn.decision().answers().forEach(world.backupRequests::answer);
    world.report.detail(
        "backups: %s. %s",
        turn.decision().act().getClass().getSimpleName(), turn.condition().message());
    if (operator.reachesApiServer() && world.buckets.record.equals(stored)) {
      world.buckets.record = turn.record();
      world.checks.backups.stored(stored, turn, cluster);
    }
    return Optional.of(turn);
  }

  private boolean keepLog(Turn cluster) {
    if (!operator.reachesApiServer()) {
      return false;
    }
    BackupRecord backups = world.buckets.record;
    Optional<LogRecord> stored = world.logs.record;
    Optional<Duration> every = Optional.of(LOG_EVERY).filter(any -> world.asksForLog);
    LogDecision decision =
        new LogEngine(operator.wrap(LogPods.class, world.shippers), operator::now)
            .turn(goal(), every, backups, stored, Optional.of(cluster));
    if (!decision.next().equals(stored) || decision.start().isPresent()) {
      world.report.detail(
          "log: %s", decision.start().isPresent() ? decision.start() : decision.next());
    }
    if (operator.reachesApiServer()
        && world.buckets.record.equals(backups)
        && world.logs.record.equals(stored)) {
      world.buckets.record = decision.backups();
      world.logs.store(decision.next());
    }
    return decision.discard().isPresent() || !decision.backups().equals(backups);
  }
}
