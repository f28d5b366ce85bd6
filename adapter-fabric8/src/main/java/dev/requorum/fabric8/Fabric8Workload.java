package dev.requorum.fabric8;

import dev.requorum.fabric8.internal.DryRun;
import dev.requorum.fabric8.internal.InitialClusterWriter;
import dev.requorum.fabric8.internal.PodReplay;
import dev.requorum.fabric8.internal.StatefulSetWriter;
import dev.requorum.fabric8.internal.WorkloadLook;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.Nodes;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.fabric8.objects.Volumes;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Versions;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadQuery;
import dev.requorum.ports.kubernetes.WorkloadView;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The workload of an etcd cluster on Kubernetes: StatefulSet {@code <name>}, its pods and claims
 * {@code etcd-data-<name>-<ordinal>}, ConfigMap {@code <name>-state}, and all nodes.
 *
 * <p>A write touches the fields that it is about and no other, and is locked to the resource
 * version that was read just before. Deletions carry the uid as precondition. Every request is
 * bounded in time.
 *
 * <p>RBAC: {@code statefulsets} (apps) get, patch; {@code pods} get, list, watch, delete; {@code
 * pods/eviction} create; {@code persistentvolumeclaims} get, list, delete; {@code configmaps} get,
 * create, patch; {@code events} list; {@code etcdclusters} (operator.etcd.io) get; cluster-wide
 * {@code nodes} list, {@code persistentvolumes} get, patch, and {@code leases}
 * (coordination.k8s.io) get. What may not be read is unknown: without nodes no loss is ever
 * certain, and without persistent volumes none counts as out of reach.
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
  public WorkloadView observe(ClusterRef cluster, WorkloadQuery query) {
    return new WorkloadLook(api, cluster).view(query);
  }

  @Override
  public Set<String> unchangedPods(
      ClusterRef cluster, Set<String> members, String from, String to) {
    return new PodReplay(api, cluster.namespace()).unchanged(members, from, to);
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
    Outcome fenced = new InitialClusterWriter(api, cluster).callOff(incident);
    return fenced.isDone() ? new StatefulSetWriter(api, cluster, seen).callOff(incident) : fenced;
  }

  @Override
  public Outcome setVersion(
      ClusterRef cluster, StatefulSetView seen, String imageTag, Optional<DowngradeMark> mark) {
    return new StatefulSetWriter(api, cluster, seen).setVersion(imageTag, mark);
  }

  @Override
  public Outcome writeInitialCluster(
      ClusterRef cluster, Optional<InitialCluster> seen, InitialCluster content) {
    return writeInitialCluster(cluster, seen, content, Versions.unknown());
  }

  @Override
  public Outcome writeInitialCluster(
      ClusterRef cluster,
      Optional<InitialCluster> seen,
      InitialCluster content,
      Versions versions) {
    return new InitialClusterWriter(api, cluster).write(seen, content, versions);
  }

  /** If the nodes cannot be listed, an orphaned pod gets its grace period too. */
  @Override
  public Outcome restartPod(ClusterRef cluster, String pod, String uid) {
    if (cluster.ordinalOf(pod).isEmpty()) {
      return Outcome.refused("%s is no member's pod of EtcdCluster %s".formatted(pod, cluster));
    }
    ClusterReader objects = new ClusterReader(api, cluster);
    Pod live = objects.pod(pod).orElse(null);
    if (live == null) {
      return Outcome.done();
    }
    if (!live.getMetadata().getUid().equals(uid)) {
      return ApiServer.replaced("Pod " + cluster.namespace() + "/" + pod, uid);
    }
    if (objects.isStranger(live)) {
      return stranger(cluster, pod);
    }
    boolean orphaned =
        ApiServer.fact(api::nodes).value().filter(all -> Nodes.isOrphaned(live, all)).isPresent();
    return live.isMarkedForDeletion() && !orphaned ? Outcome.done() : api.delete(live, orphaned);
  }

  /** Deletes the pod if its PodDisruptionBudget cannot be asked. */
  @Override
  public Outcome evictPod(ClusterRef cluster, String pod, String uid) {
    ClusterReader objects = new ClusterReader(api, cluster);
    if (objects.pod(pod).filter(objects::isStranger).isPresent()) {
      return stranger(cluster, pod);
    }
    return api.evict(cluster.namespace(), pod, uid, false)
        .orElseGet(() -> restartPod(cluster, pod, uid));
  }

  private static Outcome stranger(ClusterRef cluster, String pod) {
    String why =
        "Pod %s/%s has the name of a member, but does not belong to the cluster. Give it another name";
    return Outcome.refused(why.formatted(cluster.namespace(), pod));
  }

  /** Kubernetes keeps the claim for a pod that is created after the checks, until that ends. */
  @Override
  public Outcome discardVolume(ClusterRef cluster, String member, String uid) {
    return discardVolume(cluster, member, uid, Versions.unknown());
  }

  @Override
  public Outcome discardVolume(ClusterRef cluster, String member, String uid, Versions versions) {
    OptionalInt ordinal = cluster.ordinalOf(member);
    if (ordinal.isEmpty()) {
      return Outcome.refused("%s is no member of EtcdCluster %s".formatted(member, cluster));
    }
    ClusterReader objects = new ClusterReader(api, cluster);
    PersistentVolumeClaim claim = objects.claimOf(member).orElse(null);
    if (claim == null) {
      return Outcome.done();
    }
    if (!claim.getMetadata().getUid().equals(uid)) {
      return ApiServer.replaced(objects.describeClaim(member), uid);
    }
    if (objects.statefulSet().stream()
        .anyMatch(set -> StatefulSets.window(set).contains(ordinal.getAsInt()))) {
      return Outcome.refused("the StatefulSet runs ordinal " + ordinal.getAsInt());
    }
    if (objects.pod(member).isPresent()) {
      return Outcome.refused("Pod %s/%s exists".formatted(cluster.namespace(), member));
    }
    if (claim.isMarkedForDeletion()) {
      return Outcome.done();
    }
    return versions.claimChanged(uid, claim.getMetadata().getResourceVersion())
        ? Outcome.refused(objects.describeClaim(member) + " was changed meanwhile")
        : api.deleteUnchanged(claim);
  }

  @Override
  public Outcome replaceVolume(ClusterRef cluster, String member, String uid) {
    ClusterReader objects = new ClusterReader(api, cluster);
    PersistentVolumeClaim claim = objects.claimOf(member).orElse(null);
    if (claim == null || !claim.getMetadata().getUid().equals(uid)) {
      return Outcome.done();
    }
    String bound = Volumes.boundTo(claim).orElse(null);
    if (bound == null) {
      return Outcome.refused(objects.describeClaim(member) + " is bound to no volume");
    }
    Optional<Pod> pod = objects.pod(member).filter(live -> !objects.isStranger(live));
    List<Node> nodes = api.nodes();
    Optional<PersistentVolume> volume = objects.persistentVolume(bound);
    if (!objects.reach(volume, pod, nodes).isStranded()) {
      if (!ClaimAnnotations.isUnwanted(claim)) {
        return Outcome.refused("a node in service can mount PersistentVolume " + bound + " by now");
      }
      Outcome budget =
          pod.flatMap(
                  live -> api.evict(cluster.namespace(), member, live.getMetadata().getUid(), true))
              .orElseGet(Outcome::done);
      if (!budget.isDone()) {
        return budget;
      }
    }
    return takeAway(claim, volume, pod, nodes);
  }

  @Override
  public Outcome setAside(ClusterRef cluster, PodView seen, String uid) {
    ClusterReader objects = new ClusterReader(api, cluster);
    PersistentVolumeClaim claim = objects.claimOf(seen.name()).orElse(null);
    if (claim == null || !claim.getMetadata().getUid().equals(uid)) {
      return Outcome.done();
    }
    Optional<Pod> pod = objects.pod(seen.name()).filter(live -> !objects.isStranger(live));
    if (!claim.isMarkedForDeletion()
        && pod.filter(live -> seen.isStill(Pods.view(live, Set.of()))).isEmpty()) {
      return Outcome.refused(
          "the etcd of %s has started or ended meanwhile".formatted(seen.name()));
    }
    return takeAway(
        claim, Volumes.boundTo(claim).flatMap(objects::persistentVolume), pod, api.nodes());
  }

  @Override
  public Outcome keepVolume(ClusterRef cluster, String claim, String uid) {
    ClusterReader objects = new ClusterReader(api, cluster);
    Optional<PersistentVolume> volume =
        objects
            .claim(claim)
            .filter(live -> live.getMetadata().getUid().equals(uid))
            .flatMap(Volumes::boundTo)
            .flatMap(objects::persistentVolume);
    if (volume.isEmpty()) {
      return Outcome.refused("claim %s of uid %s is gone or has no volume".formatted(claim, uid));
    }
    return !Volumes.isRetained(volume.get()) && DryRun.isNamespaceEnding(api, cluster)
        ? Outcome.refused("namespace %s is being deleted".formatted(cluster.namespace()))
        : Volumes.retain(api, volume);
  }

  @Override
  public Outcome retryPods(ClusterRef cluster, StatefulSetView seen, Instant due) {
    return new StatefulSetWriter(api, cluster, seen).retryPods(due);
  }

  private Outcome takeAway(
      PersistentVolumeClaim claim,
      Optional<PersistentVolume> volume,
      Optional<Pod> pod,
      List<Node> nodes) {
    Outcome kept = Volumes.retain(api, volume);
    if (!kept.isDone()) {
      return kept;
    }
    api.delete(claim, false);
    // A claim stays while a pod uses it.
    pod.ifPresent(live -> api.delete(live, Nodes.isOrphaned(live, nodes)));
    return Outcome.done();
  }
}
