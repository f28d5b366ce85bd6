package dev.requorum.ports.kubernetes;

import dev.requorum.ports.Additions;
import dev.requorum.ports.record.Replayed;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The pod that restores a survivor's database, as the API server knows it. It runs once and is
 * never restarted.
 *
 * @param directory what it restores into
 * @param node its node; empty until it is scheduled
 * @param detail why it does not run or how it failed, in its own or Kubernetes' words; or empty
 * @param cause what kind of trouble that is
 * @param stuckSince when it was created, if none of its containers has started and Kubernetes
 *     reports an obstacle, such as a volume that cannot be mounted
 * @param drains whether it keeps the entries that only the member's log has
 * @param endedSessions how many leases it has ended; empty until it has succeeded, and if it has
 *     left the leases as they were
 * @param replayed how far it has got with a continuous log, which for a backup without one is the
 *     revision of that backup; empty if it has not said so
 * @param topsUp whether it tries to top up the member's data from that log
 * @param additions holds {@link #made}
 */
public record RestoreView(
    String pod,
    String uid,
    String directory,
    State state,
    Optional<String> node,
    boolean terminating,
    String detail,
    Cause cause,
    Optional<Instant> stuckSince,
    boolean drains,
    OptionalInt endedSessions,
    Optional<Replayed> replayed,
    boolean topsUp,
    Additions additions) {

  private static final Additions.Key<Instant> MADE = new Additions.Key<>("made", Instant.class);

  /** Creates a view without additions. */
  public RestoreView(
      String pod,
      String uid,
      String directory,
      State state,
      Optional<String> node,
      boolean terminating,
      String detail,
      Cause cause,
      Optional<Instant> stuckSince,
      boolean drains,
      OptionalInt endedSessions,
      Optional<Replayed> replayed,
      boolean topsUp) {
    this(
        pod,
        uid,
        directory,
        state,
        node,
        terminating,
        detail,
        cause,
        stuckSince,
        drains,
        endedSessions,
        replayed,
        topsUp,
        Additions.none());
  }

  /** Creates a view of a pod that tops up nothing. */
  public RestoreView(
      String pod,
      String uid,
      String directory,
      State state,
      Optional<String> node,
      boolean terminating,
      String detail,
      Cause cause,
      Optional<Instant> stuckSince,
      boolean drains,
      OptionalInt endedSessions,
      Optional<Replayed> replayed) {
    this(
        pod,
        uid,
        directory,
        state,
        node,
        terminating,
        detail,
        cause,
        stuckSince,
        drains,
        endedSessions,
        replayed,
        false);
  }

  /** Creates a view of a pod that replays no log. */
  public RestoreView(
      String pod,
      String uid,
      String directory,
      State state,
      Optional<String> node,
      boolean terminating,
      String detail,
      Cause cause,
      Optional<Instant> stuckSince,
      boolean drains,
      OptionalInt endedSessions) {
    this(
        pod,
        uid,
        directory,
        state,
        node,
        terminating,
        detail,
        cause,
        stuckSince,
        drains,
        endedSessions,
        Optional.empty());
  }

  /** Creates a view of a pod that keeps all leases. */
  public RestoreView(
      String pod,
      String uid,
      String directory,
      State state,
      Optional<String> node,
      boolean terminating,
      String detail,
      Cause cause,
      Optional<Instant> stuckSince,
      boolean drains) {
    this(
        pod,
        uid,
        directory,
        state,
        node,
        terminating,
        detail,
        cause,
        stuckSince,
        drains,
        OptionalInt.empty());
  }

  /** Creates a view of a pod that does not drain. */
  public RestoreView(
      String pod,
      String uid,
      String directory,
      State state,
      Optional<String> node,
      boolean terminating,
      String detail,
      Cause cause,
      Optional<Instant> stuckSince) {
    this(pod, uid, directory, state, node, terminating, detail, cause, stuckSince, false);
  }

  /** Creates a view of a pod that is not known to be stuck. */
  public RestoreView(
      String pod,
      String uid,
      String directory,
      State state,
      Optional<String> node,
      boolean terminating,
      String detail,
      Cause cause) {
    this(pod, uid, directory, state, node, terminating, detail, cause, Optional.empty());
  }

  /** Creates a view without a known cause. */
  public RestoreView(
      String pod,
      String uid,
      String directory,
      State state,
      Optional<String> node,
      boolean terminating,
      String detail) {
    this(pod, uid, directory, state, node, terminating, detail, Cause.OTHER);
  }

  public boolean isUnschedulable() {
    return cause == Cause.UNSCHEDULABLE || cause == Cause.EMPTY_VOLUME_MISPLACED;
  }

  /**
   * When the pod was created, by the clock of the API server. Empty if the adapter does not say.
   */
  public Optional<Instant> made() {
    return additions.get(MADE);
  }

  public RestoreView withMade(Optional<Instant> time) {
    return new RestoreView(
        pod,
        uid,
        directory,
        state,
        node,
        terminating,
        detail,
        cause,
        stuckSince,
        drains,
        endedSessions,
        replayed,
        topsUp,
        additions.with(MADE, time));
  }

  /** The kinds of trouble that have a remedy of their own. */
  public enum Cause {
    /** None of the following, or no trouble at all. */
    OTHER,
    /** It is under way, and the scheduler finds no node for it. */
    UNSCHEDULABLE,
    /**
     * It is unschedulable because of where the member's volume is. Nothing in Kubernetes suggests
     * that the volume ever had data: see {@link Restoration#discardEmptyVolume}.
     */
    EMPTY_VOLUME_MISPLACED,
    /** It failed because the member's volume is full. */
    VOLUME_FULL,
    /** It failed because the backup is not what was stored. */
    BACKUP_DAMAGED,
    /** It failed because the place of the backup answered that it has no such backup. */
    BACKUP_MISSING,
    /** It failed because the log could not be applied. A try that does not drain may succeed. */
    DRAIN_FAILED,
    /** It failed while it topped up the data. A try without the continuous log may succeed. */
    TOP_UP_FAILED
  }

  public enum State {
    /** It has not ended. The detail says whether it runs. */
    UNDER_WAY,
    /**
     * It cannot start because its image is unavailable; the detail says why. It starts by itself
     * once that is fixed.
     */
    STALLED,
    /** The directory is complete. */
    SUCCEEDED,
    /** It failed: the directory is missing or incomplete, and unusable. */
    FAILED
  }
}
