package dev.requorum.resources.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The pod that lists backups")
class ListingPodCommandTest {

  private static final String BUCKET =
      "backup: {destination: {provider: s3, secretRef: {name: keys}, proxy: '%s', s3: {bucket: b, %s}}}";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  @DisplayName("is accepted by a restricted namespace, and has the keys of the bucket")
  void restricted() {
    OperatorWorld world = OperatorWorld.shared();
    String namespace = world.newNamespace();
    String restricted = "metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}";
    Kubectl.patch(world.admin().namespaces().withName(namespace), restricted);

    Pod pod = world.admin().resource(pod(namespace, "", "region: r")).dryRun().create();

    var container = pod.getSpec().getContainers().get(0);
    assertThat(pod.getMetadata().getName()).startsWith("demo-backups-");
    assertThat(container.getImage()).isEqualTo("operator:1");
    assertThat(container.getArgs()).startsWith("list-backups").endsWith(namespace, "demo");
    assertThat(container.getEnvFrom()).extracting("secretRef.name").containsExactly("keys");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ''       | endpoint: "https://s3"               | ''
      http://p | endpoint: "https://s3"               | HTTPS_PROXY=http://p HTTP_PROXY=http://p
      ''       | endpoint: "http://s3", caSecret: ca  | ''
      http://p | endpoint: "https://s3", caSecret: ca | HTTPS_PROXY=http://p HTTP_PROXY=http://127.0.0.1:2378 NO_PROXY= SSL_CERT_FILE=/bucket-ca/ca.crt
      ''       | endpoint: s3, caSecret: ca           | HTTP_PROXY=http://127.0.0.1:2378 NO_PROXY= SSL_CERT_FILE=/bucket-ca/ca.crt
      """)
  @DisplayName("reaches the bucket as all pods do: through the proxy, and with the private CA")
  void wayToBucket(String proxy, String s3, String variables) {
    Stream<String> given =
        pod("etcd", proxy, s3).getSpec().getContainers().get(0).getEnv().stream()
            .map(variable -> variable.getName() + "=" + variable.getValue());

    assertThat(String.join(" ", given.toList())).isEqualTo(variables);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "provider: gcs, proxy: 'http://p', gcs: {bucket: b}",
        "provider: s3, s3: {bucket: b, endpoint: 'https://s3', caSecret: ca}"
      })
  @DisplayName("asks its node for tokens without any proxy")
  void tokensOfNode(String fields) {
    Pod pod = pod("etcd", "backup: {destination: {serviceAccountName: b, %s}}".formatted(fields));

    assertThat(pod.getSpec().getContainers().get(0).getEnv())
        .contains(new EnvVar("NO_PROXY", "169.254.169.254,metadata.google.internal", null));
  }

  @Test
  @DisplayName("gets the labels of spec.taskPods")
  void labels() {
    String backup = "backup: {destination: {provider: volume, volume: {claimName: b}}}";

    assertThat(run("etcd", backup + ", taskPods: {metadata: {labels: {team: a}}}")).isZero();

    Pod pod = Serialization.unmarshal(out.toString(UTF_8), Pod.class);
    assertThat(pod.getMetadata().getLabels()).containsEntry("team", "a");
  }

  @Test
  @DisplayName("is refused for a cluster without backups")
  void none() {
    assertThat(run("etcd", "")).isEqualTo(3);
    assertThat(out.size()).isZero();
    assertThat(err.toString(UTF_8)).startsWith("EtcdCluster demo has no spec.backup");
  }

  private Pod pod(String namespace, String proxy, String s3) {
    return pod(namespace, BUCKET.formatted(proxy, s3));
  }

  private Pod pod(String namespace, String fields) {
    assertThat(run(namespace, fields)).isZero();
    return Serialization.unmarshal(out.toString(UTF_8), Pod.class);
  }

  private int run(String namespace, String fields) {
    EtcdCluster cluster = SampleClusters.cluster(fields);
    cluster.getMetadata().setNamespace(namespace);
    cluster.getMetadata().setUid("1-2");
    return ListingPodCommand.run(
        List.of("operator:1"),
        new ByteArrayInputStream(Serialization.asJson(cluster).getBytes(UTF_8)),
        new PrintStream(out, true, UTF_8),
        new PrintStream(err, true, UTF_8));
  }
}
