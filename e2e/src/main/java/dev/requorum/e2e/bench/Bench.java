package dev.requorum.e2e.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.application.Applications;
import dev.requorum.e2e.fixture.Damage;
import dev.requorum.e2e.fixture.LocalSite;
import dev.requorum.e2e.fixture.OperatorHandle;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.World;
import java.time.Duration;
import java.time.Instant;

/**
 * A namespace with an operator, in which benchmarks run. Its own part of {@code make bench} is
 * recoveries by hand and by the operator in turn, a damaged member, and growth.
 */
public final class Bench {
  static final String VERSION = Site.setting("ETCD_VERSION").orElse(TestCluster.VERSION);
  static final String SPEC = "version: " + VERSION + ", recovery: {downGracePeriod: 60s}";

  /** With three voters or more, etcd waits only for members that have just joined. */
  private static final Duration SETTLED_AFTER = Duration.ofSeconds(10);

  final Site site;
  final String namespace;
  final OperatorHandle operator;
  final Applications applications = new Applications();
  private final Figure toThree = new Figure("s");
  private final Figure toFive = new Figure("s");

  Bench(Site site) {
    this.site = site;
    namespace = site.createNamespace("bench");
    operator = site.operator(namespace);
  }

  /** In a new local world, whose pods start with a class data archive, as those of the image do. */
  static Bench forPods() {
    World world = World.start();
    Bench bench = new Bench(LocalSite.in(world));
    TestCluster rehearsal = bench.cluster("rehearsal");
    rehearsal.start(SPEC, "size: 1");
    rehearsal.delete();
    world.archiveClasses();
    return bench;
  }

  public static void main(String[] args) {
    int runs = Program.count("RUNS", 5);
    Program.run(() -> new Bench(LocalSite.in(World.start())).compare(runs));
  }

  private void compare(int runs) {
    RecoveryFigures byHand = new RecoveryFigures(applications);
    RecoveryFigures ours = new RecoveryFigures(applications);
    Figure replaced = new Figure("s");
    for (int i = 1; i <= runs; i++) {
      try (RecoveryByHand recovery = new RecoveryByHand()) {
        recovery.measure(byHand);
      }
      ours.loseMajority(cluster("run-" + i), () -> {});
      measureDamage(cluster("damage-" + i), replaced);
      measureGrowth(cluster("growth-" + i));
    }
    ours.writesBack.printRatio("writes accepted again", "etcd alone", byHand.writesBack, 1.8);
    ours.allVoters.printRatio("three voters again", "etcd alone", byHand.allVoters, 1.5);
    replaced.print("a damaged member is replaced", "", 60);
    printGrowth();
  }

  private void measureDamage(TestCluster cluster, Figure replaced) {
    applications.start(cluster, SPEC);
    TestMember damaged = cluster.member(2);
    String formerId = damaged.status().memberId();
    Instant start = Instant.now();
    Damage.ZEROED_PAGES.strike(damaged);
    damaged.awaitReplaced(formerId);
    replaced.addSecondsSince(start);
    applications.delete(cluster);
  }

  /** Use each name once: a cluster would take over the volumes of an earlier one. */
  TestCluster cluster(String name) {
    return new TestCluster(site, namespace, name);
  }

  void measureGrowth(TestCluster cluster) {
    applications.start(cluster, SPEC, "size: 1");
    grow(cluster, 3, toThree);
    Instant joined = Instant.parse(cluster.member(2).pod().get().getStatus().getStartTime());
    Uninterruptibles.sleepUninterruptibly(
        Duration.between(Instant.now(), joined.plus(SETTLED_AFTER)));
    grow(cluster, 5, toFive);
    applications.delete(cluster);
  }

  private static void grow(TestCluster cluster, int size, Figure figure) {
    Instant start = Instant.now();
    cluster.change("size: " + size);
    cluster.await(size + " voters", () -> cluster.member(0).voters().size() == size);
    figure.addSecondsSince(start);
    cluster.awaitHealthy();
  }

  void printGrowth() {
    toThree.print("from 1 to 3 voters", "etcd-operator: 15 s", 9);
    toFive.print("from 3 to 5 voters", "etcd-operator: 7 s", 9);
  }
}
