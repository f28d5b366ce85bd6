package dev.requorum.resources.objects;

import static dev.requorum.resources.validation.SampleClusters.request;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.validation.ClusterRequest;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;

/** The cluster demo in a namespace of its own, in a real API server with the operator's rights. */
public abstract class ObjectsFixture {

  static final OperatorImage IMAGE =
      new OperatorImage("requorum/operator:test", (pod, any, room) -> pod);
  static final String STORAGE = "storageSpec: {volumeSizeRequest: 1Gi}";

  protected static final RecoveryRecord NEW = RecoveryRecord.empty();
  protected static final Ensured DONE = new Ensured.Done();

  protected final OperatorWorld world = OperatorWorld.shared();
  protected final KubernetesClient admin = world.admin();
  @AutoClose protected final KubernetesClient operator = world.operator();
  protected String namespace = world.newNamespace();
  ClusterObjects objects = objects(operator);
  protected EtcdCluster cluster = world.create(namespace, SampleClusters.manifest(STORAGE));

  /** As an operator has them that has just started and has no watches. */
  public static ClusterObjects objects(KubernetesClient client) {
    return new ClusterObjects(
        client, InstantSource.system(), Duration.ofHours(1), IMAGE, any -> Optional.empty());
  }

  /** Changes the manifest. It has {@link #STORAGE} unless the fields differ. */
  protected void ask(String fields) {
    String storage = fields.contains("storageSpec") ? "" : STORAGE + ", ";
    cluster.setSpec(SampleClusters.cluster(storage + fields).getSpec());
  }

  protected Ensured ensure(RecoveryRecord record) {
    return ensure(request(cluster), record, false);
  }

  /** Tries again if the StatefulSet's controller was quicker, as the operator does. */
  Ensured ensure(ClusterRequest request, RecoveryRecord record, boolean waits) {
    AtomicReference<Ensured> ensured = new AtomicReference<>();
    eventually(
        () -> {
          ensured.set(objects.ensure(request, record, () -> waits));
          assertThat(ensured.get()).isNotInstanceOf(Ensured.Overtaken.class);
        });
    // how far the controller has come differs from run to run
    return ensured.get() instanceof Ensured.Done done
        ? new Ensured.Done(done.urls(), 0)
        : ensured.get();
  }

  /** The message of a result that must be a refusal for this reason. */
  protected static String refusal(Reason reason, Ensured result) {
    assertThat(result.refusal().map(Ensured.Refusal::reason)).as("%s", result).contains(reason);
    return result.refusal().orElseThrow().why();
  }

  /** Edits the newest version, and tries again if a controller was quicker. */
  protected <T extends HasMetadata> void edit(T object, Consumer<T> change) {
    eventually(
        () ->
            assertThatCode(() -> admin.resource(admin.resource(object).get()).accept(change))
                .doesNotThrowAnyException());
  }

  /** Creates a claim as the manifest asks, which has had a volume. */
  PersistentVolumeClaim leaveClaim(String name, Map<String, String> annotations) {
    PersistentVolumeClaim claim = ClaimTemplate.of(cluster.getSpec().storageSpec);
    claim.getMetadata().setName(name);
    claim.getMetadata().setAnnotations(annotations);
    claim.getSpec().setVolumeName("of-" + name);
    return admin.resource(claim).inNamespace(namespace).create();
  }

  <T extends HasMetadata> List<T> all(Class<T> kind) {
    return admin.resources(kind).inNamespace(namespace).list().getItems();
  }

  /** Those of the Service, the ConfigMap and the StatefulSet that exist. */
  List<HasMetadata> existing() {
    return Stream.<HasMetadata>of(service(), state(), statefulSet())
        .filter(Objects::nonNull)
        .toList();
  }

  Service service() {
    return admin.services().inNamespace(namespace).withName("demo").get();
  }

  ConfigMap state() {
    return admin.configMaps().inNamespace(namespace).withName("demo-state").get();
  }

  StatefulSet statefulSet() {
    return admin.apps().statefulSets().inNamespace(namespace).withName("demo").get();
  }

  PodSpec pod() {
    return statefulSet().getSpec().getTemplate().getSpec();
  }

  Container etcd() {
    return pod().getContainers().get(0);
  }
}
