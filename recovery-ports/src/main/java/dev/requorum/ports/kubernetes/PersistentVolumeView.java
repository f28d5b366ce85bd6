package dev.requorum.ports.kubernetes;

import dev.requorum.ports.Fact;
import java.util.Optional;

/**
 * The PersistentVolume that a claim is bound to.
 *
 * @param reach unknown if the volume or the nodes cannot be read
 * @param attachedTo the node that it is attached to: a process there may write to it, even if its
 *     pod was deleted by force. Empty if it is attached to none, or that is not known
 * @param deleted whether it is known to be deleted while the claim still names it
 */
public record PersistentVolumeView(
    String name, Fact<Reach> reach, Optional<String> attachedTo, boolean deleted) {

  private static final String PROVISIONED = "pvc-";

  /** Whether a pod can mount the volume. */
  public enum Reach {
    /** A node in service can mount it, as far as Kubernetes knows. */
    MOUNTABLE,
    /** Only cordoned nodes can mount it: the current pod keeps it, but a new pod cannot get it. */
    CORDONED,
    /**
     * No node in service can mount it. Its disk may be intact and usable by a future node, for
     * example in its zone.
     */
    NO_NODE,
    /**
     * It is proven to be gone: the PersistentVolume was deleted, or it is tied to a node that no
     * longer exists.
     */
    GONE,
    /**
     * A node can mount it but does not find it: its disk was wiped, or is not there yet. Only a
     * human can tell whether the data comes back.
     */
    NOT_FOUND;

    /** Whether no pod can mount the volume until a node or a disk comes back. */
    public boolean isStranded() {
      return this == NO_NODE || this == GONE || this == NOT_FOUND;
    }
  }

  /** A volume that was not deleted. */
  public PersistentVolumeView(String name, Fact<Reach> reach, Optional<String> attachedTo) {
    this(name, reach, attachedTo, false);
  }

  /** A volume that is attached to no node. */
  public PersistentVolumeView(String name, Fact<Reach> reach) {
    this(name, reach, Optional.empty());
  }

  /**
   * Returns the uid of the claim that a PersistentVolume was provisioned for, taken from the
   * volume's name. Another claim may have it now. Empty if it was created manually.
   */
  public static Optional<String> firstClaim(String name) {
    return name.startsWith(PROVISIONED)
        ? Optional.of(name.substring(PROVISIONED.length()))
        : Optional.empty();
  }

  /** Returns the name of the PersistentVolume that is provisioned for the claim with this uid. */
  public static String nameFor(String claimUid) {
    return PROVISIONED + claimUid;
  }
}
