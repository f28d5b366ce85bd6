package dev.requorum.operator.round;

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

/**
 * Keeps the {@link RebuildQueue} of this operator. It sends no request. Another operator begins
 * with an empty queue, and has the same one after a turn of each cluster.
 *
 * <p>Safe for use by many threads.
 */
final class Rebuilds implements RebuildPlaces, TurnListener {

  private final InstantSource clock;
  private final Monitor monitor = new Monitor();
  private final Monitor.Guard none = monitor.newGuard(this::areNone);
  private volatile RebuildQueue queue;

  Rebuilds(int places, InstantSource clock) {
    this.clock = clock;
    this.queue = RebuildQueue.empty(places);
  }

  @Override
  public OptionalInt take(ClusterRef cluster, Instant lostAt) {
    monitor.enter();
    try {
      queue = queue.asking(cluster, lostAt, clock.instant());
      return queue.ahead(cluster);
    } finally {
      monitor.leave();
    }
  }

  @Override
  public void decided(Observation seen, RecoveryRecord before, Decision decision) {
    monitor.enter();
    try {
      queue = queue.after(seen.goal().cluster(), decision, clock.instant());
    } finally {
      monitor.leave();
    }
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
