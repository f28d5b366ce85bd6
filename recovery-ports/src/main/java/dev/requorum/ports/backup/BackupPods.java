package dev.requorum.ports.backup;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import java.util.Optional;

/**
 * Runs the tries to make a backup. A cluster has at most one at a time. All methods throw {@link
 * dev.requorum.ports.PortFailure} if a request fails.
 */
public interface BackupPods {

  /**
   * Returns the cluster's try, whether it has ended or not; empty if there is none. It fails if the
   * pod of another owner has its name.
   */
  Optional<BackupTry> find(ClusterRef cluster);

  /**
   * Starts a try. It is refused if Kubernetes does not accept its pod. It fails if the cluster has
   * a try, which stays as it is.
   */
  Outcome start(ClusterRef cluster, BackupOrder order);

  /**
   * Creates what a try still needs to start, in case {@link #start} was cut short. It can be
   * repeated.
   */
  void completeStart(ClusterRef cluster, String uid);

  /**
   * Removes a try at once, without a word from its node. Its pod may go on running there. Does
   * nothing if the cluster has no try of this uid, and never deletes a backup.
   */
  void discard(ClusterRef cluster, String uid);
}
