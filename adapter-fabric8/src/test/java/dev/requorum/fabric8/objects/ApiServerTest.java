package dev.requorum.fabric8.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.Fabric8Workload;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneWorld;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.kubernetes.WorkloadPart;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Requests to the API server")
class ApiServerTest {

  private static final ClusterRef DEMO = new ClusterRef("default", "demo");

  @ParameterizedTest
  @CsvSource({
    "403, pods \"demo-restore\" is forbidden: exceeded quota: team, true",
    "422, Pod \"demo-restore\" is invalid: spec.containers: Required value, true",
    "403, pods is forbidden: User \"operator\" cannot create resource \"pods\", false",
    "409, pods \"demo-restore\" already exists, false",
    "429, too many requests, false",
    "500, etcdserver: request timed out, false"
  })
  @DisplayName("fail with the server's own words, and as a refusal only if it refused the object")
  void answered(int code, String message, boolean refused) {
    var status = new StatusBuilder().withMessage(message).build();

    assertThat(ApiServer.failure("create", new KubernetesClientException("POST", code, status)))
        .hasMessage("create: " + message)
        .isExactlyInstanceOf(refused ? PortRefusal.class : PortFailure.class);
  }

  @Test
  @DisplayName("fail with the words of the network, or else of the client, if the server has none")
  void unanswered() {
    var reset = new KubernetesClientException("GET", new IOException("reset"));
    var nameless = new KubernetesClientException("GET", new IOException());
    var wordless = new KubernetesClientException("timed out", 500, new StatusBuilder().build());

    assertThat(Stream.of(reset, nameless, wordless).map(ApiFailure::inWords))
        .containsExactly("reset", "java.io.IOException", "timed out");
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @DisplayName("end by themselves if it never answers: all parts are unknown, and acts fail")
  void silent() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Config config = Config.empty();
      config.setMasterUrl("http://127.0.0.1:" + silent.getLocalPort());
      try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
        var workload = new Fabric8Workload(client);
        var act = CompletableFuture.supplyAsync(() -> workload.restartPod(DEMO, "demo-0", "u"));
        var view = workload.observe(DEMO);

        assertThat(WorkloadPart.values()).allMatch(part -> part.of(view).why().isPresent());
        assertThat(view.nodesMayBeReadLater()).isTrue();
        assertThatThrownBy(act::join)
            .hasCauseInstanceOf(PortFailure.class)
            .hasMessageContaining("Pod default/demo-0");
      }
    }
  }

  @Test
  @DisplayName("list each node once, though each reads only a page")
  void pages() {
    List.of("a", "b", "c", "d").forEach(new ControlPlaneWorld()::addNode);

    assertThat(new ApiServer(ControlPlane.shared().admin()).readNodes(2))
        .allMatch(node -> node.getMetadata().getManagedFields().isEmpty())
        .extracting(node -> node.getMetadata().getName())
        .containsExactly("a", "b", "c", "d", "spare");
  }
}
