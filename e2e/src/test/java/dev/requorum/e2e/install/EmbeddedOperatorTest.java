package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.WorldProcess;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.api.model.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The operator in examples/embedded-operator")
class EmbeddedOperatorTest extends Scenario {
  private static final Path EXAMPLE = Path.of("../examples/embedded-operator").toAbsolutePath();
  private static final List<Integer> LOST = List.of(0, 2);
  private static final String STORE =
      """
      apiVersion: example.com/v1
      kind: Store
      metadata: {name: shop}
      spec: {graceSeconds: 3, mode: Approve, approve: "%s"}
      """;

  private WorldProcess example;

  @Test
  @DisplayName("recovers a lost quorum with its own resource, rights and words")
  void recovers() throws IOException {
    install();
    site.apply("stores", STORE.formatted(""));
    var record = cluster.client().configMaps().withName("shop-recovery");
    Await.until(
        "a healthy cluster",
        LIMIT,
        () -> String.valueOf(record.get()).contains("\"bootstrapped\":true"),
        example::log);
    var keys = member(1).writeSixKeys();
    cluster.await("the seal", () -> cluster.state().require().getData().containsValue("existing"));

    cluster.holdDown(LOST);
    cluster.members(LOST).forEach(member -> member.claim().delete());
    cluster.members(LOST).forEach(member -> member.pod().delete());
    String blocked = awaitEvent("set spec.approve to ");
    cluster.release(LOST);
    site.apply("stores", STORE.formatted(blocked.substring(blocked.lastIndexOf(' ') + 1)));

    awaitEvent("All members are back");
    assertThat(member(1).voters()).hasSize(3);
    assertThat(member(0).has(keys)).isTrue();
    assertThat(events().map(Event::getReason)).doesNotContain("RecoveryAtRisk");
    assertThat(example.log()).doesNotContain("EtcdCluster");
  }

  private void install() throws IOException {
    assertThat(EXAMPLE.resolve("target/classes")).as("what scripts/example builds").exists();
    site.client().resourceList(Files.readString(EXAMPLE.resolve("install.yaml"))).create();
    afterTest(() -> site.deleteNamespace("stores"));
    cluster = new TestCluster(site, "stores", "shop");
    cluster.await("Stores are served", () -> client.getApiResources("example.com/v1") != null);
    var settings =
        Map.of(
            "CLASSPATH",
            "%1$s/target/classes:%1$s/target/dependency/*".formatted(EXAMPLE),
            "KUBECONFIG",
            site.world().kubeconfigFor("stores", "store-operator").toString(),
            "KUBERNETES_NAMESPACE",
            "stores");
    var arguments = List.of("-XX:TieredStopAtLevel=1", "com.example.store.StoreOperator");
    example = site.world().startJava("store-operator", arguments, settings);
    afterTest(example::kill);
  }

  private String awaitEvent(String words) {
    return Await.untilPresent(
        "an Event that says " + words,
        LIMIT,
        () -> events().map(Event::getMessage).filter(said -> said.contains(words)).findFirst(),
        example::log);
  }

  private Stream<Event> events() {
    return cluster.client().v1().events().list().getItems().stream();
  }
}
