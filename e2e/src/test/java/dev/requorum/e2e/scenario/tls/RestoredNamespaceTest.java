package dev.requorum.e2e.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdUser;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The claims stay where they are. All other objects come back without uid, owners and status. */
@InOrder
@Tag(Scenario.ASSURANCE)
@DisplayName("A cluster in a namespace that a backup tool restores")
class RestoredNamespaceTest extends Scenario {

  /** In the order of Velero. */
  private static final List<Class<? extends HasMetadata>> EVERYTHING =
      List.of(
          Secret.class,
          ConfigMap.class,
          Pod.class,
          ControllerRevision.class,
          EtcdCluster.class,
          EtcdUser.class,
          NetworkPolicy.class,
          PodDisruptionBudget.class,
          Service.class,
          StatefulSet.class);

  private static final List<String> LEFT_OUT = List.of("Pod", "ControllerRevision", "StatefulSet");

  private Baseline before;
  private TestUser user;
  private Map<String, Object> keys;

  @BeforeAll
  void startCluster() {
    useOperator(Map.of("POD_NAMESPACE", namespace));
    startUnused(PATIENT, "auth: {}, networkPolicy: {}"); // An application would be lost with it.
    user = new TestUser(cluster, "shop").apply().awaitReady();
    before = Baseline.of(cluster, 0);
    keys = keys();
  }

  @Test
  @Order(1)
  @DisplayName("as docs/restore-a-namespace.md says keeps its data, certificates and passwords")
  void recipe() {
    restore(backUpAndLose().stream().filter(one -> !LEFT_OUT.contains(one.getKind())).toList());
    assertAsBefore();
  }

  @Test
  @Order(2)
  @DisplayName("with all objects, the pods first, does so too")
  void everything() {
    restore(backUpAndLose());
    assertAsBefore();
  }

  @Test
  @Order(3)
  @DisplayName(
      "while the operator is away, and without the labels of its CA, goes on when they are set")
  void labelledByHand(@TempDir Path home) throws Exception {
    List<GenericKubernetesResource> backup = backUpAndLose();
    backup.stream()
        .map(HasMetadata::getMetadata)
        .filter(one -> one.getName().equals("demo-ca-tls"))
        .forEach(one -> one.setLabels(Map.of()));
    operator().kill();
    restore(backup);
    operator().start();
    assertThat(cluster.awaitMessage("Progressing", "demo-ca-tls").getReason())
        .isEqualTo("NameTaken");

    kubectl(home).type(shown("restore-a-namespace.md", "label secret"));
    assertAsBefore();
  }

  private List<GenericKubernetesResource> backUpAndLose() {
    List<GenericKubernetesResource> backup = objects().stream().map(this::saved).toList();
    user.resource().delete();
    cluster.delete();
    cluster.await("all is gone", () -> objects().isEmpty());
    return backup;
  }

  private GenericKubernetesResource saved(HasMetadata object) {
    var saved =
        client.getKubernetesSerialization().convertValue(object, GenericKubernetesResource.class);
    ObjectMeta its = object.getMetadata();
    saved.setMetadata(
        new ObjectMetaBuilder()
            .withName(its.getName())
            .withLabels(its.getLabels())
            .withAnnotations(its.getAnnotations())
            .build());
    saved.getAdditionalProperties().remove("status");
    if (saved.getAdditionalProperties().get("spec") instanceof Map<?, ?> spec) {
      spec.remove("nodeName");
    }
    return saved;
  }

  /** As Velero, it leaves an object alone that the operator has created by then. */
  private void restore(List<GenericKubernetesResource> backup) {
    for (GenericKubernetesResource object : backup) {
      try {
        client.resource(object).create();
      } catch (KubernetesClientException e) {
        assertThat(e.getCode()).as("%s", e).isEqualTo(HttpURLConnection.HTTP_CONFLICT);
      }
    }
  }

  private void assertAsBefore() {
    cluster.awaitCondition("Ready", "True");
    before.assertNothingLost();
    user.awaitReady();
    assertThat(keys()).isEqualTo(keys);
    cluster.await("all objects have an owner", () -> withoutOwner().isEmpty());
  }

  private List<HasMetadata> withoutOwner() {
    return objects().stream()
        .filter(one -> !(one instanceof EtcdCluster || one instanceof EtcdUser))
        .filter(one -> one.getMetadata().getOwnerReferences().isEmpty())
        .toList();
  }

  /** All that is in the Secrets, but for what follows from the uids of the user and the cluster. */
  private Map<String, Object> keys() {
    return client.secrets().list().getItems().stream()
        .collect(
            Collectors.toMap(
                one -> one.getMetadata().getName(),
                one ->
                    Maps.filterKeys(
                        one.getData(),
                        key ->
                            !one.getMetadata().getName().equals("shop-etcd")
                                || List.of("password", "ca.crt").contains(key))));
  }

  private List<HasMetadata> objects() {
    List<HasMetadata> all = new ArrayList<>();
    EVERYTHING.forEach(kind -> all.addAll(client.resources(kind).list().getItems()));
    all.removeIf(one -> !one.getMetadata().getName().matches("(demo|shop).*"));
    return all;
  }
}
