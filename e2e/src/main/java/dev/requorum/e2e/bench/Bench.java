package dev.requorum.e2e.bench;

import dev.requorum.e2e.scenario.LocalSite;
import dev.requorum.e2e.scenario.Site;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.e2e.world.World;
import java.io.IOException;

/** {@code make bench}: recoveries by hand and by the operator in turn, and growth. */
public final class Bench {
  private Bench() {}

  public static void main(String[] args) throws IOException {
    int runs = Setup.number("RUNS", 5);
    RecoveryFigures byHand = new RecoveryFigures();
    RecoveryFigures ours = new RecoveryFigures();
    GrowthFigures growth = new GrowthFigures();
    try (Site site = LocalSite.in(World.start())) {
      String namespace = site.createNamespace("bench");
      site.operator(namespace);
      for (int i = 1; i <= runs; i++) {
        try (RecoveryByHand recovery = new RecoveryByHand()) {
          recovery.measure(byHand);
        }
        ours.loseMajority(new TestCluster(site, namespace, "run-" + i), () -> {});
        growth.measure(new TestCluster(site, namespace, "growth-" + i));
      }
    }
    ours.writesBack.printRatio("writes accepted again", "etcd alone", byHand.writesBack, 1.8);
    ours.allVoters.printRatio("three voters again", "etcd alone", byHand.allVoters, 1.5);
    growth.print();
    System.exit(0);
  }
}
