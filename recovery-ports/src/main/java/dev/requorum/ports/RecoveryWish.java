package dev.requorum.ports;

import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.restore.RestorePoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The recovery settings of a cluster.
 *
 * @param strategy empty to use the best strategy for the cluster's etcd version
 * @param approvedPlan the hash of the plan that a human approves; empty if none
 * @param maxBackupAge a backup that is older than this at the time of the loss needs an approval
 * @param survivor the ordinal of the member that a human wants the cluster rebuilt from, without a
 *     grace period
 * @param longestSession leases with a TTL up to this are sessions. A rebuild that may lose writes
 *     ends them before a client is served. Empty to keep all leases
 * @param restores where humans want the running cluster to go back to. Each needs its approval in
 *     any mode. One that is left out before its point of no return is called off
 */
public record RecoveryWish(
    Mode mode,
    Optional<Strategy> strategy,
    Optional<String> approvedPlan,
    Duration maxBackupAge,
    Optional<Integer> survivor,
    Optional<Duration> longestSession,
    Fact<List<RestorePoint>> restores,
    Additions additions) {
  private static final Duration DEFAULT_AGE = Duration.ofHours(2);

  private static final Additions.Key<Stopped> STOPPED =
      new Additions.Key<>("stoppedOutsiders", Stopped.class);

  private record Stopped(Set<MemberId> members) {}

  /** Creates settings without additions. */
  public RecoveryWish(
      Mode mode,
      Optional<Strategy> strategy,
      Optional<String> approvedPlan,
      Duration maxBackupAge,
      Optional<Integer> survivor,
      Optional<Duration> longestSession,
      Fact<List<RestorePoint>> restores) {
    this(
        mode,
        strategy,
        approvedPlan,
        maxBackupAge,
        survivor,
        longestSession,
        restores,
        Additions.none());
  }

  /** Creates settings that ask for no restore. */
  public RecoveryWish(
      Mode mode,
      Optional<Strategy> strategy,
      Optional<String> approvedPlan,
      Duration maxBackupAge,
      Optional<Integer> survivor,
      Optional<Duration> longestSession) {
    this(
        mode,
        strategy,
        approvedPlan,
        maxBackupAge,
        survivor,
        longestSession,
        Fact.known(List.of()));
  }

  /** Creates settings that keep all leases. */
  public RecoveryWish(
      Mode mode,
      Optional<Strategy> strategy,
      Optional<String> approvedPlan,
      Duration maxBackupAge,
      Optional<Integer> survivor) {
    this(mode, strategy, approvedPlan, maxBackupAge, survivor, Optional.empty());
  }

  /** Creates settings without a survivor. */
  public RecoveryWish(
      Mode mode,
      Optional<Strategy> strategy,
      Optional<String> approvedPlan,
      Duration maxBackupAge) {
    this(mode, strategy, approvedPlan, maxBackupAge, Optional.empty());
  }

  /** Creates settings with a maximum backup age of two hours. */
  public RecoveryWish(Mode mode, Optional<Strategy> strategy, Optional<String> approvedPlan) {
    this(mode, strategy, approvedPlan, DEFAULT_AGE);
  }

  /** The annotation of an EtcdCluster by which a human approves a plan. */
  public static final String APPROVED_BY = "operator.etcd.io/approve-recovery";

  /** The annotation of an EtcdCluster by which a human chooses the survivor. */
  public static final String CHOSEN_BY = "operator.etcd.io/recover-cluster-from";

  /** Who decides that a cluster is rebuilt ({@code spec.recovery.mode}). */
  public enum Mode implements Worded {
    /** The operator decides, once the evidence is complete. */
    AUTOMATIC,
    /** A human decides, by naming the plan's hash. */
    APPROVE,
    /** The operator reports a loss and changes nothing. */
    NEVER
  }

  /** Returns automatic recovery with the best strategy. */
  public static RecoveryWish defaults() {
    return new RecoveryWish(Mode.AUTOMATIC, Optional.empty(), Optional.empty());
  }

  /** Returns these settings with a {@link #longestSession}. */
  public RecoveryWish endingLeasesUpTo(Duration ttl) {
    return new RecoveryWish(
        mode,
        strategy,
        approvedPlan,
        maxBackupAge,
        survivor,
        Optional.of(ttl),
        restores,
        additions);
  }

  /**
   * The voters outside of the cluster's pods that are off for good, as a human says who approves a
   * rebuild without them.
   */
  public Set<MemberId> stoppedOutsiders() {
    return additions.get(STOPPED).map(Stopped::members).orElse(Set.of());
  }

  public RecoveryWish withStoppedOutsiders(Set<MemberId> members) {
    return new RecoveryWish(
        mode,
        strategy,
        approvedPlan,
        maxBackupAge,
        survivor,
        longestSession,
        restores,
        additions.with(STOPPED, Optional.of(new Stopped(Set.copyOf(members)))));
  }
}
