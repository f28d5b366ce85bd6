package dev.requorum.fabric8.task;

import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.TaskPodMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("unit")
@DisplayName("The requests of a pod that runs Java, then etcd as a sidecar, then Java again")
class CpuRequestTest {
  private static final String POD =
      """
      metadata: {name: demo-backup}, spec: {
        initContainers: [
          {name: save},
          {name: etcd, command: [etcd], restartPolicy: Always, resources: {%s}}],
        containers: [{name: store}]}""";

  @ParameterizedTest(name = "member: {0}; owner: {1}")
  @DisplayName("add up to 100m of CPU, within the owner's limit, unless the owner sets a request")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          requests: {cpu: 50m} | ''                   | 100m 50m
          requests: {cpu: 2}   | ''                   | 100m 10m
          limits: {cpu: 30m}   | ''                   | 100m 70m
          ''                   | ''                   | 100m 100m
          requests: {cpu: 50m} | limits: {cpu: 80m}   | 80m 50m
          requests: {cpu: 50m} | limits: {cpu: 5m}    | 5m 5m
          requests: {cpu: 50m} | requests: {cpu: 10m} | 10m 10m
          requests: {cpu: 50m} | requests: {cpu: 1}   | 1 1
          """)
  void raised(String member, String owner, String requests) {
    Pod small = pod(member, owner);

    assertThat(javaRequests(CpuRequest.raised(small).orElse(small))).isEqualTo(requests);
  }

  @Test
  @DisplayName("are as before once they are lowered, and the scheduler chooses a node again")
  void lowered() {
    Pod small = pod("requests: {cpu: 50m}", "");
    Pod live = CpuRequest.raised(small).orElseThrow();
    live.getSpec().setNodeName("full");
    live.getMetadata().setResourceVersion("7");

    assertThat(CpuRequest.lowered(live)).isEqualTo(small);
    assertThat(javaRequests(live)).isEqualTo("100m 50m");
  }

  @ParameterizedTest
  @DisplayName("have the owner's memory, and no default contradicts it")
  @CsvSource({
    "requests: {memory: 1Gi}, 1Gi, 1Gi",
    "requests: {memory: 128Mi}, 128Mi, 256Mi",
    "limits: {memory: 1Gi}, 64Mi, 1Gi"
  })
  void memory(String owner, String request, String limit) {
    Pod pod = pod("", owner);

    ResourceRequirements java = pod.getSpec().getContainers().get(0).getResources();
    assertThat(java.getRequests().get("memory")).hasToString(request);
    assertThat(java.getLimits().get("memory")).hasToString(limit);
    assertThat(pod.getSpec().getInitContainers().get(1).getResources().getLimits()).isEmpty();
  }

  private static Pod pod(String member, String owner) {
    Pod pod = parse(Pod.class, POD, member);
    pod.getSpec().getInitContainers().get(0).setResources(TaskResources.defaults());
    pod.getSpec().getContainers().get(0).setResources(TaskResources.defaults());
    TaskPodMetadata.none()
        .withResources(parse(ResourceRequirements.class, owner))
        .addTo(pod.getMetadata(), pod.getSpec());
    return pod;
  }

  private static String javaRequests(Pod pod) {
    return TaskResources.containers(pod.getSpec()).stream()
        .filter(container -> container.getCommand().isEmpty())
        .map(container -> container.getResources().getRequests().get("cpu").toString())
        .collect(joining(" "));
  }
}
