package dev.requorum.ports.kubernetes;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.requorum.ports.ClusterRef;
import java.time.Instant;

/** What the contract of {@link Workload} needs around it: everybody else who touches a cluster. */
public interface WorkloadWorld {

  /** The port under test. */
  Workload workload();

  /** The same port, which cannot read this part. */
  Workload blindTo(WorkloadPart part);

  /**
   * A new cluster whose members all run, each on a node of its own, with a volume that any node can
   * mount; without {@code -state}.
   */
  ClusterRef cluster(int size);

  /** A name under which there is nothing. */
  ClusterRef nothing();

  /** Plays controllers and kubelets until exactly the wanted pods are there and run. */
  void settle(ClusterRef cluster);

  /** Somebody changes the StatefulSet's spec. */
  void changeSpec(ClusterRef cluster);

  /** The StatefulSet's status changes. */
  void changeStatus(ClusterRef cluster);

  /** Deletes a pod by force; nobody makes it again before {@link #settle}. */
  void deletePod(ClusterRef cluster, String pod);

  /** Deletes a claim, with the pod that uses it, so that {@link #settle} makes both anew. */
  void deletePodAndVolume(ClusterRef cluster, String member);

  /** Deletes only the claim, which stays for as long as its pod uses it. */
  default void deleteClaim(ClusterRef cluster, String member) {
    abort("deleteClaim is not implemented");
  }

  /** From now on only the node of the member's pod can mount its volume. */
  void bindVolumeToNode(ClusterRef cluster, String member);

  /** From now on only nodes in the zone of the member's node can mount its volume. */
  default void bindVolumeToZone(ClusterRef cluster, String member) {
    abort("bindVolumeToZone is not implemented");
  }

  /** The node of the member's pod has its volume attached, and keeps it if the pod is deleted. */
  default void attachVolume(ClusterRef cluster, String member) {
    abort("attachVolume is not implemented");
  }

  /** The node's kubelet renews its Lease with this time. */
  default void renewLease(String node, Instant at) {
    abort("renewLease is not implemented");
  }

  /** The owner wants another volume for this member. */
  default void askForAnotherVolume(ClusterRef cluster, String member) {
    abort("askForAnotherVolume is not implemented");
  }

  /** Whether the PersistentVolume is there and outlives its claim. */
  boolean keeps(String persistentVolume);

  /** The pod's etcd container stops, is restarted, stops again and waits, for this reason. */
  void crash(ClusterRef cluster, String pod, String reason);

  void removeNode(String node);

  /** The node registers itself again, and reports. */
  void addNode(String node);

  /** Another node registers itself in the zone of this one, and reports. */
  default void addNodeInZoneOf(String node) {
    abort("addNodeInZoneOf is not implemented");
  }

  /** The node's kubelet falls silent. */
  void silence(String node);

  void takeOutOfService(String node);

  /** Somebody writes this into the ConfigMap as the list of members. */
  void editInitialCluster(ClusterRef cluster, String members);

  /** The StatefulSet without what the port's acts may change; equal where nothing else changed. */
  Object restOfSpec(ClusterRef cluster);
}
