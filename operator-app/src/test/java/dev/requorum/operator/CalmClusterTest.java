package dev.requorum.operator;

import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.operator.fleet.PlayedBackup;
import dev.requorum.operator.fleet.PlayedMembers;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@DisplayName("A calm cluster, on a real API server with played members")
@ResourceLock("the addresses of played members")
class CalmClusterTest {

  private final TestCluster cluster = new TestCluster("c-0");
  private final Queue<String> requests = new ConcurrentLinkedQueue<>();
  private final Semaphore looks = new Semaphore(0);
  @AutoClose private final TestOperator operator = new TestOperator(cluster.namespace());
  @AutoClose final PlayedMembers members = new PlayedMembers(cluster.namespace(), 1);

  @Test
  @DisplayName("costs no request, except when an object changes, a backup is due or members fail")
  void requests() throws InterruptedException {
    cluster.create(PlayedBackup.SPEC);
    operator.onDecision = looks::release;
    operator.set("CALM_INTERVAL", "1s").startWithoutGate(countingClient());
    awaitNoRequests();

    cluster.object(Service.class, "").delete();
    eventually(() -> assertThat(cluster.get(Service.class)).isNotNull());
    awaitNoRequests();

    patchStatus(cluster.object(EtcdCluster.class, ""), "backup: {nextAt: '2026-01-01T00:00:00Z'}");
    PlayedBackup pod = new PlayedBackup(cluster);
    pod.awaitPod("");
    pod.succeed(42);
    pod.awaitNoPod();
    awaitNoRequests();

    members.lose(0);
    eventually(() -> assertThat(cluster.condition("Available")).doesNotStartWith("True"));
    assertThat(requestsOfThreeLooks()).isNotEmpty();
  }

  private void awaitNoRequests() {
    eventually(() -> assertThat(requestsOfThreeLooks()).isEmpty());
  }

  private Queue<String> requestsOfThreeLooks() throws InterruptedException {
    requests.clear();
    looks.drainPermits();
    assertThat(looks.tryAcquire(3, 1, TimeUnit.MINUTES)).as("three looks").isTrue();
    return requests;
  }

  private KubernetesClient countingClient() {
    Interceptor count =
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            if (!request.uri().toString().contains("watch=true")) {
              requests.add(request.method() + " " + request.uri().getPath());
            }
          }
        };
    return new KubernetesClientBuilder()
        .withConfig(cluster.world().operator().getConfiguration())
        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("count", count))
        .build();
  }
}
