package dev.requorum.e2e.bench;

import dev.requorum.e2e.scenario.HeldDown;
import dev.requorum.e2e.scenario.Stopwatch;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.operator.api.BackupStatus;
import java.time.Instant;
import java.util.List;

/**
 * Times recoveries of clusters of three, from the end of the grace period. Deletes the clusters.
 */
final class RecoveryTimes {
  private static final int SURVIVOR = 1;

  final Figure writesBack = new Figure("s");
  final Figure allVoters = new Figure("s");

  /** Creates the cluster, and takes two of its members away with their volumes. */
  void loseMajority(TestCluster cluster, Runnable duringRebuild) {
    cluster.start(Setup.SPEC);
    cluster.member(SURVIVOR).put("key", "value");
    Stopwatch stopwatch;
    try (HeldDown held = HeldDown.of(cluster, List.of(0, 2))) {
      cluster.awaitPhase("Detecting", "Rebuilding");
      stopwatch = Stopwatch.start(cluster, SURVIVOR, 3);
      held.awaitRebuilding();
    }
    duringRebuild.run();
    finish(cluster, stopwatch);
  }

  /** Creates the cluster, waits for a backup, and takes all of its volumes away. */
  void loseAllDisks(TestCluster cluster, BackupBucket bucket) {
    cluster.start(Setup.SPEC, bucket.backup("2m"));
    cluster.member(0).put("key", "value");
    Await.until(
        "a backup has the key",
        Setup.LIMIT,
        () -> {
          BackupStatus backup = cluster.status().backup;
          return backup != null && backup.latest != null && backup.latest.revision >= 2;
        },
        cluster::describe);
    cluster.loseAllDisks();
    cluster.awaitPhase("Detecting", "Rebuilding");
    finish(cluster, Stopwatch.start(cluster, 0, 3));
  }

  private void finish(TestCluster cluster, Stopwatch stopwatch) {
    cluster.awaitPhase("Completed");
    Instant windowEnd = stopwatch.windowEnd(Setup.GRACE_PERIOD);
    writesBack.addSeconds(windowEnd, stopwatch.writesBack());
    allVoters.addSeconds(windowEnd, stopwatch.allVoters());
    System.out.printf("up to %s: writes %s, voters %s%n", cluster.name(), writesBack, allVoters);
    cluster.delete();
  }
}
