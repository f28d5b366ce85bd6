package dev.requorum.operator;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.resources.world.CuttingRelay;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.http.HttpClient;
import java.time.ZonedDateTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The running operator and its Lease, on a real API server")
class LeaseTest {

  private final TestCluster cluster = new TestCluster("demo");
  private final OperatorWorld world = cluster.world();
  private final Resource<Lease> lease =
      world.admin().leases().inNamespace("requorum").withName("requorum");
  private final TestOperator operator =
      new TestOperator(cluster.namespace()).set("LEADER_ELECTION", "true");
  private final CompletableFuture<Void> roundMayEnd = new CompletableFuture<>();

  @AfterEach
  void stop() {
    roundMayEnd.complete(null);
    operator.close();
    lease.delete();
  }

  @Test
  @DisplayName("begins no round before it has the Lease, and leads again after another process has")
  void standby() throws Exception {
    world.add("requorum", Lease.class, "requorum", "spec: {holderIdentity: other}");
    roundMayEnd.complete(null);
    startUntilFirstRound();

    OperatorWorld.edit(lease, held -> held.getSpec().setHolderIdentity("other"));
    awaitMetric("requorum_leader 0.0");
    eventually(() -> assertThat(holder()).isEqualTo("requorum-0"));
    cluster.edit(it -> it.getSpec().paused = true);
    cluster.awaitCondition("Progressing", "Paused");

    OperatorWorld.edit(
        lease,
        held -> {
          held.getSpec().setHolderIdentity("other");
          held.getSpec().setLeaseDurationSeconds(3600);
        });
    operator.close();
    assertThat(holder()).as("it gives back only its own Lease").isEqualTo("other");
  }

  @Test
  @DisplayName("has metrics of clusters only once it leads, so that a standby doubles no sum")
  void metricsOfStandby() throws Exception {
    String held = "spec: {holderIdentity: other, leaseDurationSeconds: 3600}";
    world.add("requorum", Lease.class, "requorum", held);
    cluster.create("size: 1, paused: true");
    operator.set("LEASE_RETRY_PERIOD", "1s").start();
    assertThat(operator.get("/metrics")).contains("requorum_probe_seconds").doesNotContain("demo");

    lease.delete();

    eventually(() -> assertThat(operator.get("/metrics")).contains("requorum_paused{name=\"demo"));
  }

  @Test
  @DisplayName("steps down before another process may lead, when the API server no longer hears it")
  void unheard() throws Exception {
    try (CuttingRelay relay = new CuttingRelay(world.operator().getConfiguration())) {
      operator.start(ApiClient.create(relay.config()));
      eventually(() -> assertThat(holder()).isEqualTo("requorum-0"));
      relay.silence();

      awaitMetric("requorum_leader 0.0");
      var last = lease.get().getSpec();
      assertThat(last.getRenewTime().plusSeconds(last.getLeaseDurationSeconds())).isInTheFuture();
    }
  }

  @Test
  @DisplayName("keeps its Lease while its other requests hang, and no new connection is answered")
  void otherRequestsHang() throws Exception {
    try (CuttingRelay relay = new CuttingRelay(world.operator().getConfiguration())) {
      operator.start(ApiClient.create(relay.config()));
      eventually(() -> assertThat(holder()).isEqualTo("requorum-0"));
      relay.takeNoMore();
      var pastTheDeadline = renewTime().plus(operator.config().lease().renewDeadline());

      eventually(
          () -> {
            sendRequestThatHangs(operator.running.gated);
            assertThat(renewTime()).isAfter(pastTheDeadline);
          });
      assertThat(operator.get("/metrics")).contains("requorum_leader 1.0");
    }
  }

  /** A watch over plain HTTP keeps its connection, and nothing changes that it could report. */
  private void sendRequestThatHangs(KubernetesClient client) {
    String watch = "%sapi/v1/namespaces/%s/pods?watch=true";
    HttpClient http = client.getHttpClient();
    var request = http.newHttpRequestBuilder();
    request.uri(watch.formatted(client.getMasterUrl(), cluster.namespace()));
    var unused = http.sendAsync(request.build(), String.class);
  }

  private ZonedDateTime renewTime() {
    return lease.get().getSpec().getRenewTime();
  }

  @Test
  @DisplayName("gives its Lease back when it stops after a round, so that no successor waits")
  void leaseReturned() throws Exception {
    startUntilFirstRound();
    roundMayEnd.complete(null);
    operator.close();
    assertThat(holder()).isEmpty();
  }

  @Test
  @DisplayName("keeps its Lease, when it stops and a round does not end")
  void roundDoesNotEnd() throws Exception {
    startUntilFirstRound();
    operator.close();
    assertThat(holder()).isEqualTo("requorum-0");
  }

  @Test
  @DisplayName("sends no write while another process has the Lease, and still reads")
  void writesOfStandby() {
    world.add(
        "requorum",
        Lease.class,
        "requorum",
        "spec: {holderIdentity: other, leaseDurationSeconds: 3600}");
    operator.start();
    var maps = operator.running.gated.configMaps().inNamespace(cluster.namespace());
    var map =
        maps.resource(new ConfigMapBuilder().withNewMetadata().withName("late").and().build());

    assertThatThrownBy(map::create).hasMessageContaining("this operator does not lead");
    assertThat(map.get()).isNull();
  }

  private void awaitMetric(String line) {
    eventually(() -> assertThat(operator.get("/metrics")).contains(line));
  }

  /** No interrupt ends the round before it may end. */
  private void startUntilFirstRound() throws Exception {
    CompletableFuture<String> holderThen = new CompletableFuture<>();
    cluster.create("size: 1");
    operator.onDecision =
        () -> {
          holderThen.complete(holder());
          roundMayEnd.join();
        };
    operator.start();
    assertThat(holderThen.get(1, TimeUnit.MINUTES)).isEqualTo("requorum-0");
  }

  private String holder() {
    Lease now = lease.get();
    return now == null ? "" : now.getSpec().getHolderIdentity();
  }
}
