package dev.requorum.core.internal.fence;

/** Why a process that has no pod any more is known to have ended. */
public enum Proof {
  /** Somebody has deleted its node. */
  NODE_DELETED,
  /** Somebody has tainted its node as out of service. */
  NODE_OUT_OF_SERVICE,
  /** Its kubelet has renewed its Lease since the pod was gone, and so has heard of that. */
  LATER_HEARTBEAT,
  /** Its kubelet has started a later pod: the restore pod, or the member's successor. */
  LATER_POD,
  /** Its node still reports, and Kubernetes would have noticed a silence by now. */
  DELAY_OVER,
  /** The same, counted from when its claim was replaced. A claim stays while a pod uses it. */
  CLAIM_LONG_REPLACED,
  /**
   * The restore pod has mounted its volume. Some volumes can be mounted twice, so this counts only
   * for a survivor that cannot be a majority alone.
   */
  VOLUME_TAKEN_OVER,
  /** A reading has shown that etcd cannot start on its disk. */
  DISK_UNUSABLE,
  /** No look has shown its pod on a node. */
  NEVER_ON_A_NODE
}
