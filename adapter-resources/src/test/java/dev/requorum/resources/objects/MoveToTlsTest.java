package dev.requorum.resources.objects;

import static dev.requorum.resources.validation.SampleClusters.request;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.api.AuthSpec;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.TlsSpec;
import dev.requorum.resources.validation.SampleClusters;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The StatefulSet of a cluster in plain text that is given spec.tls")
class MoveToTlsTest {

  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
  private static final Duration OVERLAP = Duration.ofHours(1);

  private final EtcdCluster cluster = SampleClusters.cluster(ObjectsFixture.STORAGE);
  private StatefulSet live;

  @BeforeEach
  void inPlainText() {
    live = EtcdStatefulSet.create(request(cluster), new OrdinalWindow(0, 3), Serving.PLAIN_TEXT);
    live.getMetadata().setGeneration(1L);
    live.getMetadata().setResourceVersion("7");
    rolledOut("first", 3);
    cluster.getSpec().tls = new TlsSpec();
  }

  @Test
  @DisplayName("has members serve over both, and over TLS alone when clients had time")
  void steps() {
    assertThat(account()).startsWith("Clients still use http:// URLs");
    change(NOW);
    assertThat(options())
        .contains("--listen-client-urls=https://0.0.0.0:2379,http://0.0.0.0:2379")
        .contains("--listen-peer-urls=http://0.0.0.0:2380");
    assertThat(annotations())
        .containsEntry(StatefulSets.SAME_BUT_SERVING, "first")
        .doesNotContainKey(MoveToTls.UNTIL);

    rolledOut("second", 2);
    assertThat(changes(NOW).isEmpty()).isTrue();
    assertThat(account()).startsWith("Clients still use http:// URLs");
    rolledOut("second", 3);
    change(NOW);
    assertThat(account())
        .isEqualTo(
            "Clients can use http:// and https:// URLs until 2026-01-31T13:00:00Z, and then https:// alone.");
    rolledOut("second", 2);
    assertThat(account()).as("a pod restarts").startsWith("Clients can use http:// and https://");
    rolledOut("second", 3);
    assertThat(changes(NOW.plus(OVERLAP).minusSeconds(1)).isEmpty()).isTrue();

    change(NOW.plus(OVERLAP));
    assertThat(options())
        .contains("--listen-client-urls=https://0.0.0.0:2379")
        .contains("--listen-peer-urls=https://0.0.0.0:2380");
    assertThat(annotations())
        .containsEntry(StatefulSets.SAME_BUT_SERVING, "second")
        .doesNotContainKey(MoveToTls.UNTIL);
    assertThat(new MoveToTls(live, true).account()).isEmpty();
  }

  @Test
  @DisplayName(
      "with auth closes the gateway in the first step, and restarts all members after the last")
  void withAuthentication() {
    cluster.getSpec().auth = new AuthSpec();
    change(NOW);
    rolledOut("with tokens", 3);

    change(NOW);
    assertThat(EtcdContainer.of(live).serving()).isEqualTo(Serving.BOTH);
    assertThat(options()).contains("--enable-grpc-gateway=false");
    rolledOut("second", 3);
    change(NOW);
    change(NOW.plus(OVERLAP));
    rolledOut("third", 2);
    annotations().remove(StatefulSets.RESTART);
    assertThat(changes(NOW.plus(OVERLAP)).isEmpty()).isTrue();
    rolledOut("third", 3);
    change(NOW.plus(OVERLAP));

    assertThat(annotations())
        .containsKey(StatefulSets.RESTART)
        .doesNotContainKey(EtcdStatefulSet.GUESSABLE_TOKENS);
  }

  @Test
  @DisplayName("waits while members restart for another change, or are not ready")
  void waits() {
    rolledOut("first", 2);
    assertThat(changes(NOW).isEmpty()).isTrue();

    rolledOut("first", 3);
    cluster.getSpec().version = "v3.6.17";
    change(NOW);
    assertThat(options()).noneMatch(option -> option.contains("https://"));
  }

  @Test
  @DisplayName("keeps all else of a template, which stays usable until the manifest changes more")
  void onlyServing() {
    live.getSpec().getTemplate().getSpec().setTerminationGracePeriodSeconds(77L);
    change(NOW);
    var pod = live.getSpec().getTemplate().getSpec();
    assertThat(pod.getTerminationGracePeriodSeconds()).isEqualTo(77);
    assertThat(pod.getVolumes()).extracting("name").containsExactly("server-secret", "peer-secret");

    cluster.getSpec().version = "v3.6.17";
    change(NOW);
    assertThat(annotations()).doesNotContainKey(StatefulSets.SAME_BUT_SERVING);
    assertThat(EtcdContainer.of(live).serving()).isEqualTo(Serving.BOTH);
  }

  @Test
  @DisplayName("goes on serving over both if somebody sets a time that cannot be read, and says so")
  void unreadableTime() {
    change(NOW);
    rolledOut("second", 3);
    change(NOW);
    annotations().put(MoveToTls.UNTIL, "tomorrow");

    assertThat(changes(NOW.plus(OVERLAP)).isEmpty()).isTrue();
    assertThat(account())
        .contains("Annotation operator.etcd.io/plain-text-until")
        .contains("such as 2026-");
  }

  private String account() {
    return new MoveToTls(live, true).account().orElseThrow();
  }

  private List<String> options() {
    return EtcdContainer.of(live).container().getArgs();
  }

  private Map<String, String> annotations() {
    return live.getMetadata().getAnnotations();
  }

  private void rolledOut(String revision, int ready) {
    live.setStatus(
        new StatefulSetStatusBuilder()
            .withObservedGeneration(live.getMetadata().getGeneration())
            .withUpdateRevision(revision)
            .withUpdatedReplicas(ready)
            .withReadyReplicas(ready)
            .build());
  }

  private JsonPatch changes(Instant now) {
    return EtcdStatefulSet.changes(request(cluster), live, now, OVERLAP, List::of);
  }

  private void change(Instant now) {
    ObjectMapper json = new ObjectMapper();
    JsonNode patch = Serialization.unmarshal(changes(now).lockedTo(live), JsonNode.class);
    JsonNode patched = io.fabric8.zjsonpatch.JsonPatch.apply(patch, json.valueToTree(live));
    live = json.convertValue(patched, StatefulSet.class);
  }
}
