package dev.requorum.e2e.scenario.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnRealNodes
@Tag(Scenario.ASSURANCE)
@DisplayName("Where there is room only for the CPU requests of an earlier release,")
class LittleRoomTest extends Scenario {

  /** A backup of an earlier release requested 10m, and 50m for its etcd. */
  private static final int ROOM = 70;

  private static final String QUOTA =
      """
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: cpu}
      spec: {hard: {requests.cpu: %dm}}
      """;

  /** It never starts, but the scheduler counts its request. */
  private static final String FILLER =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: filler-%1$s, labels: {role: filler}}
      spec:
        nodeName: %1$s
        containers:
          - {name: none, image: "example.invalid/none:1", imagePullPolicy: Never, resources: {requests: {cpu: %2$dm}}}
      """;

  private static final String REQUEST =
      "containers: [{name: operator, resources: {requests: {cpu: '%s'}}}]";

  @Test
  @DisplayName("a namespace with a quota gets its backups")
  void quota() {
    start("size: 1");
    apply(QUOTA, requested(member(0).pod().require()) + ROOM);
    var quota = client.resourceQuotas().withName("cpu");
    cluster.await("the quota counts", () -> !quota.require().getStatus().getUsed().isEmpty());

    assertThat(new BackupOnDemand(cluster).makeOnClaim()).isPositive();
  }

  @Test
  @DisplayName("the former operator stays if the new one finds no node, and backups are made")
  void fullNodes() {
    OwnCluster.require();
    start("size: 1");
    OperatorDeployment deployment = new OperatorDeployment(site.client());
    Pod leader = deployment.leader().orElseThrow();
    afterTest(() -> deployment.changePods(REQUEST.formatted(requested(leader) + "m")));
    afterTest(() -> client.pods().withLabel("role", "filler").withGracePeriod(0).delete());
    cluster.await("the pods of earlier scenarios are gone", () -> pods().allMatch(this::stays));
    client.nodes().list().getItems().forEach(this::fill);

    deployment.changePods(REQUEST.formatted("1000"));
    cluster.await(
        "a new pod of the operator waits for a node",
        () -> deployment.pods().stream().anyMatch(pod -> pod.getSpec().getNodeName() == null));

    assertThat(new BackupOnDemand(cluster).makeOnClaim()).isPositive();
    assertThat(client.v1().events().withField("reason", "FailedScheduling").list().getItems())
        .anyMatch(event -> event.getMessage().contains("Insufficient cpu"));
    assertThat(deployment.leader().orElseThrow().getMetadata().getUid())
        .isEqualTo(leader.getMetadata().getUid());
  }

  private Stream<Pod> pods() {
    return site.client().pods().inAnyNamespace().list().getItems().stream();
  }

  private boolean stays(Pod pod) {
    return !pod.isMarkedForDeletion()
        && Set.of(namespace, OperatorDeployment.NAMESPACE)
            .contains(pod.getMetadata().getNamespace());
  }

  private void fill(Node node) {
    String name = node.getMetadata().getName();
    long taken =
        pods()
            .filter(pod -> name.equals(pod.getSpec().getNodeName()))
            .mapToLong(LittleRoomTest::requested)
            .sum();
    apply(FILLER, name, millicores(node.getStatus().getAllocatable()) - taken - ROOM);
  }

  private static long requested(Pod pod) {
    return pod.getSpec().getContainers().stream()
        .map(Container::getResources)
        .mapToLong(resources -> millicores(resources.getRequests()))
        .sum();
  }

  private static long millicores(Map<String, Quantity> amounts) {
    return Optional.ofNullable(amounts.get("cpu"))
        .map(cpu -> cpu.getNumericalAmount().movePointRight(3).longValue())
        .orElse(0L);
  }
}
