package dev.requorum.core;

import dev.requorum.ports.Additions;
import dev.requorum.ports.etcd.ProbeLimits;
import java.time.Duration;
import java.util.Optional;

/**
 * The timing and limits of a recovery, including every wait of the engine.
 *
 * @param gracePeriod how long a loss is observed before anything is done, if every missing voter is
 *     gone for good
 * @param downGracePeriod the grace period if a missing voter still has its volume and may come back
 *     with it
 * @param incidentInterval the time between observations during an incident
 * @param calmInterval that time without an incident
 * @param longestCredit the most that a gap between two observations adds to the observed loss, so
 *     that neither a clock jump nor operator downtime alone ends a grace period
 * @param lastKnownInterval the minimum time between record updates if only revisions changed
 * @param announcementAge how long after an event it is still announced
 * @param stepLimit how long a phase or step may take before it is reported as blocked; the recovery
 *     stays in it
 * @param attempts how often a cluster may be rebuilt automatically
 * @param revisionBump by how much a restore raises the revision: more than the cluster can have
 *     written since the survivor was last up to date
 */
public record RecoveryPolicy(
    Duration gracePeriod,
    Duration downGracePeriod,
    Duration incidentInterval,
    Duration calmInterval,
    Duration longestCredit,
    Duration lastKnownInterval,
    Duration announcementAge,
    Duration stepLimit,
    ProbeLimits probeLimits,
    AttemptLimits attempts,
    long revisionBump,
    Additions additions) {
  private static final Additions.Key<Duration> SILENT_NODE_DELAY =
      new Additions.Key<>("silentNodeDelay", Duration.class);
  private static final Additions.Key<Duration> WATCHED_POD_INTERVAL =
      new Additions.Key<>("watchedPodInterval", Duration.class);

  /** Creates a policy with the default {@link #silentNodeDelay}. */
  public RecoveryPolicy(
      Duration gracePeriod,
      Duration downGracePeriod,
      Duration incidentInterval,
      Duration calmInterval,
      Duration longestCredit,
      Duration lastKnownInterval,
      Duration announcementAge,
      Duration stepLimit,
      ProbeLimits probeLimits,
      AttemptLimits attempts,
      long revisionBump) {
    this(
        gracePeriod,
        downGracePeriod,
        incidentInterval,
        calmInterval,
        longestCredit,
        lastKnownInterval,
        announcementAge,
        stepLimit,
        probeLimits,
        attempts,
        revisionBump,
        Additions.none());
  }

  public RecoveryPolicy {
    additions.get(SILENT_NODE_DELAY).ifPresent(delay -> positive(delay, "silentNodeDelay"));
    additions.get(WATCHED_POD_INTERVAL).ifPresent(time -> positive(time, "watchedPodInterval"));
    positive(gracePeriod, "gracePeriod");
    positive(downGracePeriod, "downGracePeriod");
    positive(incidentInterval, "incidentInterval");
    positive(calmInterval, "calmInterval");
    positive(longestCredit, "longestCredit");
    positive(lastKnownInterval, "lastKnownInterval");
    positive(announcementAge, "announcementAge");
    positive(stepLimit, "stepLimit");
    if (revisionBump < 1) {
      throw new IllegalArgumentException("revisionBump must be 1 or more, not " + revisionBump);
    }
    if (downGracePeriod.compareTo(gracePeriod) < 0) {
      throw new IllegalArgumentException(
          "downGracePeriod must not be shorter than gracePeriod: %s < %s"
              .formatted(downGracePeriod, gracePeriod));
    }
  }

  /**
   * Returns the defaults: a grace period of 60 s, or 10 min if a voter is down, and an observation
   * every 5 s, or every second during an incident.
   */
  public static RecoveryPolicy defaults() {
    return new RecoveryPolicy(
        Duration.ofSeconds(60),
        Duration.ofMinutes(10),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofMinutes(10),
        Duration.ofMinutes(5),
        new ProbeLimits(Duration.ofSeconds(2), Duration.ofSeconds(30)),
        AttemptLimits.defaults(),
        1_000_000_000);
  }

  /** Returns a builder that starts with the {@linkplain #defaults defaults}. */
  public static Builder builder() {
    return defaults().toBuilder();
  }

  /**
   * How long Kubernetes can take to notice that a node is silent. The default is 55 s: the sum of
   * its {@code --node-monitor-grace-period} and {@code --node-monitor-period}.
   */
  public Duration silentNodeDelay() {
    return additions.get(SILENT_NODE_DELAY).orElse(Duration.ofSeconds(55));
  }

  /**
   * The time between observations while only a change of a pod is awaited. It is for callers that
   * watch the pods of members, restores and readings, and take a turn at each change. Without it,
   * the engine polls for these changes.
   */
  public Optional<Duration> watchedPodInterval() {
    return additions.get(WATCHED_POD_INTERVAL);
  }

  public Builder toBuilder() {
    return new Builder(this);
  }

  public RecoveryPolicy withWindows(Duration grace, Duration downGrace) {
    return toBuilder().gracePeriod(grace).downGracePeriod(downGrace).build();
  }

  public RecoveryPolicy withLimits(AttemptLimits nextAttempts, long nextBump) {
    return toBuilder().attempts(nextAttempts).revisionBump(nextBump).build();
  }

  static void positive(Duration duration, String name) {
    if (duration.isNegative() || duration.isZero()) {
      throw new IllegalArgumentException(name + " must be longer than zero, not " + duration);
    }
  }

  /** Sets the values of a {@link RecoveryPolicy} by name. Not safe for concurrent use. */
  public static final class Builder {

    private Duration gracePeriod;
    private Duration downGracePeriod;
    private Duration incidentInterval;
    private Duration calmInterval;
    private Duration longestCredit;
    private Duration lastKnownInterval;
    private Duration announcementAge;
    private Duration stepLimit;
    private ProbeLimits probeLimits;
    private AttemptLimits attempts;
    private long revisionBump;
    private Additions additions;

    private Builder(RecoveryPolicy from) {
      gracePeriod = from.gracePeriod;
      downGracePeriod = from.downGracePeriod;
      incidentInterval = from.incidentInterval;
      calmInterval = from.calmInterval;
      longestCredit = from.longestCredit;
      lastKnownInterval = from.lastKnownInterval;
      announcementAge = from.announcementAge;
      stepLimit = from.stepLimit;
      probeLimits = from.probeLimits;
      attempts = from.attempts;
      revisionBump = from.revisionBump;
      additions = from.additions;
    }

    public Builder gracePeriod(Duration value) {
      gracePeriod = value;
      return this;
    }

    public Builder downGracePeriod(Duration value) {
      downGracePeriod = value;
      return this;
    }

    public Builder incidentInterval(Duration value) {
      incidentInterval = value;
      return this;
    }

    public Builder calmInterval(Duration value) {
      calmInterval = value;
      return this;
    }

    public Builder longestCredit(Duration value) {
      longestCredit = value;
      return this;
    }

    public Builder lastKnownInterval(Duration value) {
      lastKnownInterval = value;
      return this;
    }

    public Builder announcementAge(Duration value) {
      announcementAge = value;
      return this;
    }

    public Builder stepLimit(Duration value) {
      stepLimit = value;
      return this;
    }

    public Builder probeLimits(ProbeLimits value) {
      probeLimits = value;
      return this;
    }

    public Builder attempts(AttemptLimits value) {
      attempts = value;
      return this;
    }

    public Builder revisionBump(long value) {
      revisionBump = value;
      return this;
    }

    public Builder silentNodeDelay(Duration value) {
      additions = additions.with(SILENT_NODE_DELAY, Optional.of(value));
      return this;
    }

    public Builder watchedPodInterval(Duration value) {
      additions = additions.with(WATCHED_POD_INTERVAL, Optional.of(value));
      return this;
    }

    /**
     * Returns the policy.
     *
     * @throws IllegalArgumentException if a value is invalid. The message names it
     */
    public RecoveryPolicy build() {
      return new RecoveryPolicy(
          gracePeriod,
          downGracePeriod,
          incidentInterval,
          calmInterval,
          longestCredit,
          lastKnownInterval,
          announcementAge,
          stepLimit,
          probeLimits,
          attempts,
          revisionBump,
          additions);
    }
  }
}
