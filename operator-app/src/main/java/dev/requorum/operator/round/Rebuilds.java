package dev.requorum.operator.round;

import com.google.common.collect.Sets;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.core.pace.LearnerQueue;
import dev.requorum.core.pace.RebuildPlaces;
import dev.requorum.core.pace.RebuildQueue;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps the {@link RebuildQueue} and the {@link LearnerQueue} of this operator. It sends no
 * request. Another operator begins with empty queues, and has the same ones after a turn of each
 * cluster.
 *
 * <p>Safe for use by many threads.
 */
final class Rebuilds implements RebuildPlaces, TurnListener {

  private final InstantSource clock;
  private final Consumer<ClusterRef> wake;
  private RebuildQueue rebuilds;
  private LearnerQueue learners = LearnerQueue.EMPTY;
  private Set<ClusterRef> woken = Set.of();

  /**
   * @param wake asks for a round of a cluster that need not wait any longer, and returns at once
   */
  Rebuilds(int places, InstantSource clock, Consumer<ClusterRef> wake) {
    this.wake = wake;
    this.clock = clock;
    this.rebuilds = RebuildQueue.empty(places);
  }

  @Override
  public synchronized OptionalInt take(ClusterRef cluster, Instant lostAt) {
    rebuilds = rebuilds.asking(cluster, lostAt, clock.instant());
    return rebuilds.ahead(cluster);
  }

  @Override
  public synchronized boolean mayAddLearner(ClusterRef cluster) {
    Instant now = clock.instant();
    learners = learners.asking(cluster, now);
    return learners.due(rebuilds, now).contains(cluster);
  }

  @Override
  public void decided(Observation seen, RecoveryRecord before, Decision decision) {
    ClusterRef cluster = seen.goal().cluster();
    newlyDue(cluster, decision).stream().filter(one -> !one.equals(cluster)).forEach(wake);
  }

  private synchronized Set<ClusterRef> newlyDue(ClusterRef inTurn, Decision decision) {
    Instant now = clock.instant();
    rebuilds = rebuilds.after(inTurn, decision, now);
    learners = learners.after(inTurn, decision);
    Set<ClusterRef> before = woken;
    woken = Sets.union(rebuilds.due(), learners.due(rebuilds, now));
    return Sets.difference(woken, before);
  }

  /** Whether no cluster is rebuilt, or waits for that. */
  synchronized boolean areNone() {
    return rebuilds.isIdle(clock.instant());
  }
}
