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
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which clusters go first, if many have lost their quorum. Rebuilds that run side by side
 * share the CPU of the operator, the API server and the nodes, so that all end late. With a few
 * places, the first clusters serve early. The order is that in which the losses were seen.
 *
 * <p>A cluster asks for a place when its members are stopped. Until then it needs frequent looks,
 * and an etcd without a quorum keeps calling its peers, so to wait earlier would cost CPU. It has
 * the place until it accepts writes, needs a human, or takes a minute for one step.
 *
 * <p>If too many clusters need frequent looks, the looks come late, and that can begin a grace
 * period again and again. Of such clusters, only the first few are looked at often.
 */
public final class RebuildQueue {

  /** When a cluster that waits looks again, unless it is {@linkplain #due due} before. */
  public static final Duration ASK_AGAIN = Duration.ofSeconds(10);

  /** A large database, or a pod that cannot start, holds up the others for no longer. */
  private static final Duration LONGEST_STEP = Duration.ofMinutes(1);

  /** After this, a cluster has probably been deleted, or its looks are in time again. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofSeconds(30);

  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(10);
  private static final Duration LONGEST_WAIT_OF_LEARNER = Duration.ofSeconds(30);

  /** A cluster that is rebuilt, and since when it is at its step. */
  private record Rebuild(Instant since, boolean hasPlace) {}

  private final int places;
  private final Map<ClusterRef, Rebuild> rebuilds;
  private final Line waiting;
  private final Line begunAgain;

  private RebuildQueue(
      int places, Map<ClusterRef, Rebuild> rebuilds, Line waiting, Line begunAgain) {
    this.places = places;
    this.rebuilds = rebuilds;
    this.waiting = waiting;
    this.begunAgain = begunAgain;
  }

  /** A queue with so many places. */
  public static RebuildQueue empty(int places) {
    if (places < 1) {
      throw new IllegalArgumentException("places must be 1 or more, not " + places);
    }
    return new RebuildQueue(places, Map.of(), Line.EMPTY, Line.EMPTY);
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
      return new RebuildQueue(places, others, line, begunAgain);
    }
    others.put(cluster, new Rebuild(now, true));
    return new RebuildQueue(places, others, line.without(cluster), begunAgain);
  }

  /** How many other clusters wait for a place before this one; empty if it does not wait. */
  public OptionalInt ahead(ClusterRef cluster) {
    return waiting.ahead(cluster);
  }

  /** The queue after any turn of a cluster. A rebuild that did not ask takes a place, too. */
  public RebuildQueue after(
      ClusterRef cluster, RecoveryRecord before, Decision decision, Instant now) {
    boolean waits = decision.reason() == Reason.WAITING_FOR_OTHER_REBUILDS;
    Map<ClusterRef, Rebuild> all = rebuildsAt(now);
    all.remove(cluster);
    decision
        .next()
        .ongoing()
        .filter(incident -> incident.phase() == Phase.REBUILDING && !decision.blocked())
        .ifPresent(incident -> all.put(cluster, rebuild(incident.progress())));
    return new RebuildQueue(
        places,
        all,
        (waits ? waiting : waiting.without(cluster)).recent(FORGOTTEN_AFTER, now),
        begunAgainAfter(cluster, before, decision, now).recent(FORGOTTEN_AFTER, now));
  }

  private static Rebuild rebuild(Progress progress) {
    return new Rebuild(
        progress.since(), progress.step().filter(RebuildQueue::stopsMembers).isEmpty());
  }

  private Line begunAgainAfter(
      ClusterRef cluster, RecoveryRecord before, Decision decision, Instant now) {
    Incident incident = decision.next().ongoing().orElse(null);
    if (incident == null
        || incident.phase() != Phase.DETECTING
        || decision.reason() != Reason.WAITING_GRACE_PERIOD) {
      return begunAgain.without(cluster);
    }
    boolean again = before.ongoing().isPresent() && incident.evidence().observedLost().isZero();
    return again ? begunAgain.with(cluster, incident.detectedAt(), now) : begunAgain;
  }

  /**
   * For how long a cluster pauses after a look. If its grace period has begun again, the first few
   * make up for the time that the look took, and the others wait so that those are in time.
   *
   * @param asked the pause that its decision has asked for
   */
  public Duration pause(ClusterRef cluster, Duration asked, Duration took) {
    OptionalInt ahead = begunAgain.ahead(cluster);
    if (ahead.isEmpty()) {
      return asked;
    }
    return ahead.getAsInt() < places
        ? Collections.max(List.of(asked.minus(took), SHORTEST_PAUSE))
        : Collections.max(List.of(asked, ASK_AGAIN));
  }

  /** The clusters that may have been told to wait, and need not wait any longer. */
  public Set<ClusterRef> due() {
    return Stream.concat(waiting.first(free(rebuilds)), begunAgain.first(places))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether no cluster is rebuilt, or waits for a place. */
  public boolean isIdle(Instant now) {
    return rebuildsAt(now).isEmpty() && waiting.recent(FORGOTTEN_AFTER, now).entries().isEmpty();
  }

  /** Whether a learner that has waited since then to be added still lets rebuilds go first. */
  public static boolean learnerGivesWay(Instant since, Instant now) {
    return !Elapsed.atLeast(LONGEST_WAIT_OF_LEARNER, since, now);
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
