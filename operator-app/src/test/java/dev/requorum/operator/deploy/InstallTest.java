package dev.requorum.operator.deploy;

import static dev.requorum.resources.validation.SampleClusters.READER;
import static dev.requorum.resources.world.OperatorWorld.read;
import static dev.requorum.resources.world.OperatorWorld.repository;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("deploy/")
class InstallTest {

  private static final String BACKUP = "deploy/samples/backup-now.yaml";

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();

  @Test
  @DisplayName("The API server takes every object, and the EtcdBackup of the samples")
  void taken() {
    for (HasMetadata object : world.shipped(".*")) {
      if ("requorum".equals(object.getMetadata().getNamespace())) {
        object.getMetadata().setNamespace(namespace);
        assertThat(dryRun(object).getMetadata().getName())
            .isEqualTo(object.getMetadata().getName());
      }
    }
    EtcdBackup backup = dryRun(Serialization.unmarshal(read(BACKUP), EtcdBackup.class));
    assertThat(backup.getSpec().clusterRef).isEqualTo("demo");
    assertThat(backup.getMetadata().getName()).startsWith("demo-");
  }

  @Test
  @DisplayName("The operator's pod keeps to the restricted pod security standard")
  void restricted() {
    Map<String, String> labels = installed(Namespace.class).getMetadata().getLabels();
    assertThat(labels).containsEntry("pod-security.kubernetes.io/enforce", "restricted");
    var ours = world.admin().namespaces().withName(namespace);
    OperatorWorld.edit(ours, found -> found.getMetadata().setLabels(labels));
    PodBuilder pod =
        new PodBuilder().withSpec(installed(Deployment.class).getSpec().getTemplate().getSpec());
    pod.withNewMetadata().withName("operator").withNamespace(namespace).endMetadata();
    pod.editSpec().withServiceAccountName(null).withPriorityClassName(null).endSpec();

    assertThat(dryRun(pod.build())).isNotNull();
    pod.editSpec().editSecurityContext().withRunAsNonRoot(false).endSecurityContext().endSpec();
    assertThatThrownBy(() -> dryRun(pod.build()))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("violates PodSecurity \"restricted");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("samples")
  @DisplayName("The API server and the operator accept each sample, with all its fields")
  void samples(Path file) throws IOException {
    EtcdCluster stored = world.create(namespace, Files.readString(file));

    assertThat(READER.refusal(stored)).isEmpty();
    Map<String, Object> asked = spec(Files.readString(file));
    Map<String, Object> kept = spec(Serialization.asYaml(stored));
    if (!asked.containsKey("recovery")) {
      assertThat(kept.remove("recovery")).as("has nothing but defaults").isNotNull();
    }
    assertThat(kept).as("nothing of the sample is dropped as unknown").isEqualTo(asked);
  }

  static List<Path> samples() throws IOException {
    try (Stream<Path> files = Files.list(repository("deploy/samples"))) {
      return files.filter(file -> !file.endsWith(BACKUP)).sorted().toList();
    }
  }

  private <T extends HasMetadata> T dryRun(T object) {
    return world.admin().resource(object).inNamespace(namespace).dryRun().create();
  }

  private <T> T installed(Class<T> kind) {
    return kind.cast(world.shipped(kind.getSimpleName()).get(0));
  }

  private static Map<String, Object> spec(String yaml) {
    return Serialization.unmarshal(yaml, GenericKubernetesResource.class).get("spec");
  }
}
