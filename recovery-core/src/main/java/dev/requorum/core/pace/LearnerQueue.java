package dev.requorum.core.pace;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Holds back new members while other clusters are rebuilt, because those accept no writes. The pods
 * of learners would start at the same time as theirs, and delay them.
 *
 * <p>No learner waits for longer than 30 s, however many rebuilds follow each other.
 */
public final class LearnerQueue {

  public static final LearnerQueue EMPTY = new LearnerQueue(Map.of());

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  /** After this, a cluster that has not added its learner has probably been deleted. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(5);

  private final Map<ClusterRef, Instant> waitingSince;

  private LearnerQueue(Map<ClusterRef, Instant> waitingSince) {
    this.waitingSince = waitingSince;
  }

  /** The queue after a cluster has asked whether it may add a learner. */
  public LearnerQueue asking(ClusterRef cluster, Instant now) {
    Map<ClusterRef, Instant> next = new HashMap<>(waitingSince);
    next.values().removeIf(since -> Elapsed.atLeast(FORGOTTEN_AFTER, since, now));
    next.putIfAbsent(cluster, now);
    return new LearnerQueue(next);
  }

  /** The queue after any turn of a cluster. */
  public LearnerQueue after(ClusterRef cluster, Decision decision) {
    if (decision.reason() == Reason.ADDING_LEARNER || !waitingSince.containsKey(cluster)) {
      return this;
    }
    Map<ClusterRef, Instant> next = new HashMap<>(waitingSince);
    next.remove(cluster);
    return new LearnerQueue(next);
  }

  /** The clusters that have asked, and may add their learner now. */
  public Set<ClusterRef> due(RebuildQueue rebuilds, Instant now) {
    boolean idle = rebuilds.isIdle(now);
    return waitingSince.entrySet().stream()
        .filter(one -> idle || Elapsed.atLeast(LONGEST_WAIT, one.getValue(), now))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** A decision to add a learner, without its act. */
  public static Decision postponed(Decision adding) {
    return new Decision(
        adding.next(),
        Action.none(),
        adding.reason(),
        "Waiting to add a learner, because another cluster accepts no writes and is rebuilt first",
        adding.blocked(),
        RebuildQueue.ASK_AGAIN,
        adding.announcements());
  }
}
