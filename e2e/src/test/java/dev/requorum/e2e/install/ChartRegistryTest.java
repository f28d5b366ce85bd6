package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.ServerCertificate;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.ControlPlaneLauncher;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.fabric8.controlplane.FreePorts;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Scenario.ASSURANCE)
@DisplayName("With a real registry and a real API server,")
class ChartRegistryTest {

  /** The password is not-a-secret. */
  private static final String USER =
      "releaser:$2b$04$abcdefghijklmnopqrstuukiPfWbK4Chx2wQkrCBcuNQWm8D.wM3i";

  private static final String REGISTRY =
      """
      version: 0.1
      storage: {filesystem: {rootdirectory: %1$s/data}}
      auth: {htpasswd: {realm: test, path: %1$s/users}}
      http: {addr: '%2$s', tls: {certificate: %3$s, key: %4$s}}
      """;

  @TempDir private Path home;
  private Terminal terminal;

  @ParameterizedTest(name = "Helm {0}")
  @ValueSource(ints = {3, 4})
  @DisplayName(
      "the workflow of a release pushes the chart, and the command in install.md installs it")
  void pushAndInstall(int helm) throws Exception {
    terminal = Terminal.with(home, "kubectl", "docker-registry");
    terminal.useHelm(helm);
    String address = "127.0.0.1:" + FreePorts.next();
    ServerCertificate tls = ServerCertificate.make(home, "registry", List.of("127.0.0.1"));
    var server = new ControlPlaneLauncher("127.0.0.1", List.of(), Optional.empty());
    String variables =
        "export SSL_CERT_FILE=%s KUBECONFIG=%s VERSION=v1.2.3 GITHUB_ACTOR=releaser GH_TOKEN=not-a-secret%n"
            .formatted(
                tls.certificate(), server.kubeconfig("default", server.admin().getOauthToken()));
    terminal.type(
        """
        sed 's| requorum/operator:| %s/acme/requorum/operator:|' deploy/install.yaml >install.yaml
        helm package deploy/chart --version 1.2.3
        """
            .formatted(address));

    try (Daemon registry = start(address, tls)) {
      Await.until(
          "the registry listens",
          Duration.ofMinutes(1),
          () -> registry.lastWords().contains("listening on"),
          registry::lastWords);
      terminal.type(variables + step("Push the chart"));
      String install =
          Terminal.shown("install.md", "oci://")
              .replace("ghcr.io/OWNER", address + "/acme")
              .strip();
      assertThat(install).doesNotContain("ghcr.io");
      terminal.type(variables + install);
      terminal.type(variables + install + " --set admissionPolicy.enabled=true");
    }

    assertThat(terminal.type(variables + "helm list -n requorum"))
        .contains("deployed", "requorum-1.2.3");
    terminal.type(
        variables
            + "kubectl -n requorum get deployment/requorum crd/etcdclusters.operator.etcd.io validatingadmissionpolicy/requorum");
  }

  private Daemon start(String address, ServerCertificate tls) throws IOException {
    Path directory = Files.createDirectory(home.resolve("registry"));
    Files.writeString(directory.resolve("users"), USER);
    Path settings =
        Files.writeString(
            directory.resolve("registry.yaml"),
            REGISTRY.formatted(directory, address, tls.certificate(), tls.key()));
    return new Daemon(
        Binaries.path("docker-registry"), directory, List.of("serve", settings.toString()));
  }

  /** The commands of a step that publishes. */
  private static String step(String name) throws IOException {
    String workflow =
        Files.readString(Terminal.REPOSITORY.resolve(".github/workflows/release.yaml"));
    return Serialization.unmarshal(workflow, JsonNode.class)
        .at("/jobs/publish/steps")
        .findParents("run")
        .stream()
        .filter(step -> step.path("name").asText().equals(name))
        .findFirst()
        .orElseThrow()
        .get("run")
        .asText();
  }
}
