package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@OnRealNodes
@Tag(Scenario.ASSURANCE)
@DisplayName("A guest kube-apiserver, if a rebuild loses a failover of its controller manager,")
class GuestApiServerRecipeTest extends RecipeScenario {
  private HostProgram server;
  private HostProgram controllers;

  @ParameterizedTest(name = "works again after the restart that its Secret asks for: {0}")
  @EnumSource
  void worksAgain(Source source) throws Exception {
    terminal.install("kube-apiserver", "kube-controller-manager");
    startCluster();
    type("recipes.md", "etcduser/guest");
    mountSecretOf("guest");
    type("recipes.md", "openssl genrsa");
    startServer();
    startControllers();
    createNamespace("kept");
    String rebuild = secretValue("rebuild");

    fallBehind(source);
    controllers.kill();
    startControllers();
    createNamespace("lost");
    loseAllBut(source);
    awaitRebuilt();

    cluster.await("the Secret tells of the rebuild", () -> !secretValue("rebuild").equals(rebuild));
    controllers.kill();
    server.kill();
    mountSecretOf("guest");
    startServer();
    startControllers();

    createNamespace("new");
    assertThat(terminal.type(guest("get namespaces -o name")).lines())
        .contains("namespace/kept", "namespace/new")
        .doesNotContain("namespace/lost");
    assertReadsOnly("/registry/");
  }

  private void startServer() throws IOException {
    server = startProgram("server", onHost(shown("recipes.md", "exec kube-apiserver")));
    awaitReady();
  }

  private void startControllers() throws IOException {
    awaitReady();
    controllers =
        startProgram("controllers", onHost(shown("recipes.md", "exec kube-controller-manager")));
  }

  private void awaitReady() {
    server.await(
        "the API server is ready", () -> terminal.attempt(guest("get --raw /readyz")).equals("ok"));
  }

  private void createNamespace(String name) throws IOException, InterruptedException {
    terminal.type(guest("create namespace " + name));
    controllers.await(
        "the controller manager gives " + name + " a ServiceAccount",
        () -> terminal.attempt(guest("get serviceaccounts -n " + name)).contains("default"));
  }
}
