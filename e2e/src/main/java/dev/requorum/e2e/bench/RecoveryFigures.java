package dev.requorum.e2e.bench;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.BackupBucket;

/** Times recoveries of clusters of three, and deletes the clusters. */
final class RecoveryFigures {
  final Figure writesBack = new Figure("s");
  final Figure allVoters = new Figure("s");

  /** Creates the cluster, and takes two of its members away with their volumes. */
  void loseMajority(TestCluster cluster, Runnable duringRebuild) {
    cluster.start(Bench.SPEC);
    cluster.member(1).put("key", "value");
    RecoveryTimer timer = RecoveryTimer.loseAllBut(cluster.member(1));
    duringRebuild.run();
    finish(cluster, timer);
  }

  /** Creates the cluster, waits for a backup, and takes all of its volumes away. */
  void loseAllDisks(TestCluster cluster, BackupBucket bucket) {
    cluster.start(Bench.SPEC, bucket.backup("2m"));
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
