package dev.requorum.e2e.scenario.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints how long it takes, in a line that begins with DISASTER. */
@OnRealNodes
@Tag(Scenario.ASSURANCE)
@DisplayName("On a node whose other pods use three quarters of its CPU,")
class FullNodeTest extends Scenario {

  private static final String NEIGHBOR =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: neighbor}
      spec:
        nodeName: %s
        activeDeadlineSeconds: 600
        terminationGracePeriodSeconds: 0
        volumes: [{name: machine, hostPath: {path: /usr}}]
        containers: [%s]
      """;

  /** No image here has a shell, so the container runs the shell of this machine. */
  private static final String BUSY =
      "{name: busy-%d, image: '%s', resources: {requests: {cpu: 750m}},"
          + " volumeMounts: [{name: machine, mountPath: /host/usr, readOnly: true}],"
          + " command: ['/host%s', --library-path, '/host%s', '/host%s', -c, 'while :; do :; done']}";

  @Test
  @DisplayName("an operator starts and repairs a lost quorum, with all pods there, and no restart")
  void repairs() throws IOException {
    OwnCluster.require();
    Node node = client.nodes().list().getItems().get(0);
    String onNode = "nodeSelector: {kubernetes.io/hostname: " + node.getMetadata().getName() + "}";
    start(
        "recovery: {gracePeriod: 10s, downGracePeriod: 10m}, podTemplate: {spec: {"
            + onNode
            + "}}");
    Baseline before = Baseline.of(cluster, 1);
    OperatorDeployment deployment = new OperatorDeployment(site.client());
    operator().kill();
    afterTest(() -> deployment.changePods("nodeSelector: null"));
    deployment.changePods(onNode);
    fill(node);

    Instant start = Instant.now();
    deployment.scale(1);
    List<TestMember> lost = cluster.members(List.of(0, 2));
    lost.forEach(member -> member.claim().delete());
    lost.forEach(member -> member.pod().delete());
    cluster.awaitCompleted();

    long seconds = Duration.between(start, Instant.now()).toSeconds();
    System.out.printf("DISASTER on a full node: three members again after %d s%n", seconds);
    before.assertRecovered();
    assertThat(client.pods().withName("neighbor").require()).matches(Readiness::isPodReady);
    assertThat(deployment.restarts()).isZero();
    assertThat(cluster.attempts()).isOne();
  }

  private void fill(Node node) throws IOException {
    int cores = node.getStatus().getAllocatable().get("cpu").getNumericalAmount().intValue();
    String image = member(0).container().getImage();
    Path loader = loader();
    Path shell = Path.of("/bin/sh").toRealPath();
    String containers =
        IntStream.range(0, cores)
            .mapToObj(core -> BUSY.formatted(core, image, loader, loader.getParent(), shell))
            .collect(Collectors.joining(", "));
    apply(NEIGHBOR, node.getMetadata().getName(), containers);
    var neighbor = client.pods().withName("neighbor");
    afterTest(neighbor::delete);
    cluster.await("the neighbor runs", () -> Readiness.isPodReady(neighbor.require()));
  }

  /** The dynamic linker of this process, which is beside the C library. */
  private static Path loader() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/maps")).stream()
        .filter(line -> line.contains("/ld-linux"))
        .map(line -> Path.of(line.substring(line.indexOf('/'))))
        .findFirst()
        .orElseThrow();
  }
}
