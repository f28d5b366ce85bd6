package dev.requorum.operator.round;

import com.google.common.collect.Sets;
import com.google.common.util.concurrent.Monitor;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.pace.RebuildPlaces;
import dev.requorum.core.pace.RebuildQueue;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Keeps the {@link RebuildQueue} of this operator. It sends no request. Another operator begins
 * with an empty queue, and has the same one after a turn of each cluster.
 *
 * <p>Safe for use by many threads.
 */
final class Rebuilds implements RebuildPlaces, TurnListener {

  private final InstantSource clock;
  private final Consumer<ClusterRef> wake;
  private final Monitor monitor = new Monitor();
  private final Monitor.Guard none = monitor.newGuard(this::areNone);
  private volatile RebuildQueue queue;

  /**
   * @param wake starts a round of a cluster that need not wait any longer
   */
  Rebuilds(int places, InstantSource clock, Consumer<ClusterRef> wake) {
    this.wake = wake;
    this.clock = clock;
    this.queue = RebuildQueue.empty(places);
  }

  @Override
  public OptionalInt take(ClusterRef cluster, Instant lostAt) {
    return change(cluster, now -> now.asking(cluster, lostAt, clock.instant())).ahead(cluster);
  }

  @Override
  public void decided(Observation seen, RecoveryRecord before, Decision decision) {
    ClusterRef cluster = seen.goal().cluster();
    change(cluster, now -> now.after(cluster, decision, clock.instant()));
  }

  private RebuildQueue change(ClusterRef inTurn, UnaryOperator<RebuildQueue> change) {
    RebuildQueue before;
    RebuildQueue next;
    monitor.enter();
    try {
      before = queue;
      next = change.apply(before);
      queue = next;
    } finally {
      monitor.leave();
    }
    Sets.difference(next.due(), before.due()).stream()
        .filter(cluster -> !cluster.equals(inTurn))
        .forEach(wake);
    return next;
  }

  /** Whether no cluster is rebuilt, or waits for that. */
  boolean areNone() {
    return queue.isIdle(clock.instant());
  }

  /** Waits until {@link #areNone}; false if the limit has passed. */
  boolean awaitNone(Duration limit) {
    boolean entered = monitor.enterWhenUninterruptibly(none, limit);
    if (entered) {
      monitor.leave();
    }
    return entered;
  }
}
