package dev.requorum.resources.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.status.Turns;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("A02")
@DisplayName("The Service for clients, in a real API server,")
class ClientServicesTest extends ObjectsFixture {

  private static final Map<String, String> ALL = Map.of("app", "demo", "controller", "demo");

  private Instant now = Turns.AT;
  private final ClientServices services =
      new ClientServices(operator, () -> now, any -> Optional.empty());
  private StatusReport report;

  @Test
  @DisplayName("has a cluster IP and leads only to ready pods. The status gets its URL")
  void created() {
    assertThat(reconcile(Optional.empty(), true)).isTrue();

    assertThat(stored().getSpec().getClusterIP()).matches("[0-9.]+");
    assertThat(stored().getSpec().getPublishNotReadyAddresses()).isNull();
    assertThat(stored().getSpec().getSelector()).isEqualTo(ALL);
    assertThat(report.clientUrl(cluster))
        .contains(URI.create("http://demo-client.%s.svc:2379".formatted(namespace)));
  }

  @Test
  @DisplayName(
      "follows the type, the labels and the annotations in the manifest, and keeps its address")
  void shaped() {
    reconcile(Optional.empty(), true);
    String address = stored().getSpec().getClusterIP();
    ask("clientService: {type: NodePort, labels: {team: a, app: other}, annotations: {note: b}}");
    reconcile(Optional.empty(), true);
    assertThat(stored().getSpec().getType()).isEqualTo("NodePort");
    assertThat(stored().getMetadata().getLabels())
        .containsAllEntriesOf(ALL)
        .containsEntry("team", "a");
    assertThat(stored().getMetadata().getAnnotations()).containsEntry("note", "b");

    ask("size: 3");
    reconcile(Optional.empty(), true);

    assertThat(stored().getSpec())
        .returns("ClusterIP", ServiceSpec::getType)
        .returns(address, ServiceSpec::getClusterIP);
    assertThat(stored().getMetadata().getLabels()).doesNotContainKey("team");
  }

  @ParameterizedTest(name = "manifest followed: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "leaves a member out for a second before that is defragmented, and takes it back afterwards")
  void defragmentation(boolean followed) {
    reconcile(Optional.empty(), true);

    assertThat(reconcile(Optional.of("demo-1"), followed)).isFalse();
    assertThat(stored().getSpec().getSelector())
        .containsEntry("statefulset.kubernetes.io/pod-name", "demo-0");
    assertThat(report.isBusy()).isTrue();
    now = now.plusSeconds(1);
    assertThat(reconcile(Optional.of("demo-1"), followed)).isTrue();

    reconcile(Optional.empty(), followed);
    assertThat(stored().getSpec().getSelector()).isEqualTo(ALL);
  }

  @Test
  @DisplayName(
      "of another owner stays as it is, holds nothing up, and is looked at again after a minute")
  void foreign() {
    world.add(
        namespace,
        Service.class,
        "demo-client",
        "spec: {selector: {app: mine}, ports: [{port: 1}]}");

    assertThat(reconcile(Optional.of("demo-1"), true)).isTrue();

    assertThat(stored().getSpec().getSelector()).isEqualTo(Map.of("app", "mine"));
    assertThat(report.warnings())
        .extracting(StatusReport.Warning::reason)
        .containsExactly(Reason.NAME_TAKEN);
    assertThat(report.isCalm()).isTrue();
    assertThat(ClientServices.url(cluster, Turns.healthy().turn(), report))
        .hasHost("demo.%s.svc".formatted(namespace));
    assertThat(services.isDue(cluster)).isFalse();
    now = now.plusSeconds(61);
    assertThat(services.isDue(cluster)).isTrue();
  }

  @Test
  @DisplayName("with a label that Kubernetes refuses gives a warning that names it")
  void refused() {
    ask("clientService: {labels: {team: two words}}");

    assertThat(reconcile(Optional.empty(), true)).isTrue();

    assertThat(report.warnings()).singleElement().asString().contains("two words");
  }

  private boolean reconcile(Optional<String> resting, boolean followed) {
    report = Turns.healthy().report();
    return services.reconcile(cluster, Turns.healthy().turn(), resting, followed, report);
  }

  private Service stored() {
    return admin.services().inNamespace(namespace).withName("demo-client").require();
  }
}
