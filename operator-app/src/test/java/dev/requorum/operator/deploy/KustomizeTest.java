package dev.requorum.operator.deploy;

import static dev.requorum.resources.world.OperatorWorld.read;
import static dev.requorum.resources.world.OperatorWorld.repository;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Iterables;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.resources.world.Program;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("What kubectl kustomize makes")
class KustomizeTest {

  @TempDir private Path work;

  @Test
  @DisplayName("of the base is install.yaml, to the letter")
  void base() throws Exception {
    assertThat(read("deploy/install.yaml").replaceFirst("\\A(#.*\\n)+", ""))
        .as("deploy/install.yaml; deploy/generate.sh writes it")
        .isEqualTo(kustomize(repository("deploy/base")));
  }

  @Test
  @DisplayName("of the namespaced overlay has the same rights, but only in the watched namespaces")
  void namespaced() throws Exception {
    List<HasMetadata> objects = parse(kustomize(repository("deploy/namespaced")));
    var operator = Iterables.getOnlyElement(Iterables.filter(objects, Deployment.class));
    var env = operator.getSpec().getTemplate().getSpec().getContainers().get(0).getEnv();
    String watched =
        Iterables.find(env, one -> one.getName().equals("WATCH_NAMESPACES")).getValue();
    var everywhere = (ClusterRole) rights(parse(read("deploy/install.yaml")), "ClusterRole").get(0);

    assertThat(objects).extracting("kind").doesNotContain("ClusterRole", "ClusterRoleBinding");
    assertThat(rights(objects, "Role")).extracting("rules").containsOnly(everywhere.getRules());
    for (String kind : List.of("Role", "RoleBinding")) {
      assertThat(rights(objects, kind))
          .map(one -> one.getMetadata().getNamespace())
          .containsOnly(watched.split(","));
    }
  }

  @Test
  @DisplayName("of that overlay with nodes adds only the rights on what has no namespace")
  void withNodes() throws Exception {
    Program.run(work, "cp", "-r", repository("deploy"), ".").result();
    Path overlay = work.resolve("deploy/namespaced/kustomization.yaml");
    String text = Files.readString(overlay).replaceAll("# (components:|  - nodes)", "$1");
    Files.writeString(overlay, text);

    List<HasMetadata> more = new ArrayList<>(parse(kustomize(overlay.getParent())));
    more.removeAll(parse(kustomize(repository("deploy/namespaced"))));

    assertThat(more).extracting("kind").containsExactly("ClusterRole", "ClusterRoleBinding");
    assertThat(((ClusterRole) more.get(0)).getRules())
        .map(rule -> rule.getApiGroups() + " " + rule.getResources() + " " + rule.getVerbs())
        .containsExactly(
            "[] [nodes] [list]",
            "[] [persistentvolumes] [get, list, patch]",
            "[coordination.k8s.io] [leases] [get]",
            "[cert-manager.io] [clusterissuers] [get]");
  }

  private static List<HasMetadata> rights(List<HasMetadata> objects, String kind) {
    return objects.stream()
        .filter(one -> one.getKind().equals(kind))
        .filter(one -> one.getMetadata().getName().equals("requorum-clusters"))
        .toList();
  }

  private static List<HasMetadata> parse(String yaml) {
    return new KubernetesSerialization().unmarshal(yaml);
  }

  private String kustomize(Path folder) throws Exception {
    String versions = read("e2e/binaries/versions.env");
    String name = versions.replaceFirst("(?sm).*^KUBERNETES_VERSION=(\\S+).*", "kubectl-$1");
    Optional<Path> kubectl = Binaries.find(name);
    String advice = "$REQUORUM_BIN lacks %s: run e2e/binaries/ensure.sh --for cluster kubectl";
    assumeTrue(kubectl.isPresent(), advice.formatted(name));
    return Program.run(work, kubectl.get(), "kustomize", folder).result();
  }
}
