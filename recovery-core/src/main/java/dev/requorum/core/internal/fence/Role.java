package dev.requorum.core.internal.fence;

/** The reason why an etcd process may exist. */
public enum Role {
  /** A voter or a learner on record. Both count alike, because a promotion can go unseen. */
  MEMBER,
  /** A pod of the StatefulSet that belongs to no member on record. */
  OTHER_POD,
  /** The pods of half of the voters or more, if they may have come and gone between two looks. */
  UNSEEN_PODS,
  /** A member that was removed, by a change of the membership or by a rebuild. */
  REMOVED_MEMBER,
  /** A removed member whose name another member has now. DNS may lead a learner to it. */
  NAMESAKE,
  /** A pod that was allowed to join under a name that a member has now, and still could. */
  ADMITTED_POD,
  /**
   * A survivor whose new directory was lost after the point of no return. It needs no other vote to
   * serve, and no look may have shown its pod, so it may be on any node.
   */
  REBUILT_SURVIVOR,
  /** The pod of that survivor, while it has its volume. It could start in the new directory. */
  SURVIVOR_POD,
  /** A pod with {@code --force-new-cluster}. It would force whatever data it finds. */
  FLAGGED_POD
}
