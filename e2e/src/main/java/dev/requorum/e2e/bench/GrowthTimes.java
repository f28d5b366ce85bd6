package dev.requorum.e2e.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.fabric8.controlplane.Await;
import java.time.Duration;
import java.time.Instant;

/** Times the growth from one to three members, and from three to five. */
final class GrowthTimes {
  /** With three voters or more, etcd waits only for members that have just joined. */
  private static final Duration SETTLED_AFTER = Duration.ofSeconds(10);

  private final Figure toThree = new Figure("s");
  private final Figure toFive = new Figure("s");

  void measure(TestCluster cluster) {
    cluster.startWith(Setup.manifest(cluster, 1), 1);
    grow(cluster, 3, toThree);
    Instant joined = Instant.parse(cluster.podResource(2).get().getStatus().getStartTime());
    Uninterruptibles.sleepUninterruptibly(
        Duration.between(Instant.now(), joined.plus(SETTLED_AFTER)));
    grow(cluster, 5, toFive);
    cluster.delete();
  }

  private static void grow(TestCluster cluster, int size, Figure figure) {
    Instant start = Instant.now();
    cluster.apply(Setup.manifest(cluster, size));
    Await.until(
        size + " voters", Setup.LIMIT, () -> cluster.voters(0).size() == size, cluster::describe);
    figure.addSeconds(start, Instant.now());
    cluster.awaitHealthy(size, Setup.LIMIT);
  }

  void print() {
    toThree.print("from 1 to 3 voters", "etcd-operator: 15 s", 9);
    toFive.print("from 3 to 5 voters", "etcd-operator: 7 s", 9);
  }
}
