package dev.requorum.operator.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.operator.TestOperator;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The holder of the Lease, on a real API server")
class ObservedLeaseTest {

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  @AutoClose private final KubernetesClient client = countingClient();
  private ObservedLease lease;
  private int renewals;

  @BeforeEach
  void acquire() {
    TestOperator operator = new TestOperator(namespace);
    operator.environment.put("LEASE_NAMESPACE", namespace);
    lease =
        new ObservedLease(
            operator.config().lease(), System::nanoTime, begun -> renewals++, () -> {});
    lease.create(client, heldNow());
    requests.clear();
    renewals = 0;
  }

  @Test
  @DisplayName("renews it with one request")
  void oneRequest() {
    renew();
    renew();

    assertThat(requests).containsExactly("PATCH", "PATCH");
    assertThat(renewals).isEqualTo(2);
  }

  @Test
  @DisplayName("cannot renew it once another process has taken it, and then sees who that is")
  void taken() {
    var stored = world.admin().leases().inNamespace(namespace).withName("requorum");
    OperatorWorld.edit(stored, held -> held.getSpec().setHolderIdentity("other"));

    assertThatThrownBy(() -> lease.update(client, heldNow())).hasMessageContaining("code=409");
    assertThat(lease.get(client).getHolderIdentity()).isEqualTo("other");
    assertThat(renewals).isZero();
  }

  /** As the elector of the library does. */
  private void renew() {
    assertThat(lease.get(client).getHolderIdentity()).isEqualTo(lease.identity());
    lease.update(client, heldNow());
  }

  private LeaderElectionRecord heldNow() {
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
    return new LeaderElectionRecord(lease.identity(), Duration.ofSeconds(12), now, now, 0);
  }

  private KubernetesClient countingClient() {
    Interceptor count =
        new Interceptor() {
          @Override
          public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            requests.add(request.method());
          }
        };
    return new KubernetesClientBuilder()
        .withConfig(world.admin().getConfiguration())
        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("count", count))
        .build();
  }
}
