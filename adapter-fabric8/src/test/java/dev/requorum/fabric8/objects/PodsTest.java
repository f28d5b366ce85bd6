package dev.requorum.fabric8.objects;

import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.kubernetes.PodView;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("What a pod says")
@Tag("unit")
class PodsTest {

  private static final String POD =
      """
      metadata: {name: demo-0, uid: u, labels: {controller-revision-hash: old},
        creationTimestamp: "2026-01-31T12:00:00Z"},
      spec: {containers: [{name: sidecar}, {name: etcd, args: [--force-new-cluster]}]},
      status: {%s}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | 0 | ''
          containerStatuses: [{name: sidecar, state: {running: {}}}, {name: etcd, state: {}}] | 0 | ''
          conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: no nodes}] \
            | 0 | Unschedulable: no nodes
          initContainerStatuses: [{name: a, state: {waiting: {reason: PodInitializing}}}] | 0 | ''
          initContainerStatuses: [{name: restore, state: {terminated: {exitCode: 3, reason: Error}}}] \
            | 0 | container restore ended with exit code 3 (Error)
          containerStatuses: [{name: etcd, restartCount: 4, lastState: {terminated: {exitCode: 2, reason: Error}}, \
            state: {waiting: {reason: CrashLoopBackOff, message: 10s}}}] \
            | 4 | CrashLoopBackOff; container etcd ended with exit code 2 (Error)
          """)
  @DisplayName("A pod does not run unless its container etcd does, and says why")
  void down(String status, int restarts, String detail) {
    PodView view = Pods.view(parse(Pod.class, POD, status), Set.of());

    assertThat(view).returns(detail, PodView::detail).returns(restarts, PodView::restarts);
    assertThat(view.running() || view.ready() || view.terminating()).isFalse();
    assertThat(view.node().or(view::ip)).isEmpty();
    assertThat(view.made()).contains(Instant.parse("2026-01-31T12:00:00Z"));
    assertThat(view.forceFlag()).isTrue();
  }

  @Test
  @DisplayName("A pod is outdated if its revision is known to differ from the template's")
  void outdated() {
    Pod pod = parse(Pod.class, POD, "");
    assertThat(Pods.view(pod, Set.of("new")).outdated()).isTrue();
    assertThat(Pods.view(pod, Set.of("old", "new")).outdated()).isFalse();
    assertThat(Pods.view(pod, Set.of()).outdated()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "true,  Succeeded, terminated, true",
    "true,  Failed,    terminated, true",
    "true,  Failed,    running,    false",
    "true,  Running,   terminated, false",
    "false, Succeeded, terminated, false"
  })
  @DisplayName("A pod has ended if it is being deleted and none of its containers runs again")
  void ended(boolean deleted, String phase, String state, boolean ended) {
    String status = "phase: %s, containerStatuses: [{state: {terminated: {}}}, {state: {%s: {}}}]";
    Pod pod = parse(Pod.class, POD, status.formatted(phase, state));
    pod.getMetadata().setDeletionTimestamp(deleted ? "2026-01-31T12:00:10Z" : null);

    assertThat(Pods.hasEnded(pod)).isEqualTo(ended);
  }
}
