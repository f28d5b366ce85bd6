package dev.requorum.ports.kubernetes;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Observes and changes the Kubernetes objects that run a cluster's members.
 *
 * <p>Every action is idempotent and checks its precondition against the currently stored state. It
 * is refused if the precondition does not hold, for example if the StatefulSet {@linkplain
 * StatefulSetView#isStill changed since it was read}. Any other failure throws a {@link
 * dev.requorum.ports.PortFailure}.
 */
public interface Workload {

  /**
   * Reads the cluster's objects from the API server or a watch. A part that cannot be read is
   * unknown. Changes nothing.
   */
  WorkloadView observe(ClusterRef cluster);

  /**
   * The same, with the answers to the query. The engine of a recovery calls only this method.
   *
   * <p>The default implementation gives no answers. With it, a member that has moved unseen is not
   * looked for on its new node once its claim is deleted, and a rebuild that stops a majority with
   * data waits as long as Kubernetes needs to notice a silent node.
   */
  default WorkloadView observe(ClusterRef cluster, WorkloadQuery query) {
    return observe(cluster);
  }

  /**
   * Returns those of the given members of which no pod was created, has ended or was deleted
   * between two views. A member is left out if that is not known. It can take seconds, and changes
   * nothing.
   *
   * <p>The default implementation knows of none. With it, a rebuild waits while the lost members
   * have no pods and the looks are further apart than {@code RecoveryPolicy.longestCredit}.
   *
   * @param from the {@link WorkloadView#podsVersion} of the earlier view
   * @param to that of the later view
   */
  default Set<String> unchangedPods(
      ClusterRef cluster, Set<String> members, String from, String to) {
    return Set.of();
  }

  /**
   * Sets which ordinals run. The StatefulSet controller deletes the other pods gracefully and keeps
   * their claims.
   */
  Outcome resize(ClusterRef cluster, StatefulSetView seen, OrdinalWindow window);

  /**
   * Starts the survivor alone with {@code --force-new-cluster}: puts the flag into the pod
   * template, marks it with the annotation, and runs the survivor's ordinal, in one write.
   *
   * <p>Refused unless the StatefulSet runs no ordinal, none of its pods exists, and {@code
   * <name>-state} names exactly the survivor with state {@code new}, in a directory other than the
   * volume's top directory.
   *
   * @param incident the value of the annotation
   */
  Outcome arm(ClusterRef cluster, StatefulSetView seen, String survivor, String incident);

  /**
   * Removes the flag and the annotation from the pod template, in one write. Running pods are not
   * touched.
   */
  Outcome disarm(ClusterRef cluster, StatefulSetView seen);

  /**
   * Marks the StatefulSet with the incident whose rebuild is called off. All actions on the
   * StatefulSet and on {@code <name>-state} that were decided earlier are then refused, even those
   * of a process that hung.
   */
  Outcome callOff(ClusterRef cluster, StatefulSetView seen, String incident);

  /**
   * Creates or updates {@code <name>-state}, which each container reads when it starts. Succeeds if
   * it already holds {@code content}. Otherwise refused if it differs from {@code seen}.
   *
   * @param seen its content at the time of the decision; empty if it did not exist
   */
  Outcome writeInitialCluster(
      ClusterRef cluster, Optional<InitialCluster> seen, InitialCluster content);

  /**
   * The same, but also refused if {@code <name>-state} was written since it had that version, even
   * if its content is {@code seen} again. The engine calls only this method.
   *
   * <p>The default implementation compares only the content. With it, a process that hung can give
   * a ticket to a member that has become a voter since.
   */
  default Outcome writeInitialCluster(
      ClusterRef cluster,
      Optional<InitialCluster> seen,
      InitialCluster content,
      Versions versions) {
    return writeInitialCluster(cluster, seen, content);
  }

