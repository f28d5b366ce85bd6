package dev.requorum.fabric8.internal;

import dev.requorum.fabric8.InitialClusterData;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.Versions;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesResourceUtil;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Writes the ConfigMap {@code <name>-state}. It replaces all data, because etcd reads every
 * variable in it, and leaves labels, owners and the annotations of others as they are.
 */
public record InitialClusterWriter(ApiServer api, ClusterRef cluster) {

  /** Writes the content, unless the ConfigMap has changed since it was seen. */
  public Outcome write(Optional<InitialCluster> seen, InitialCluster content, Versions versions) {
    return ApiServer.retrying("write " + name(cluster), () -> attempt(seen, content, versions));
  }

  /**
   * Gives the ConfigMap another version, so that the writes which were decided earlier are refused.
   */
  public Outcome callOff(String incident) {
    return ApiServer.retrying("write " + name(cluster), () -> annotate(incident));
  }

  private Optional<Outcome> annotate(String incident) {
    ClusterReader objects = new ClusterReader(api, cluster);
    ConfigMap live =
        objects
            .initialCluster()
            .filter(found -> whyNotWritable(cluster, found, objects::statefulSet).isEmpty())
            .orElse(null);
    if (live == null) {
      return Optional.of(Outcome.done());
    }
    Map<String, String> annotations = new TreeMap<>(live.getMetadata().getAnnotations());
    annotations.put(StatefulSets.CALLED_OFF, incident);
    JsonPatch patch = new JsonPatch().set("/metadata/annotations", annotations);
    return api.patch("write " + name(cluster), live, patch)
        ? Optional.of(Outcome.done())
        : Optional.empty();
  }

  private Optional<Outcome> attempt(
      Optional<InitialCluster> seen, InitialCluster content, Versions versions) {
    ClusterReader objects = new ClusterReader(api, cluster);
    Optional<ConfigMap> live = objects.initialCluster();
    Optional<InitialCluster> now = live.map(InitialClusterData::parse);
    boolean changed =
        !now.equals(seen)
            || live.filter(
                    found ->
                        versions.initialClusterChanged(found.getMetadata().getResourceVersion()))
                .isPresent();
    if (changed && !now.equals(Optional.of(content))) {
      return Optional.of(Outcome.refused(name(cluster) + " was changed meanwhile"));
    }
    Map<String, String> data = InitialClusterData.render(content);
    if (live.isEmpty()) {
      return create(objects, data);
    }
    return whyNotWritable(cluster, live.get(), objects::statefulSet)
        .map(Outcome::refused)
        .or(() -> update(live.get(), data));
  }

  private Optional<Outcome> update(ConfigMap live, Map<String, String> data) {
    JsonPatch patch = new JsonPatch().set("/data", data);
    boolean done = data.equals(live.getData()) || api.patch("write " + name(cluster), live, patch);
    return done ? Optional.of(Outcome.done()) : Optional.empty();
  }

  private Optional<Outcome> create(ClusterReader objects, Map<String, String> data) {
    String what = "write " + name(cluster);
    Optional<OwnerReference> owner =
        objects
            .statefulSet()
            .flatMap(InitialClusterWriter::controller)
            .or(() -> objects.etcdCluster().map(this::asController));
    if (owner.isEmpty()) {
      String why = what + ": it does not exist, and the StatefulSet has no controller to own it";
      return Optional.of(Outcome.refused(why));
    }
    ConfigMap fresh =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(InitialClusterData.configMapName(cluster))
            .withNamespace(cluster.namespace())
            .withLabels(objects.defaultLabels())
            .withOwnerReferences(owner.get())
            .endMetadata()
            .withData(data)
            .build();
    return api.create(what, fresh) ? Optional.of(Outcome.done()) : Optional.empty();
  }

  /** Why the engine cannot or must not write it; empty if it may. */
  static Optional<String> whyNotWritable(
      ClusterRef cluster, ConfigMap live, Supplier<Optional<StatefulSet>> set) {
    if (Boolean.TRUE.equals(live.getImmutable())) {
      return Optional.of(name(cluster) + " is immutable. Create it again without that field");
    }
    OwnerReference owner = controller(live).orElse(null);
    if (owner == null
        || (owner.getKind().equals("EtcdCluster") && owner.getName().equals(cluster.name()))
        || set.get().filter(found -> isOrControls(owner, found)).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s belongs to %s %s. Give it the controller of the StatefulSet, or none"
            .formatted(name(cluster), owner.getKind(), owner.getName()));
  }

  private static boolean isOrControls(OwnerReference owner, StatefulSet set) {
    return owner.getUid().equals(set.getMetadata().getUid())
        || controller(set).filter(its -> its.getUid().equals(owner.getUid())).isPresent();
  }

  private static Optional<OwnerReference> controller(HasMetadata object) {
    return Optional.ofNullable(KubernetesResourceUtil.getControllerUid(object));
  }

  private OwnerReference asController(HasMetadata owner) {
    String uid = owner.getMetadata().getUid();
    return new OwnerReference(
        owner.getApiVersion(), true, true, owner.getKind(), cluster.name(), uid);
  }

  static String name(ClusterRef cluster) {
    return "ConfigMap " + cluster.namespace() + "/" + InitialClusterData.configMapName(cluster);
  }
}
