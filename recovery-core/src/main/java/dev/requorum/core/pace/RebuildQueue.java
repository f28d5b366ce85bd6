package dev.requorum.core.pace;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which clusters go first, if many have lost their quorum. Rebuilds that run side by side
 * share the CPU of the operator, the API server and the nodes, so that all end late. With a few
 * places, the first clusters serve early. The order is that in which the losses were seen.
 *
 * <p>A cluster asks for a place when its members are stopped. Until then it needs frequent looks,
 * and an etcd without a quorum keeps calling its peers, so to wait earlier would cost CPU. It has
 * the place until it accepts writes, needs a human, or takes a minute for one step.
 */
public final class RebuildQueue {

  /** When a cluster that waits looks again, unless it is {@linkplain #due due} before. */
  public static final Duration ASK_AGAIN = Duration.ofSeconds(10);

  /** A large database, or a pod that cannot start, holds up the others for no longer. */
  private static final Duration LONGEST_STEP = Duration.ofMinutes(1);

  /** After this, a cluster has probably been deleted. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofSeconds(30);

  /** A cluster that is rebuilt, and since when it is at its step. */
  private record Rebuild(Instant since, boolean hasPlace) {}

  private final int places;
  private final Map<ClusterRef, Rebuild> rebuilds;
  private final Line waiting;

  private RebuildQueue(int places, Map<ClusterRef, Rebuild> rebuilds, Line waiting) {
    this.places = places;
    this.rebuilds = rebuilds;
    this.waiting = waiting;
  }

  /** A queue with so many places. */
  public static RebuildQueue empty(int places) {
    if (places < 1) {
      throw new IllegalArgumentException("places must be 1 or more, not " + places);
    }
    return new RebuildQueue(places, Map.of(), Line.EMPTY);
  }

  /** Whether this decision takes a rebuild from its fence to its new directory. */
  public static boolean needsPlace(RecoveryRecord before, Decision decision) {
    return step(before).filter(RebuildQueue::stopsMembers).isPresent()
        && step(decision.next()).equals(Optional.of(Step.RESTORE));
  }

  private static Optional<Step> step(RecoveryRecord record) {
    return record.ongoing().flatMap(Incident::step);
  }

  private static boolean stopsMembers(Step step) {
    return step == Step.FENCE || step == Step.STOP;
  }

  /** The queue after a cluster has asked for a place. {@link #ahead} tells whether it got one. */
  public RebuildQueue asking(ClusterRef cluster, Instant lostAt, Instant now) {
    Map<ClusterRef, Rebuild> others = rebuildsAt(now);
    others.remove(cluster);
    Line line = waiting.recent(FORGOTTEN_AFTER, now).with(cluster, lostAt, now);
    if (line.first(free(others)).noneMatch(cluster::equals)) {
      return new RebuildQueue(places, others, line);
    }
    others.put(cluster, new Rebuild(now, true));
    return new RebuildQueue(places, others, line.without(cluster));
  }

  /** How many other clusters wait for a place before this one; empty if it does not wait. */
  public OptionalInt ahead(ClusterRef cluster) {
    return waiting.ahead(cluster);
  }

  /** The queue after any turn of a cluster. A rebuild that did not ask takes a place, too. */
  public RebuildQueue after(ClusterRef cluster, Decision decision, Instant now) {
    boolean waits = decision.reason() == Reason.WAITING_FOR_OTHER_REBUILDS;
    Map<ClusterRef, Rebuild> all = rebuildsAt(now);
    all.remove(cluster);
    decision
        .next()
        .ongoing()
        .filter(incident -> incident.phase() == Phase.REBUILDING && !decision.blocked())
        .ifPresent(incident -> all.put(cluster, rebuild(incident.progress())));
    return new RebuildQueue(
        places, all, (waits ? waiting : waiting.without(cluster)).recent(FORGOTTEN_AFTER, now));
  }

  private static Rebuild rebuild(Progress progress) {
    return new Rebuild(
        progress.since(), progress.step().filter(RebuildQueue::stopsMembers).isEmpty());
  }

  /** The clusters that may have been told to wait, and need not wait any longer. */
  public Set<ClusterRef> due() {
    return waiting.first(free(rebuilds)).collect(Collectors.toUnmodifiableSet());
  }

  /** Whether no cluster is rebuilt, or waits for a place. */
  public boolean isIdle(Instant now) {
    return rebuildsAt(now).isEmpty() && waiting.recent(FORGOTTEN_AFTER, now).entries().isEmpty();
  }

  private int free(Map<ClusterRef, Rebuild> all) {
    return places - (int) all.values().stream().filter(Rebuild::hasPlace).count();
  }

  /** A copy without the rebuilds whose step takes too long. */
  private Map<ClusterRef, Rebuild> rebuildsAt(Instant now) {
    Map<ClusterRef, Rebuild> copy = new HashMap<>(rebuilds);
    copy.values().removeIf(one -> Elapsed.atLeast(LONGEST_STEP, one.since(), now));
    return copy;
  }
}
