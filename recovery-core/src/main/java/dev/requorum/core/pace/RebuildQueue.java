package dev.requorum.core.pace;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Decides when a cluster may be rebuilt, if many have lost their quorum. Rebuilds that run side by
 * side share the CPU of the operator, the API server and the nodes, so that all end late. With a
 * few places, the first clusters serve early.
 *
 * <p>Clusters take the places in the order in which their losses were seen. A cluster has its place
 * until it accepts writes or needs a human, and for a minute at most.
 */
public final class RebuildQueue {

  /** A large database, or a pod that cannot start, holds up the others for no longer. */
  private static final Duration LONGEST_REBUILD = Duration.ofMinutes(1);

  /** A cluster that has not asked for so long was probably deleted. */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);

  private static final Duration LONGEST_WAIT_OF_LEARNER = Duration.ofSeconds(30);

  private record Waiting(ClusterRef cluster, Instant lostAt, Instant askedAt) {}

  private static final Comparator<Waiting> ORDER =
      Comparator.comparing(Waiting::lostAt).thenComparing(one -> one.cluster().toString());

  private final int places;
  private final Map<ClusterRef, Instant> starts;
  private final Map<ClusterRef, Waiting> waiting;

  private RebuildQueue(
      int places, Map<ClusterRef, Instant> starts, Map<ClusterRef, Waiting> waiting) {
    this.places = places;
    this.starts = starts;
    this.waiting = waiting;
  }

  /** A queue in which so many clusters can be rebuilt at the same time. */
  public static RebuildQueue empty(int places) {
    if (places < 1) {
      throw new IllegalArgumentException("places must be 1 or more, not " + places);
    }
    return new RebuildQueue(places, Map.of(), Map.of());
  }

  /** The queue after a cluster has asked for a place. {@link #ahead} tells whether it got one. */
  public RebuildQueue asking(ClusterRef cluster, Instant lostAt, Instant now) {
    RebuildQueue next = without(cluster, now);
    Waiting asked = new Waiting(cluster, lostAt, now);
    if (next.starts.size() + next.before(asked) < places) {
      next.starts.put(cluster, now);
    } else {
      next.waiting.put(cluster, asked);
    }
    return next;
  }

  /** How many other clusters wait before this one; empty if it does not wait. */
  public OptionalInt ahead(ClusterRef cluster) {
    Waiting own = waiting.get(cluster);
    return own == null ? OptionalInt.empty() : OptionalInt.of(before(own));
  }

  /** The queue after any turn of a cluster. A rebuild that did not ask takes a place, too. */
  public RebuildQueue after(ClusterRef cluster, Decision decision, Instant now) {
    if (decision.reason() == Reason.WAITING_FOR_OTHER_REBUILDS) {
      return this;
    }
    RebuildQueue next = without(cluster, now);
    decision
        .next()
        .ongoing()
        .filter(incident -> incident.phase() == Phase.REBUILDING && !decision.blocked())
        .flatMap(Incident::startedAt)
        .ifPresent(start -> next.starts.put(cluster, start));
    return next;
  }

  /** Whether no cluster has a place, or waits for one. */
  public boolean isIdle(Instant now) {
    RebuildQueue current = at(now);
    return current.starts.isEmpty() && current.waiting.isEmpty();
  }

  /** Whether a learner that has waited since then to be added still lets rebuilds go first. */
  public static boolean learnerGivesWay(Instant since, Instant now) {
    return !Elapsed.atLeast(LONGEST_WAIT_OF_LEARNER, since, now);
  }

  private int before(Waiting own) {
    return (int) waiting.values().stream().filter(other -> ORDER.compare(other, own) < 0).count();
  }

  private RebuildQueue without(ClusterRef cluster, Instant now) {
    RebuildQueue next = at(now);
    next.starts.remove(cluster);
    next.waiting.remove(cluster);
    return next;
  }

  /** A copy without the clusters whose time is over. */
  private RebuildQueue at(Instant now) {
    RebuildQueue copy = new RebuildQueue(places, new HashMap<>(starts), new HashMap<>(waiting));
    copy.starts.values().removeIf(start -> Elapsed.atLeast(LONGEST_REBUILD, start, now));
    copy.waiting.values().removeIf(one -> Elapsed.atLeast(LONGEST_SILENCE, one.askedAt(), now));
    return copy;
  }
}
