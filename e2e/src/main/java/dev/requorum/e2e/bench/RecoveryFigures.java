package dev.requorum.e2e.bench;

import dev.requorum.e2e.scenario.HeldDown;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.e2e.world.BackupBucket;
import java.util.List;

/**
 * Times recoveries of clusters of three, from the end of the grace period. Deletes the clusters.
 */
final class RecoveryFigures {
  private static final int SURVIVOR = 1;

  final Figure writesBack = new Figure("s");
  final Figure allVoters = new Figure("s");

  /** Creates the cluster, and takes two of its members away with their volumes. */
  void loseMajority(TestCluster cluster, Runnable duringRebuild) {
    cluster.start(Setup.SPEC);
    cluster.member(SURVIVOR).put("key", "value");
    RecoveryTimer timer;
    try (HeldDown held = HeldDown.of(cluster, List.of(0, 2))) {
      timer = new RecoveryTimer(cluster.member(SURVIVOR));
      held.awaitRebuilding();
    }
    duringRebuild.run();
    finish(cluster, timer);
  }

  /** Creates the cluster, waits for a backup, and takes all of its volumes away. */
  void loseAllDisks(TestCluster cluster, BackupBucket bucket) {
    cluster.start(Setup.SPEC, bucket.backup("2m"));
    cluster.member(0).put("key", "value");
    cluster.await("a backup has the key", () -> cluster.status().backup.latest.revision >= 2);
    cluster.loseAllDisks();
    finish(cluster, new RecoveryTimer(cluster.member(0)));
  }

  private void finish(TestCluster cluster, RecoveryTimer timer) {
    cluster.awaitPhase("Completed");
    writesBack.add(timer.writesBack());
    allVoters.add(timer.allVoters());
    System.out.printf("up to %s: writes %s, voters %s%n", cluster.name(), writesBack, allVoters);
    cluster.delete();
  }
}