  /**
   * Deletes a pod gracefully, so that the StatefulSet recreates it from the current template. An
   * {@linkplain WorkloadView#isOrphaned orphaned} pod is deleted at once, because no kubelet would
   * confirm its end.
   *
   * @param uid refused if the pod now has another uid; succeeds if there is no pod
   */
  Outcome restartPod(ClusterRef cluster, String pod, String uid);

  /**
   * Restarts the pod of a healthy member. Refused unless the disruption budget allows it now, so a
   * process with a stale view cannot take a second member down.
   *
   * <p>The default implementation does not check the budget.
   *
   * @param uid as in {@link #restartPod}
   */
  default Outcome evictPod(ClusterRef cluster, String pod, String uid) {
    return restartPod(cluster, pod, uid);
  }

  /**
   * Deletes the claim of a former member. Refused if the claim's uid is not {@code uid}, the
   * member's pod exists, or the StatefulSet runs its ordinal. Succeeds if there is no claim.
   */
  Outcome discardVolume(ClusterRef cluster, String member, String uid);

  /**
   * The same, but also refused if the claim was written since it had that version. The engine calls
   * only this method.
   *
   * <p>The default implementation ignores the version. With it, a process that hung can delete a
   * claim that a rebuild has marked as kept since.
   */
  default Outcome discardVolume(ClusterRef cluster, String member, String uid, Versions versions) {
    return discardVolume(cluster, member, uid);
  }

  /**
   * Replaces a member's volume if no node can mount it or it is {@linkplain VolumeView#unwanted
   * unwanted}. Deletes the claim and its pod; the StatefulSet recreates both if it runs that
   * ordinal. The PersistentVolume is kept: its reclaim policy is set to {@code Retain} first.
   *
   * <p>Refused if neither condition still holds, or if the disruption budget forbids taking a
   * healthy member down. Succeeds if the claim with {@code uid} no longer exists.
   */
  Outcome replaceVolume(ClusterRef cluster, String member, String uid);

  /**
   * Takes a volume with bad data away from its member. Sets the reclaim policy of the
   * PersistentVolume to {@code Retain}, then deletes the claim and the pod. It asks no disruption
   * budget.
   *
   * <p>Refused if the pod was replaced, or its etcd has started or ended since it was seen, unless
   * the claim is marked for deletion already. Succeeds if the claim with {@code uid} no longer
   * exists.
   */
  default Outcome setAside(ClusterRef cluster, PodView seen, String uid) {
    return Outcome.refused("this adapter cannot set the volume of %s aside".formatted(seen.name()));
  }

  /**
   * Lets the PersistentVolume of a claim outlive it: sets its reclaim policy to {@code Retain}.
   * Succeeds only if the volume is kept then.
   *
   * <p>Refused if the claim with {@code uid} is gone or has no volume. Also refused if the whole
   * namespace is being deleted, which is meant to delete the data.
   */
  default Outcome keepVolume(ClusterRef cluster, String claim, String uid) {
    return Outcome.refused("this adapter cannot keep the volume of claim " + claim);
  }

  /**
   * Makes the StatefulSet controller try again now to create the missing pods, once for each value
   * of {@code due}. The StatefulSet {@linkplain StatefulSetView#isStill is still} as it was seen
   * afterwards.
   *
   * <p>The default implementation does nothing. With it, members can take up to 16 minutes to come
   * back after their pods were refused.
   */
  default Outcome retryPods(ClusterRef cluster, StatefulSetView seen, Instant due) {
    return Outcome.done();
  }

  /**
   * Sets the tag of etcd's image in the pod template, and sets or removes the mark of a downgrade,
   * in one write. It restarts no pod.
   *
   * <p>Succeeds if both are so already. Otherwise refused unless the StatefulSet {@linkplain
   * StatefulSetView#isStill is still} as it was seen.
   */
  default Outcome setVersion(
      ClusterRef cluster, StatefulSetView seen, String imageTag, Optional<DowngradeMark> mark) {
    return Outcome.refused("this adapter cannot change the version of etcd");
  }
}
