package dev.requorum.core.pace;

import dev.requorum.core.internal.Elapsed;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a new cluster may start. A start costs the operator and the API server hundreds of
 * requests, so many starts at once would leave no room for recoveries, or for the Lease.
 *
 * <p>Up to {@value #PLACES} new clusters never wait. If there are more, they take these places in
 * the order of the queue, and none takes a place while a cluster is rebuilt.
 *
 * @param waiting the new clusters that may not start yet, the first one first
 * @param starts when each cluster was allowed to start that is not running yet
 * @param rebuilding whether any cluster is being rebuilt
 * @param <C> identifies a cluster
 */
public record StartQueue<C>(List<C> waiting, List<Instant> starts, boolean rebuilding) {

  /** How many clusters start at the same time. */
  public static final int PLACES = 16;

  /**
   * A cluster that does not start, for example without its image, frees its place after this. It is
   * long, because an overloaded API server also makes starts slow, and must not get more of them.
   */
  public static final Duration LONGEST_START = Duration.ofMinutes(2);

  /** What a cluster that waits reports. It never changes, because each change is a request. */
  public static final String WHY =
      "Waiting for its turn, because many clusters are new. The operator starts %d at a time, and none while it rebuilds a cluster"
          .formatted(PLACES);

  private static final Duration SHORTEST_WAIT = Duration.ofMillis(500);
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  public StartQueue {
    waiting = List.copyOf(waiting);
    starts = List.copyOf(starts);
  }

  /**
   * Returns when a cluster of {@code waiting} has to ask again; empty if it may start now. Clusters
   * far back ask seldom, so that a long queue costs little.
   */
  public Optional<Duration> waitOf(C cluster, Instant now) {
    long free = PLACES - starts.stream().filter(start -> holdsPlace(start, now)).count();
    int ahead = waiting.indexOf(cluster);
    if (waiting.size() <= free || (ahead < free && !rebuilding)) {
      return Optional.empty();
    }
    Duration wait = SHORTEST_WAIT.multipliedBy(1L + ahead / PLACES);
    return Optional.of(Collections.min(List.of(wait, LONGEST_WAIT)));
  }

  /** A start in the far future means that the clock was set back. */
  private static boolean holdsPlace(Instant start, Instant now) {
    return !Elapsed.atLeast(LONGEST_START, start, now);
  }
}
