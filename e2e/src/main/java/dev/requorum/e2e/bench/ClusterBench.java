package dev.requorum.e2e.bench;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.ClusterSite;
import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.TestCluster;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * {@code make bench CLUSTER=1}: recoveries on the cluster that {@code $KUBECONFIG} names: one that
 * is left alone, one whose operator is replaced in the middle, and one while others grow. Then the
 * start of the operator, which is all that {@code RUNS=0} measures.
 */
public record ClusterBench(Bench bench) {
  private static final String NEVER = "etcd-operator: never";

  public static void main(String[] args) {
    int runs = Program.number("RUNS", 0, 99_999).orElse(3L).intValue();
    Program.run(() -> new ClusterBench(new Bench(ClusterSite.open())).run(runs));
  }

  private void run(int runs) {
    try (bench.operator) {
      if (runs > 0) {
        measureRecoveries(runs);
      }
      bench.cluster("looked-at").start(Bench.SPEC);
      new OperatorFootprint(new OperatorDeployment(bench.site.client())).print(Math.max(runs, 1));
    }
    bench.site.deleteNamespace(bench.namespace);
  }

  private void measureRecoveries(int runs) {
    RecoveryFigures leftAlone = new RecoveryFigures(bench.applications);
    RecoveryFigures restarted = new RecoveryFigures(bench.applications);
    RecoveryFigures amongMany = new RecoveryFigures(bench.applications);
    for (int i = 1; i <= runs; i++) {
      leftAlone.loseMajority(bench.cluster("run-" + i), () -> {});
      TestCluster cluster = bench.cluster("restart-" + i);
      restarted.loseMajority(cluster, () -> replaceInTheMiddle(cluster));
      bench.measureGrowth(bench.cluster("growth-" + i));
      measureMany("many-" + i, amongMany);
    }
    leftAlone.writesBack.print("writes accepted again, real Kubernetes", NEVER, 5);
    leftAlone.allVoters.print("three voters again, real Kubernetes", NEVER, 12);
    restarted.allVoters.print("the same, operator restarted, real Kubernetes", NEVER, 27);
    amongMany.writesBack.print("writes accepted again while 12 other clusters grow", NEVER, 10);
    bench.printGrowth();
  }

  private void replaceInTheMiddle(TestCluster cluster) {
    if (!Set.of("Rebuilding", "ScalingOut").contains(cluster.phase())) {
      throw new IllegalStateException("too late to replace the operator: " + cluster.describe());
    }
    bench.operator.replace();
  }

  /**
   * One cluster recovers while twelve grow. They have no applications: two cores cannot carry those
   * beside 39 members.
   */
  private void measureMany(String name, RecoveryFigures amongMany) {
    var many = IntStream.range(0, 12).mapToObj(i -> bench.cluster(name + "-" + i)).toList();
    many.forEach(one -> one.create(Bench.SPEC, Application.compacting(), "size: 1"));
    many.forEach(TestCluster::awaitHealthy);

    amongMany.loseMajority(
        bench.cluster(name + "-other"), () -> many.forEach(one -> one.change("size: 3")));
    many.forEach(TestCluster::awaitHealthy);

    many.forEach(TestCluster::delete);
  }
}
