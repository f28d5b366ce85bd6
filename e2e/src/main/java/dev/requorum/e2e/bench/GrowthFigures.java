package dev.requorum.e2e.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.scenario.TestCluster;
import java.time.Duration;
import java.time.Instant;

/** Times the growth from one to three members, and from three to five. */
final class GrowthFigures {
  /** With three voters or more, etcd waits only for members that have just joined. */
  private static final Duration SETTLED_AFTER = Duration.ofSeconds(10);

  private final Figure toThree = new Figure("s");
  private final Figure toFive = new Figure("s");

  void measure(TestCluster cluster) {
    cluster.start(Setup.SPEC, "size: 1");
    grow(cluster, 3, toThree);
    Instant joined = Instant.parse(cluster.member(2).pod().get().getStatus().getStartTime());
    Uninterruptibles.sleepUninterruptibly(
        Duration.between(Instant.now(), joined.plus(SETTLED_AFTER)));
    grow(cluster, 5, toFive);
    cluster.delete();
  }

  private static void grow(TestCluster cluster, int size, Figure figure) {
    Instant start = Instant.now();
    cluster.change("size: " + size);
    cluster.await(size + " voters", () -> cluster.member(0).voters().size() == size);
    figure.addSecondsSince(start);
    cluster.awaitHealthy();
  }

  void print() {
    toThree.print("from 1 to 3 voters", "etcd-operator: 15 s", 9);
    toFive.print("from 3 to 5 voters", "etcd-operator: 7 s", 9);
  }
}
