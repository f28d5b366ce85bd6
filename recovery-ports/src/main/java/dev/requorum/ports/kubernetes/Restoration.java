package dev.requorum.ports.kubernetes;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;

/**
 * Creates a new data directory beside that of a stopped member. A pod that runs once restores the
 * member's database ({@code etcdutl snapshot restore}, etcd's disaster recovery guide) or copies
 * its data unchanged. The original is only read.
 *
 * <p>As in {@link Workload}, each action is idempotent, and is refused if its precondition does not
 * hold in the currently stored state. Any other failure throws a {@link
 * dev.requorum.ports.PortFailure}.
 */
public interface Restoration {

  /** Finds the cluster's restore, in progress or finished; a known empty if there is none. */
  Fact<Optional<RestoreView>> find(ClusterRef cluster);

  /** Finds what a cluster can be rebuilt from if no member has its data, and what forbids that. */
  default Fact<Remains> remains(ClusterRef cluster) {
    return Fact.known(Remains.nothing());
  }

  /**
   * Finds the cluster's continuous log, if a restore can read it; a known empty if there is none.
   */
  default Fact<Optional<LogRecord.Chain>> log(ClusterRef cluster) {
    return Fact.known(Optional.empty());
  }

  /**
   * Does a dry run of everything that a rebuild creates: the pod that makes the new directory,
   * members' pods and claims, and the next initial cluster.
   *
   * @return why Kubernetes refuses it; a known empty if it does not, or will not when the members'
   *     pods are gone
   */
  default Fact<Optional<String>> rehearse(ClusterRef cluster, Strategy strategy) {
    return Fact.known(Optional.empty());
  }

  /**
   * Does a dry run of the pod that {@link #restore} would create for this order. The engine calls
   * it before each restore. If an order stays refused, the engine orders less. The default
   * implementation accepts every order.
   *
   * @return why that pod is refused; a known empty if it is not. The preconditions of {@link
   *     #restore} are not checked
   */
  default Fact<Optional<String>> rehearseRestore(ClusterRef cluster, RestoreOrder order) {
    return Fact.known(Optional.empty());
  }

  /**
   * Starts the restore. Succeeds if a restore into the same directory exists.
   *
   * <p>Refused if the cluster has another restore, if the StatefulSet differs from {@code seen} or
   * runs any ordinal, if any of its pods exists, or if the survivor's claim is not {@link
   * RestoreOrder#volumeUid} or is marked for deletion. For a backup, a missing claim is created.
   */
  Outcome restore(ClusterRef cluster, StatefulSetView seen, RestoreOrder order);

  /**
   * Replaces the marks on these claims.
   *
   * <p>Refused if any claim was replaced. Earlier claims in the list may then be marked already.
   */
  Outcome mark(ClusterRef cluster, List<VolumeMark> marks);

  /**
   * The same, but also refused if a claim that lacks its marks was written since it had that
   * version. The engine calls only this method. The default implementation ignores the versions.
   */
  default Outcome mark(ClusterRef cluster, List<VolumeMark> marks, Versions versions) {
    return mark(cluster, marks);
  }

  /**
   * Deletes a member's claim that no member has used, so that the restore of a backup gets a new
   * one where it can run. It should keep the PersistentVolume, since somebody may have copied files
   * onto it. Succeeds if the claim with {@code uid} no longer exists.
   *
   * <p>Refused if the StatefulSet differs from {@code seen} or runs any ordinal, if any of its pods
   * exists, or if the membership is not sealed. Also refused if the claim has marks or a data
   * source, or if its volume was not provisioned for it.
   */
  default Outcome discardEmptyVolume(
      ClusterRef cluster, StatefulSetView seen, String member, String uid) {
    return Outcome.refused(
        "this adapter cannot prove that the claim of %s is empty".formatted(member));
  }

  /** Deletes the restore pod in any state. Succeeds if no pod has that uid. */
  Outcome discard(ClusterRef cluster, String uid);
}
