package dev.requorum.ports.record;

import dev.requorum.ports.Additions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The evidence for a loss so far.
 *
 * @param observedLost how long the loss was observed without interruption. A gap between
 *     observations counts only up to a small limit, so neither a clock jump nor operator downtime
 *     alone can end the grace period
 * @param lastLook when the loss was last seen
 * @param raftIndex the highest committed raft index of any voter seen during this loss: a rise
 *     means that a quorum existed in between
 * @param missing the voters that did not answer in the last observation, sorted by member id
 * @param additions holds {@link #statefulSetVersions}, {@link #uptime}, {@link #newestPod}, {@link
 *     #electing} and {@link #leaderKnown}
 */
public record LossEvidence(
    Duration observedLost,
    Instant lastLook,
    long raftIndex,
    List<MissingVoter> missing,
    Additions additions) {

  private static final Additions.Key<Instant> NEWEST_POD =
      new Additions.Key<>("newestPod", Instant.class);

  private static final Additions.Key<Electing> ELECTING =
      new Additions.Key<>("electing", Electing.class);

  private static final Additions.Key<Boolean> LEADER_KNOWN =
      new Additions.Key<>("leaderKnown", Boolean.class);

  private static final Additions.Key<Uptime> UPTIME = new Additions.Key<>("uptime", Uptime.class);

  private static final Additions.Key<Versions> VERSIONS =
      new Additions.Key<>("statefulSetVersions", Versions.class);

  private record Versions(List<String> all) {}

  private record Electing(List<String> names) {}

  /** Creates evidence without additions. */
  public LossEvidence(
      Duration observedLost, Instant lastLook, long raftIndex, List<MissingVoter> missing) {
    this(observedLost, lastLook, raftIndex, missing, Additions.none());
  }

  public LossEvidence {
    if (observedLost.isNegative()) {
      throw new IllegalArgumentException("observedLost must not be negative: " + observedLost);
    }
    missing = List.copyOf(missing);
  }

  /**
   * When the newest pod of a member was made, of all that were seen up to {@link #lastLook}. This
   * is by the clock of the API server, so it tells which pods are new whatever the operator's clock
   * says.
   */
  public Optional<Instant> newestPod() {
    return additions.get(NEWEST_POD);
  }

  public LossEvidence withNewestPod(Optional<Instant> made) {
    return new LossEvidence(
        observedLost, lastLook, raftIndex, missing, additions.with(NEWEST_POD, made));
  }

  /** That of the process that took the {@link #lastLook}. */
  public Optional<Uptime> uptime() {
    return additions.get(UPTIME);
  }

  public LossEvidence withUptime(Optional<Uptime> uptime) {
    return new LossEvidence(
        observedLost, lastLook, raftIndex, missing, additions.with(UPTIME, uptime));
  }

  /**
   * The versions of the StatefulSet that the next look expects: the last one seen, and the result
   * of the operator's own resize. Each is {@code uid/generation/replicas}.
   */
  public List<String> statefulSetVersions() {
    return additions.get(VERSIONS).map(Versions::all).orElse(List.of());
  }

  public LossEvidence withStatefulSetVersions(List<String> all) {
    Optional<Versions> versions =
        all.isEmpty() ? Optional.empty() : Optional.of(new Versions(List.copyOf(all)));
    return new LossEvidence(
        observedLost, lastLook, raftIndex, missing, additions.with(VERSIONS, versions));
  }

  /** Whether a voter still knew a leader at the last look at which any voter answered. */
  public boolean leaderKnown() {
    return additions.get(LEADER_KNOWN).isPresent();
  }

  public LossEvidence withLeaderKnown(boolean known) {
    Optional<Boolean> ifTrue = known ? Optional.of(true) : Optional.empty();
    return new LossEvidence(
        observedLost, lastLook, raftIndex, missing, additions.with(LEADER_KNOWN, ifTrue));
  }

  /** The names of the voters that the fence has given time to elect a leader. */
  public List<String> electing() {
    return additions.get(ELECTING).map(Electing::names).orElse(List.of());
  }

  public LossEvidence withElecting(List<String> names) {
    Optional<Electing> electing =
        names.isEmpty() ? Optional.empty() : Optional.of(new Electing(List.copyOf(names)));
    return new LossEvidence(
        observedLost, lastLook, raftIndex, missing, additions.with(ELECTING, electing));
  }
}
