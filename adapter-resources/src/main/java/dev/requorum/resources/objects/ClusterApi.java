package dev.requorum.resources.objects;

import com.google.common.collect.Maps;
import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.task.TaskLauncher;
import dev.requorum.ports.ClusterRef;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads and writes the objects of one cluster. All methods can throw {@link
 * dev.requorum.ports.PortFailure}. {@code create} and {@code patch} throw {@link
 * NotWrittenException} if the API server refuses.
 */
public record ClusterApi(ApiServer server, EtcdCluster cluster) {

  public <T extends HasMetadata> Optional<T> find(Class<T> kind, String name) {
    return server.find(
        HasMetadata.getKind(kind) + " " + name,
        server.client().resources(kind).inNamespace(cluster.namespace()).withName(name));
  }

  <T extends HasMetadata> Optional<T> find(T wanted) {
    return server.find(Owners.describe(wanted), resource(wanted));
  }

  public Optional<StatefulSet> statefulSet() {
    return find(StatefulSet.class, cluster.name());
  }

  Optional<ConfigMap> state() {
    return find(ConfigMap.class, InitialClusterData.configMapName(cluster.ref()));
  }

  /** The pods of the StatefulSet, whatever their ordinal. */
  List<Pod> pods(StatefulSet live) {
    return pods(Owners.describe(live), live.getSpec().getSelector());
  }

  List<Pod> pods(String owner, LabelSelector selector) {
    var pods = server.client().pods().inNamespace(cluster.namespace()).withLabelSelector(selector);
    return server.call("list the pods of " + owner, pods::list).getItems();
  }

  /** The etcd of each member's pod, even if a deleted StatefulSet left it. */
  public Stream<EtcdContainer> members() {
    return memberPods().stream().map(EtcdContainer::of);
  }

  List<Pod> memberPods() {
    return pods(cluster.name(), new LabelSelector(List.of(), Ownership.selector(cluster)));
  }

  /** The claims that are named after a member, by its ordinal. Anybody may have made them. */
  public Map<Integer, PersistentVolumeClaim> claims() {
    var all = server.client().persistentVolumeClaims().inNamespace(cluster.namespace());
    // they are numbered as the members of a cluster etcd-data-<name> would be
    var named = new ClusterRef(cluster.namespace(), ClusterReader.claimName(cluster.name()));
    Map<Integer, PersistentVolumeClaim> claims = new LinkedHashMap<>();
    for (var claim : server.call("list the claims of " + cluster.name(), all::list).getItems()) {
      named.ordinalOf(claim.getMetadata().getName()).ifPresent(one -> claims.put(one, claim));
    }
    return claims;
  }

  public Map<Integer, PersistentVolumeClaim> claimsWithData() {
    return Maps.filterValues(claims(), MemberClaims::mayHaveData);
  }

  public <T extends HasMetadata> T create(T object) {
    return NotWrittenException.write(object, resource(object)::create);
  }

  void launch(Pod task) {
    NotWrittenException.write(task, () -> new TaskLauncher(server, cluster.ref()).create(task));
  }

  /** Reads a task pod. A pod of this cluster is {@linkplain TaskLauncher#fit made to fit} first. */
  Optional<Pod> task(String name) {
    TaskLauncher launcher = new TaskLauncher(server, cluster.ref());
    return find(Pod.class, name)
        .map(live -> Ownership.isOwned(cluster, live) ? launcher.fit(live) : live);
  }

  /** Patches exactly the version that was read. */
  public <T extends HasMetadata> T patch(T live, JsonPatch patch) {
    return NotWrittenException.write(live, () -> patch.applyTo(server.client(), live));
  }

  /**
   * Restores a lost owner reference and the labels that tell whose the object is. Returns the
   * object as it is then.
   */
  public <T extends HasMetadata> T adopt(T live) {
    JsonPatch patch = adoption(live);
    try {
      return patch.isEmpty() ? live : patch(live, patch);
    } catch (NotWrittenException e) {
      // the garbage collector may have been quicker
      throw find(live).isPresent() ? e : new NotWrittenException(new Ensured.Overtaken());
    }
  }

  /** The patch of {@link #adopt}; empty if the object lacks nothing. */
  public JsonPatch adoption(HasMetadata live) {
    JsonPatch patch = new JsonPatch();
    if (!Ownership.isOwned(cluster, live)) {
      requireCluster();
      patch.set("/metadata/ownerReferences", Ownership.ownersWith(cluster, live));
    }
    Map<String, String> labels = new TreeMap<>(live.getMetadata().getLabels());
    labels.putAll(Ownership.origin(cluster));
    if (!labels.equals(live.getMetadata().getLabels())) {
      patch.set("/metadata/labels", labels);
    }
    return patch;
  }

  /** Kubernetes would delete an object that is given to an owner that was deleted meanwhile. */
  private void requireCluster() {
    if (find(EtcdCluster.class, cluster.name())
        .filter(now -> now.uid().equals(cluster.uid()) && !now.isMarkedForDeletion())
        .isEmpty()) {
      throw new NotWrittenException(new Ensured.Overtaken());
    }
  }

  /** Deletes the pod that was read, and none that has taken its name since. */
  public void deleteAtOnce(Pod live) {
    server.delete(live, true);
  }

  public void deleteIfUnchanged(HasMetadata live) {
    server.unlessOvertaken(
        "delete " + Owners.describe(live), () -> resource(live).lockResourceVersion().delete());
  }

  <T extends HasMetadata> Resource<T> resource(T object) {
    return server.client().resource(object);
  }
}
