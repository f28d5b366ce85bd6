package dev.requorum.operator.objects;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.internal.ClaimAnnotations;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.operator.spec.SpecReader;
import dev.requorum.operator.world.OperatorWorld;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.record.RecoveryRecord;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** A cluster in a namespace of its own, and its objects as the API server has them. */
public final class ObjectsFixture implements AutoCloseable {

  /** The operator's. */
  static final String IMAGE = "requorum/operator:test";

  final OperatorWorld world = OperatorWorld.shared();
  final String namespace = world.newNamespace();
  private final KubernetesClient operator = world.operator();
  private final ClusterObjects objects = restarted();

  /** Made by a process that has just started. */
  Ensured ensureAfterRestart(EtcdCluster cluster, RecoveryRecord record) {
    return restarted().ensure(cluster, request(cluster), record, () -> false);
  }

  /** Those of a process that has just started. */
  ClusterObjects restarted() {
    return objects(operator);
  }

  public static ClusterObjects objects(KubernetesClient operator) {
    return new ClusterObjects(
        operator, InstantSource.system(), Duration.ofHours(1), IMAGE, any -> Optional.empty());
  }

  @Override
  public void close() {
    operator.close();
  }

  EtcdCluster create(String more) {
    return world.create(namespace, manifest(more));
  }

  /** A cluster that etcd-operator made, with the owner references that it sets. */
  EtcdCluster createAsEtcdOperator() {
    List<HasMetadata> objects =
        world.admin().load(getClass().getResourceAsStream("/made-by-etcd-operator.yaml")).items();
    EtcdCluster cluster = null;
    for (HasMetadata object : objects) {
      object.getMetadata().setNamespace(namespace);
      if (cluster != null) {
        object
            .getMetadata()
            .setOwnerReferences(Ownership.metadata(cluster, "demo").getOwnerReferences());
      }
      world.admin().resource(object).create();
      cluster = world.find(namespace, "demo");
    }
    return cluster;
  }

  static EtcdCluster change(EtcdCluster cluster, String more) {
    EtcdCluster changed = Serialization.clone(cluster);
    changed.setSpec(Serialization.unmarshal(manifest(more), EtcdCluster.class).getSpec());
    return changed;
  }

  static String manifest(String more) {
    return """
    apiVersion: operator.etcd.io/v1alpha1
    kind: EtcdCluster
    metadata: {name: demo}
    spec: {version: v3.6.16, size: 3, %s}
    """
        .formatted(more);
  }

  /** Again where the StatefulSet's controller was quicker, as the operator does. */
  Ensured ensure(EtcdCluster cluster, RecoveryRecord record) {
    return ensure(cluster, record, () -> false);
  }

  /** The same while the members may have to be started as they are. */
  Ensured ensure(EtcdCluster cluster, RecoveryRecord record, BooleanSupplier waits) {
    return ensure(cluster, request(cluster), record, waits);
  }

  Ensured ensure(
      EtcdCluster cluster, ClusterRequest request, RecoveryRecord record, BooleanSupplier waits) {
    AtomicReference<Ensured> ensured = new AtomicReference<>();
    Await.until(
        "the objects are looked at without being overtaken",
        () -> {
          ensured.set(objects.ensure(cluster, request, record, waits));
          return Optional.of(ensured.get().toString())
              .filter(answer -> ensured.get() instanceof Ensured.Overtaken);
        });
    return ensured.get();
  }

  static ClusterRequest request(EtcdCluster cluster) {
    return ((SpecReader.Accepted) new SpecReader(RecoveryPolicy.defaults(), "etcd").read(cluster))
        .request();
  }

  void changeStatefulSet(java.util.function.Consumer<StatefulSet> change) {
    OperatorWorld.edit(
        world.admin().apps().statefulSets().inNamespace(namespace).withName("demo"),
        set -> {
          change.accept(set);
        });
  }

  /**
   * A claim such as a StatefulSet leaves behind, with the volume that it was bound to. Its data is
   * known to be the cluster's.
   */
  void leaveClaim(String name, Map<String, String> labels) {
    String cluster = world.find(namespace, "demo").getMetadata().getUid();
    leaveClaim(name, labels, Map.of(ClaimAnnotations.CLUSTER, cluster));
  }

  void leaveClaim(String name, Map<String, String> labels, Map<String, String> annotations) {
    world
        .admin()
        .resource(
            new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withVolumeName("of-" + name)
                .withNewResources()
                .addToRequests("storage", new Quantity("1Gi"))
                .endResources()
                .endSpec()
                .build())
        .create();
  }

  /** The same, with the mark that a restore left on it. */
  void leaveClaim(String name, Map<String, String> labels, String directory) {
    leaveClaim(name, labels);
    world
        .admin()
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .withName(name)
        .edit(
            claim -> {
              claim
                  .getMetadata()
                  .setAnnotations(
                      ClaimAnnotations.with(
                          claim.getMetadata().getAnnotations(),
                          new VolumeMarks(Optional.of(directory), Optional.empty(), List.of())));
              return claim;
            });
  }

  /** The StatefulSet, the ConfigMap and the Service; claims stay. */
  void deleteObjects() {
    world.admin().resource(statefulSet()).delete();
    world.admin().resource(configMap()).delete();
    world.admin().resource(service()).delete();
  }

  Service service() {
    return world.admin().services().inNamespace(namespace).withName("demo").get();
  }

  ConfigMap configMap() {
    return world.admin().configMaps().inNamespace(namespace).withName("demo-state").get();
  }

  StatefulSet statefulSet() {
    return world.admin().apps().statefulSets().inNamespace(namespace).withName("demo").get();
  }
}
