package dev.requorum.fabric8.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneWorld;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.WorkloadView;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A slow look at Kubernetes")
class WorkloadLookTest {

  private final ControlPlane plane = ControlPlane.shared();
  private final ClusterRef cluster = new ControlPlaneWorld().cluster(1);

  @Test
  @DisplayName("goes on for a minute while its requests are answered")
  void answered() {
    assertThat(look(plane.operator(), Duration.ofSeconds(6)).nodes().isKnown()).isTrue();
    assertThat(look(plane.operator(), Duration.ofSeconds(20)).nodes().why())
        .get()
        .asString()
        .endsWith("had taken 60 s by then");
  }

  @Test
  @DisplayName("ends after ten seconds if a request has failed")
  void failed() {
    WorkloadView view = look(plane.operatorWithout("statefulsets"), Duration.ofSeconds(6));

    assertThat(view.nodes().why()).get().asString().endsWith("had taken 10 s by then");
  }

  private WorkloadView look(KubernetesClient client, Duration perPart) {
    AtomicLong nanos = new AtomicLong();
    return new WorkloadLook(
            new ApiServer(client), cluster, () -> nanos.getAndAdd(perPart.toNanos()))
        .view();
  }
}
