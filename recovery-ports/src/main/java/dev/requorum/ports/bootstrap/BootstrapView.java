package dev.requorum.ports.bootstrap;

import dev.requorum.ports.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What is seen of a cluster whose members have not started yet.
 *
 * @param source what {@code spec.bootstrap} names; empty if the manifest has none
 * @param claim the one that the data is restored on
 * @param claimsWithData the names of all members' claims that may have data
 * @param pod the one with the name of the pod that restores
 * @param reported the reason that the status has stored for the bootstrap
 */
public record BootstrapView(
    Optional<Source> source,
    Claim claim,
    List<String> claimsWithData,
    Optional<Pod> pod,
    Optional<Reason> reported) {

  public BootstrapView {
    claimsWithData = List.copyOf(claimsWithData);
  }

  /** Where the data comes from. */
  public enum Source {
    /** From a backup, a file or a running etcd. */
    FETCHED,
    /** From the newest backup. If the cluster was never backed up, it starts empty. */
    BACKUP_OR_EMPTY,
    /** From a copy of a volume, which is on the claim already. */
    COPY
  }

  /** A member's claim. */
  public record Claim(String name, ClaimState state) {}

  /** No member has ever run on a claim that is <i>reserved</i> for the first data. */
  public enum ClaimState {
    MISSING,
    /** It has no data, and is not reserved yet. */
    UNUSED,
    /** Reserved, and made by the operator. */
    RESERVED,
    /** Reserved, and made by the owner of the cluster. */
    LENT,
    /** Reserved, and made by the operator with another size or class than the manifest asks now. */
    OUTDATED,
    /** Reserved, and being deleted. */
    GOING,
    /** It may have data. */
    USED,
    /** It has a restored directory of this cluster. */
    RESTORED
  }

  /**
   * A try to restore the data.
   *
   * @param words what it restored, why it failed or does not start, or whose it is; may be empty
   * @param hasWritten whether it began to write to the claim
   */
  public record Pod(String name, PodState state, String words, boolean hasWritten, Duration age) {}

  /** How far a try is, or why it failed. */
  public enum PodState {
    /** It does not belong to the cluster. */
    FOREIGN,
    /** It was made for another manifest or try, or is being deleted. Its result does not count. */
    OUTDATED,
    UNDER_WAY,
    SUCCEEDED,
    /** The destination can be read, and has no file of the cluster at all. */
    NEVER_BACKED_UP,
    /** The destination does not have the file, or no backup that is old enough. */
    SNAPSHOT_MISSING,
    SNAPSHOT_UNUSABLE,
    CLAIM_TOO_SMALL,
    /** For any other cause. */
    FAILED
  }
}
