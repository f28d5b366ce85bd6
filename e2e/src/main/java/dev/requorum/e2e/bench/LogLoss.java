package dev.requorum.e2e.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.clients.Clients;
import dev.requorum.e2e.clients.Operation;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.Party;
import dev.requorum.e2e.world.World;
import dev.requorum.e2e.world.WorldPod;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Strikes a cluster with a continuous log while clients write, and measures how many seconds of
 * acknowledged writes are gone afterwards.
 */
final class LogLoss {
  /** The default. */
  static final Duration EVERY = Duration.ofSeconds(5);

  private static final Duration CUT_OFF = Duration.ofMinutes(1);
  private static final Duration BEFORE_NEXT_SEGMENT = Duration.ofMillis(300);

  private static final Duration BETWEEN_LOSSES = Duration.ofSeconds(10);

  private final boolean podDies;
  private final Figure withoutDisks = new Figure("s");
  private final Figure withSurvivor = new Figure("s");
  private final Figure twice = new Figure("s");

  LogLoss(boolean podDies) {
    this.podDies = podDies;
  }

  void loseAllDisks(LogInBucket log) {
    withoutDisks.add(measure(log, () -> {}, () -> DiskLoss.ofAll(log.cluster())));
  }

  /** Cuts member 1 off from the others, which lose their disks a minute later. */
  void loseAllButStaleMember(LogInBucket log) {
    TestCluster cluster = log.cluster();
    World world = cluster.site().world();
    Party survivor = cluster.member(1).local().party();
    List<WorldPod> others = Stream.of(0, 2).map(one -> cluster.member(one).local()).toList();
    Runnable cut =
        () -> {
          others.forEach(other -> world.cut(survivor, other.party()));
          Uninterruptibles.sleepUninterruptibly(CUT_OFF);
        };
    Runnable loss =
        () -> {
          WorldPod.pauseTogether(others);
          others.forEach(WorldPod::hold);
          cluster.loseDisks(List.of(0, 2));
          others.forEach(WorldPod::release);
          others.forEach(other -> world.heal(survivor, other.party()));
        };
    withSurvivor.add(measure(log, cut, loss));
  }

  /** Loses these disks, and all disks ten seconds after the cluster has begun to serve again. */
  void loseTwice(LogInBucket log, List<Integer> first) {
    TestCluster cluster = log.cluster();
    cluster.change("recovery: {coolDown: 1s}");
    Clients clients = new Clients(cluster);
    SteadyWriter load = new SteadyWriter(cluster.members());
    long between;
    try (clients;
        load) {
      clients.awaitWrites(50, cluster.members());
      try (DiskLoss loss = DiskLoss.of(cluster, first)) {
        loss.awaitRebuilding();
      }
      between = System.nanoTime();
      cluster.await("it serves again", () -> clients.lastAcknowledged().returned() > between);
      Uninterruptibles.sleepUninterruptibly(BETWEEN_LOSSES);
      if (podDies) {
        log.pod().hold();
      }
      DiskLoss.ofAll(cluster);
    }
    log.pod().release();
    cluster.await(
        "the second rebuild",
        () -> {
          DiskLoss.approveDespiteNewVolumes(cluster);
          return cluster.attempts() > 1;
        });
    cluster.awaitCompleted();
    var byLoss =
        clients.operations().stream()
            .collect(Collectors.partitioningBy(one -> one.returned() > between));
    twice.add(byLoss.values().stream().mapToDouble(some -> secondsLost(some, cluster)).sum());
  }

  private double measure(LogInBucket log, Runnable before, Runnable loss) {
    TestCluster cluster = log.cluster();
    Clients clients = new Clients(cluster);
    SteadyWriter load = new SteadyWriter(cluster.members());
    try (clients;
        load) {
      before.run();
      clients.awaitWrites(50, cluster.members());
      if (podDies) {
        killAtWorstMoment(log);
      }
      loss.run();
    }
    log.pod().release();
    cluster.awaitCompleted();
    return secondsLost(clients.operations(), cluster);
  }

  private static void killAtWorstMoment(LogInBucket log) {
    long end = log.end();
    log.cluster().await("another segment", () -> log.end() > end);
    Uninterruptibles.sleepUninterruptibly(EVERY.minus(BEFORE_NEXT_SEGMENT));
    log.pod().hold();
  }

  /**
   * From the first acknowledged write that is missing to the last one. Clients write their own keys
   * once.
   */
  private static double secondsLost(List<Operation> operations, TestCluster cluster) {
    Set<String> kept = cluster.member(0).read("own/").keySet();
    LongSummaryStatistics lost =
        operations.stream()
            .filter(one -> one.answer().isPresent() && one.request().key().startsWith("own/"))
            .filter(one -> !kept.contains(one.request().key()))
            .mapToLong(Operation::returned)
            .summaryStatistics();
    System.out.printf(
        "%s: %d keys are kept, %d lost%n", cluster.name(), kept.size(), lost.getCount());
    return lost.getCount() == 0 ? 0 : (lost.getMax() - lost.getMin()) / 1e9;
  }

  void print() {
    String pod = podDies ? "the log's pod dies too" : "the log's pod lives";
    int aim = 1 + (podDies ? (int) EVERY.toSeconds() : 0);
    if (!withoutDisks.samples.isEmpty()) {
      withoutDisks.printWorst("all disks lost under load, %s: writes lost".formatted(pod), aim);
    }
    if (!twice.samples.isEmpty()) {
      twice.printWorst(
          "two losses ten seconds apart, %s: writes lost".formatted(pod),
          1 + (int) EVERY.toSeconds());
    }
    if (!withSurvivor.samples.isEmpty()) {
      withSurvivor.printWorst(
          "a survivor was cut off for a minute, %s: writes lost".formatted(pod), aim);
    }
  }
}
