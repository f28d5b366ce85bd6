package dev.requorum.fabric8.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.kubernetes.RestoreView.State;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A pod that runs once")
class TaskResultTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNDER_WAY | {} | ''
          UNDER_WAY | {phase: Succeeded} | ''
          UNDER_WAY | {phase: Unknown} | ''
          UNDER_WAY | {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: no node}]} | Unschedulable: no node
          FAILED    | {phase: Failed, reason: Evicted, message: low on disk} | Evicted: low on disk
          """)
  @DisplayName("never succeeds without an exit code, and says why it does not run")
  void ofPod(State state, String status, String detail) {
    TaskResult run =
        TaskResult.of(
            Serialization.unmarshal(
                "spec: {containers: [{name: restore}]}\nstatus: " + status, Pod.class));

    assertThat(run.state()).isEqualTo(state);
    assertThat(run.detail()).contains(detail).doesNotContain("its log");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNDER_WAY | Running   | running: {} | ''
          UNDER_WAY | Pending   | waiting: {reason: ContainerCreating} | ''
          SUCCEEDED | Pending   | terminated: {exitCode: 0} | ''
          SUCCEEDED | Running   | terminated: {exitCode: 0} | ''
          SUCCEEDED | Succeeded | terminated: {exitCode: 0} | ''
          FAILED    | Failed    | terminated: {exitCode: 1, reason: Error, message: "its log\\nError: no space left\\n"} | no space left (
          FAILED    | Pending   | terminated: {exitCode: 128, reason: StartError, message: no such file} | no such file
          FAILED    | Pending   | waiting: {reason: CreateContainerError, message: executable file not found} | executable file not found
          FAILED    | Pending   | waiting: {reason: RunContainerError, message: no such file} | no such file
          FAILED    | Pending   | waiting: {reason: ErrImageNeverPull, message: no image} | no image
          STALLED   | Pending   | waiting: {reason: ErrImagePull, message: back-off} | ErrImagePull: back-off
          STALLED   | Pending   | waiting: {reason: ImagePullBackOff, message: back-off} | ImagePullBackOff: back-off
          STALLED   | Pending   | waiting: {reason: RegistryUnavailable, message: back-off} | RegistryUnavailable: back-off
          """)
  @DisplayName("ends with its container, before its phase does, and quotes only the last error")
  void ofContainer(State state, String phase, String container, String detail) {
    String status = "{phase: %s, containerStatuses: [{name: restore, state: {%s}}]}";
    ofPod(state, status.formatted(phase, container), detail);
  }
}
