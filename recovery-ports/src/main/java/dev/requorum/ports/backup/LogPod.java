package dev.requorum.ports.backup;

import dev.requorum.ports.Additions;
import dev.requorum.ports.Fact;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * The pod that stores the log of a cluster.
 *
 * @param timeline of its order
 * @param members the names of those in its order
 * @param outdated whether it would be made with other settings or certificates now
 * @param progress what it says; unknown, with the cause, if it does not answer
 */
public record LogPod(
    String uid,
    Instant createdAt,
    String timeline,
    Set<String> members,
    boolean outdated,
    State state,
    Fact<LogProgress> progress,
    Additions additions) {

  private static final Additions.Key<LogGap> GAP = new Additions.Key<>("gap", LogGap.class);

  public enum State {
    /** It runs, or has yet to start. */
    UNDER_WAY,
    /** It has failed or is being deleted. Another pod can go on. */
    GONE,
    /** It has found that the log cannot go on from its last revision. */
    LOG_ENDED
  }

  public LogPod {
    members = Set.copyOf(members);
  }

  /** Creates one without additions. */
  public LogPod(
      String uid,
      Instant createdAt,
      String timeline,
      Set<String> members,
      boolean outdated,
      State state,
      Fact<LogProgress> progress) {
    this(uid, createdAt, timeline, members, outdated, state, progress, Additions.none());
  }

  /** The last one that it reports. Its {@link #progress} ends before the first one. */
  public Optional<LogGap> gap() {
    return additions.get(GAP);
  }

  public LogPod withGap(Optional<LogGap> gap) {
    return new LogPod(
        uid, createdAt, timeline, members, outdated, state, progress, additions.with(GAP, gap));
  }
}
