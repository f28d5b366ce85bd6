package dev.requorum.e2e.bench;

import dev.requorum.e2e.scenario.ClusterSite;
import dev.requorum.e2e.scenario.OperatorDeployment;
import dev.requorum.e2e.scenario.OperatorHandle;
import dev.requorum.e2e.scenario.Site;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.e2e.scenario.TestMember;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * {@code make bench CLUSTER=1}: recoveries on the cluster that {@code $KUBECONFIG} names: one that
 * is left alone, one whose operator is replaced in the middle, and many at once.
 */
public final class ClusterBench {
  private static final List<Integer> LOST = List.of(0, 2);
  private static final String NEVER = "etcd-operator: never";

  private final Site site;
  private final String namespace;
  private final RecoveryFigures leftAlone = new RecoveryFigures();
  private final RecoveryFigures restarted = new RecoveryFigures();
  private final RecoveryFigures amongMany = new RecoveryFigures();
  private final Figure allWhole = new Figure("s");
  private final GrowthFigures growth = new GrowthFigures();

  private ClusterBench(Site site) {
    this.site = site;
    this.namespace = site.createNamespace("bench");
  }

  public static void main(String[] args) {
    int runs = Setup.number("RUNS", 3);
    try (Site site = ClusterSite.open()) {
      new ClusterBench(site).run(runs);
    }
    System.exit(0);
  }

  private void run(int runs) {
    try (OperatorHandle operator = site.operator(namespace)) {
      // Each run has its own names: a cluster would take over the volumes of an earlier one.
      for (int i = 1; i <= runs; i++) {
        leftAlone.loseMajority(cluster("run-" + i), () -> {});
        TestCluster cluster = cluster("restart-" + i);
        restarted.loseMajority(cluster, () -> replaceInTheMiddle(operator, cluster));
        growth.measure(cluster("growth-" + i));
        measureMany("many-" + i);
      }
      leftAlone.writesBack.print("writes accepted again, real Kubernetes", NEVER, 5);
      leftAlone.allVoters.print("three voters again, real Kubernetes", NEVER, 12);
      restarted.allVoters.print("the same, operator restarted, real Kubernetes", NEVER, 27);
      amongMany.writesBack.print("writes accepted again while 12 other clusters grow", NEVER, 10);
      allWhole.print(
          "12 clusters lose their majority at once: all whole, with 5 s of grace period",
          NEVER,
          60);
      growth.print();
      TestCluster lookedAt = cluster("looked-at");
      lookedAt.start(Setup.SPEC);
      new OperatorFootprint(new OperatorDeployment(site.client())).print(runs);
    }
    site.deleteNamespace(namespace);
  }

  private static void replaceInTheMiddle(OperatorHandle operator, TestCluster cluster) {
    if (!Set.of("Rebuilding", "ScalingOut").contains(cluster.phase())) {
      throw new IllegalStateException("too late to replace the operator: " + cluster.describe());
    }
    operator.replace();
  }

  /** One cluster recovers while twelve grow. Then the twelve lose their majority at once. */
  private void measureMany(String name) {
    List<TestCluster> many = IntStream.range(0, 12).mapToObj(i -> cluster(name + "-" + i)).toList();
    many.forEach(one -> one.create(Setup.SPEC, "size: 1"));
    many.forEach(TestCluster::awaitHealthy);
    amongMany.loseMajority(
        cluster(name + "-other"), () -> many.forEach(one -> one.change("size: 3")));
    many.forEach(TestCluster::awaitHealthy);

    var members = many.stream().flatMap(one -> one.members(LOST).stream()).toList();
    List<String> lost = members.stream().map(TestMember::name).toList();
    site.holdDown(namespace, lost);
    Instant start = Instant.now();
    members.forEach(member -> member.claim().delete());
    many.forEach(one -> one.awaitPhase("Rebuilding", "ScalingOut"));
    site.release(namespace, lost);
    many.forEach(one -> one.awaitPhase("Completed"));
    allWhole.addSecondsSince(start);
    many.forEach(TestCluster::delete);
  }

  private TestCluster cluster(String name) {
    return new TestCluster(site, namespace, name);
  }
}
