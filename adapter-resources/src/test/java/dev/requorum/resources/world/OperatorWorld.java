package dev.requorum.resources.world;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import com.google.common.base.Suppliers;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.validation.SampleClusters;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.EditReplacePatchable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/**
 * A real API server, with the CustomResourceDefinitions that the build generates and the roles that
 * the repository ships. Started once for all tests of this JVM.
 */
public final class OperatorWorld {

  private static final String CRD = "/META-INF/fabric8/%s.operator.etcd.io-v1.yml";
  private static final Supplier<OperatorWorld> SHARED = Suppliers.memoize(OperatorWorld::new);

  private final KubernetesClient admin = ControlPlane.shared().admin();

  private OperatorWorld() {
    admin.resource(definition("etcdbackups")).create();
    admin.resource(definition("etcdrestores")).create();
    admin.resource(definition("etcdkeyrestores")).create();
    admin.resource(definition("etcdusers")).create();
    var clusters = definition("etcdclusters");
    admin.resource(clusters).update();
    var withoutSpec = admin.resource(object("default", EtcdCluster.class, "invalid", "")).dryRun();
    eventually(() -> assertThatThrownBy(withoutSpec::create).hasMessageContaining("code=422"));
    var backups = admin.resources(EtcdBackup.class).inAnyNamespace();
    eventually(() -> assertThatCode(backups::list).doesNotThrowAnyException());
    shipped("Namespace|ServiceAccount|.*Role.*").forEach(right -> admin.resource(right).create());
  }

  public static OperatorWorld shared() {
    return SHARED.get();
  }

  /** A client that may do everything. */
  public KubernetesClient admin() {
    return admin;
  }

  /** A new client with the rights of {@code deploy/install.yaml}, and no others. */
  public KubernetesClient operator() {
    return as("system:serviceaccount:requorum:requorum");
  }

  public KubernetesClient as(String user) {
    var config = new ConfigBuilder(admin.getConfiguration()).withImpersonateUsername(user);
    config.withImpersonateGroups("system:authenticated");
    return new KubernetesClientBuilder().withConfig(config.build()).build();
  }

  public String newNamespace() {
    String name = "ns-" + UUID.randomUUID();
    add(null, Namespace.class, name, "");
    return name;
  }

  /** Creates a cluster from YAML, as it stands there: nothing is left out or added on the way. */
  public EtcdCluster create(String namespace, String manifest) {
    GenericKubernetesResource cluster =
        Serialization.unmarshal(manifest, GenericKubernetesResource.class);
    cluster.getMetadata().setNamespace(namespace);
    admin.resource(cluster).create();
    return find(namespace, cluster.getMetadata().getName());
  }

  /** Creates a cluster with these fields in its spec, as {@link SampleClusters} has it. */
  public EtcdCluster create(String namespace, String name, String fields) {
    return create(namespace, SampleClusters.manifest(fields).replaceFirst("demo", name));
  }

  /** Creates an object with these fields, such as {@code data: {a: b}}. */
  public void add(String namespace, Class<? extends HasMetadata> kind, String name, String fields) {
    admin.resource(object(namespace, kind, name, fields)).create();
  }

  private static <T> T object(String namespace, Class<T> kind, String name, String fields) {
    return Manifests.parse(
        kind, "metadata: {namespace: %s, name: %s}, %s", namespace, name, fields);
  }

  public EtcdCluster find(String namespace, String name) {
    return get(EtcdCluster.class, namespace, name);
  }

  /** Null if there is none. */
  public <T extends HasMetadata> T get(Class<T> kind, String namespace, String name) {
    return admin.resources(kind).inNamespace(namespace).withName(name).get();
  }

  /** Edits an object, and tries again if another client was quicker. */
  public static <T> void edit(EditReplacePatchable<T> object, Consumer<T> change) {
    Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsMatching(
            e -> e instanceof KubernetesClientException refused && refused.getCode() == 409)
        .untilAsserted(() -> object.accept(change));
  }

  /** Merges these fields into the status, such as {@code phase: Bound}. */
  public static void patchStatus(Resource<?> object, String fields) {
    Kubectl.patch(object, "status: {%s}", fields);
  }

  /** The file of the repository, wherever the tests were started. */
  public static Path repository(String path) {
    Path here = Path.of("").toAbsolutePath();
    Path root = Files.exists(here.resolve("mvnw")) ? here : here.getParent();
    return root.resolve(path);
  }

  /** The text of a file of the repository. */
  public static String read(String path) {
    return contentOf(repository(path).toFile(), StandardCharsets.UTF_8);
  }

  /** The definition that the build generates, such as of {@code etcdclusters}. */
  public static CustomResourceDefinition definition(String plural) {
    return Serialization.unmarshal(
        OperatorWorld.class.getResourceAsStream(CRD.formatted(plural)),
        CustomResourceDefinition.class);
  }

  /** The objects in {@code deploy/install.yaml} whose kind matches the pattern. */
  public List<HasMetadata> shipped(String kinds) {
    List<HasMetadata> all =
        admin.getKubernetesSerialization().unmarshal(read("deploy/install.yaml"));
    return all.stream().filter(object -> object.getKind().matches(kinds)).toList();
  }
}
