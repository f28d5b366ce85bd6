package dev.requorum.fabric8;

import dev.requorum.fabric8.internal.ApiServer;
import dev.requorum.fabric8.internal.ClaimRemoval;
import dev.requorum.fabric8.internal.InitialClusterWriter;
import dev.requorum.fabric8.internal.PodRemoval;
import dev.requorum.fabric8.internal.StatefulSetWriter;
import dev.requorum.fabric8.internal.WorkloadLook;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/**
 * The workload of an etcd cluster on Kubernetes: StatefulSet {@code <name>}, its pods and claims
 * {@code etcd-data-<name>-<ordinal>}, ConfigMap {@code <name>-state}, and all nodes.
 *
 * <p>A write touches the fields that it is about and no other, and is locked to the resource
 * version that was read just before. Deletions carry the uid as precondition. Every request is
 * bounded in time.
 *
 * <p>RBAC: {@code statefulsets} (apps) get, patch; {@code pods} get, list, delete; {@code
 * pods/eviction} create; {@code persistentvolumeclaims} get, list, delete; {@code configmaps} get,
 * create, patch; {@code events} list; {@code etcdclusters} (operator.etcd.io) get; cluster-wide
 * {@code nodes} list and {@code persistentvolumes} get, patch. What may not be read is unknown:
 * without nodes no loss is ever certain, and without persistent volumes none counts as out of
 * reach.
 */
public final class Fabric8Workload implements Workload {

  private final ApiServer api;

  public Fabric8Workload(KubernetesClient client) {
    this.api = new ApiServer(client);
  }

  @Override
  public WorkloadView observe(ClusterRef cluster) {
    return new WorkloadLook(api, cluster).view();
  }

  @Override
  public Outcome resize(ClusterRef cluster, StatefulSetView seen, OrdinalWindow window) {
    return new StatefulSetWriter(api, cluster, seen).resize(window);
  }

  @Override
  public Outcome arm(ClusterRef cluster, StatefulSetView seen, String survivor, String incident) {
    return new StatefulSetWriter(api, cluster, seen).arm(survivor, incident);
  }

  @Override
  public Outcome disarm(ClusterRef cluster, StatefulSetView seen) {
    return new StatefulSetWriter(api, cluster, seen).disarm();
  }

  @Override
  public Outcome callOff(ClusterRef cluster, StatefulSetView seen, String incident) {
    return new StatefulSetWriter(api, cluster, seen).callOff(incident);
  }

  @Override
  public Outcome writeInitialCluster(
      ClusterRef cluster, Optional<InitialCluster> seen, InitialCluster content) {
    return new InitialClusterWriter(api, cluster).write(seen, content);
  }

  @Override
  public Outcome restartPod(ClusterRef cluster, String pod, String uid) {
    return new PodRemoval(api, cluster, pod, uid).delete();
  }

  @Override
  public Outcome evictPod(ClusterRef cluster, String pod, String uid) {
    return new PodRemoval(api, cluster, pod, uid).evict();
  }

  @Override
  public Outcome discardVolume(ClusterRef cluster, String member, String uid) {
    return new ClaimRemoval(api, cluster, member, uid).discard();
  }

  @Override
  public Outcome replaceVolume(ClusterRef cluster, String member, String uid) {
    return new ClaimRemoval(api, cluster, member, uid).replace();
  }
}
