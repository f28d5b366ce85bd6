package dev.requorum.e2e.install;

import static dev.requorum.e2e.install.ExampleOperator.EXAMPLES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.WorldProcess;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.api.model.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The operator in examples")
class EmbeddedOperatorTest extends Scenario {
  private static final List<Integer> LOST = List.of(0, 2);
  private static final String STORE =
      """
      apiVersion: example.com/v1
      kind: Store
      metadata: {name: shop}
      spec: {size: %d, graceSeconds: 3, mode: Approve, approve: "%s"}
      """;

  private WorldProcess example;

  @Test
  @DisplayName("recovers a lost quorum with its own resource, rights and words")
  void recovers() throws IOException {
    assertRecovers(ExampleOperator.OKHTTP);
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("on Spring Boot creates a member, and records that it is healthy")
  void turnsOnSpringBoot() throws IOException {
    startStore(ExampleOperator.SPRING_BOOT, 1);

    assertThat(member(0).voters()).hasSize(1);
  }

  @Tag(ASSURANCE)
  @ParameterizedTest(name = "{0}")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OKHTTP")
  @DisplayName("recovers a lost quorum in each framework, and with each HTTP client of fabric8")
  void recoversEverywhere(ExampleOperator operator) throws IOException {
    assertRecovers(operator);
  }

  private void assertRecovers(ExampleOperator operator) throws IOException {
    startStore(operator, 3);
    var keys = member(1).writeSixKeys();
    cluster.await("the seal", () -> cluster.state().require().getData().containsValue("existing"));

    cluster.holdDown(LOST);
    cluster.members(LOST).forEach(member -> member.claim().delete());
    cluster.members(LOST).forEach(member -> member.pod().delete());
    cluster.release(LOST);
    String blocked = awaitEvent("set spec.approve to ");
    apply(STORE, 3, blocked.substring(blocked.lastIndexOf(' ') + 1));

    awaitEvent("All members are back");
    assertThat(member(1).voters()).hasSize(3);
    assertThat(member(0).has(keys)).isTrue();
    assertThat(events().map(Event::getReason)).doesNotContain("RecoveryAtRisk");
    assertThat(example.log()).doesNotContain("EtcdCluster");
  }

  /** Returns when the engine has seen all members healthy, and has recorded that. */
  private void startStore(ExampleOperator operator, int size) throws IOException {
    String manifests =
        Files.readString(EXAMPLES.resolve("embedded-operator/install.yaml"))
            .replaceAll("(name|namespace): stores}", "$1: " + namespace + "}");
    site.client().resourceList(manifests).serverSideApply();
    cluster = another("shop");
    cluster.await("Stores are served", () -> client.getApiResources("example.com/v1") != null);
    String kubeconfig = site.world().kubeconfigFor(namespace, "store-operator").toString();
    var settings = Map.of("KUBECONFIG", kubeconfig, "KUBERNETES_NAMESPACE", namespace);
    example = site.world().startJava(namespace, operator.javaArguments(), settings);
    afterTest(example::kill);

    apply(STORE, size, "");
    var record = client.configMaps().withName("shop-recovery");
    Await.until(
        "a healthy cluster",
        LIMIT,
        () -> !example.isAlive() || String.valueOf(record.get()).contains("\"bootstrapped\":true"),
        example::log);
    assertThat(example.isAlive()).as(example::log).isTrue();
  }

  private String awaitEvent(String words) {
    return Await.untilPresent(
        "an Event that says " + words,
        LIMIT,
        () -> events().map(Event::getMessage).filter(said -> said.contains(words)).findFirst(),
        example::log);
  }

  private Stream<Event> events() {
    return client.v1().events().list().getItems().stream();
  }
}
