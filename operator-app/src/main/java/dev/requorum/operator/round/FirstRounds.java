package dev.requorum.operator.round;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.resources.api.EtcdCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Lets clusters that look troubled go first when an operator starts, and all clusters need a round.
 * The first rounds of the others get half of the threads. A cluster that finds these taken asks
 * again later, so it stands in no queue before a troubled one.
 *
 * <p>It sends no request. Safe for use by many threads.
 */
final class FirstRounds {

  // Random waits spread the clusters out, so that one of them soon finds a place that is free.
  private static final long SHORTEST_WAIT_MILLIS = 500;
  private static final long LONGEST_WAIT_MILLIS = 4000;

  private final Semaphore places;

  /** The uids of the clusters that had a round, even if it failed. */
  private final Cache<String, Boolean> begun =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofDays(1)).build();

  FirstRounds(int threads) {
    places = new Semaphore(Math.max(1, threads / 2));
  }

  /** Runs the round and returns its result, or returns when the cluster has to ask again. */
  Optional<Duration> runOrDefer(
      EtcdCluster cluster, long readyPods, Supplier<Optional<Duration>> round) {
    if (begun.getIfPresent(cluster.uid()) != null || looksTroubled(cluster, readyPods)) {
      return run(cluster, round);
    }
    if (!places.tryAcquire()) {
      long millis = ThreadLocalRandom.current().nextLong(SHORTEST_WAIT_MILLIS, LONGEST_WAIT_MILLIS);
      return Optional.of(Duration.ofMillis(millis));
    }
    try {
      return run(cluster, round);
    } finally {
      places.release();
    }
  }

  /** Keeps a calm cluster from being forgotten as if it were deleted. */
  void remember(EtcdCluster cluster) {
    begun.put(cluster.uid(), true);
  }

  private Optional<Duration> run(EtcdCluster cluster, Supplier<Optional<Duration>> round) {
    remember(cluster);
    return round.get();
  }

  /** One pod is enough: those on silent nodes stay Ready for a while after the quorum is lost. */
  private static boolean looksTroubled(EtcdCluster cluster, long readyPods) {
    int size = Optional.ofNullable(cluster.getSpec()).map(spec -> spec.size).orElse(1);
    return readyPods < size || cluster.recordOrEmpty().ongoing().isPresent();
  }
}
