package dev.requorum.fabric8.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.requorum.fabric8.TaskPodMetadata;
import dev.requorum.ports.kubernetes.RestoreView.State;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A pod that runs once")
@Tag("unit")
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SUCCEEDED | false | Running | terminated: {exitCode: 0} | running: {}
          FAILED    | false | Running | terminated: {exitCode: 1} | running: {}
          SUCCEEDED | false | Failed  | terminated: {exitCode: 0} | terminated: {exitCode: 143}
          UNDER_WAY | true  | Running | running: {} | terminated: {exitCode: 0}
          UNDER_WAY | true  | Running | running: {} | terminated: {exitCode: 1}
          UNDER_WAY | true  | Pending | running: {} | waiting: {reason: ErrImageNeverPull}
          UNDER_WAY | false | Pending | waiting: {reason: ContainerCreating} | running: {}
          """)
  @DisplayName("has the result of its own container, whatever an injected sidecar does")
  void withSidecar(State state, boolean runs, String phase, String own, String sidecar) {
    String yaml =
        """
        metadata: {name: demo-restore}
        spec: {containers: [{name: restore}]}
        status: {phase: %s, containerStatuses: [{name: proxy, state: {%s}}, {name: restore, state: {%s}}]}""";
    Pod pod = Serialization.unmarshal(yaml.formatted(phase, sidecar, own), Pod.class);
    TaskPodMetadata.none().addTo(pod.getMetadata(), pod.getSpec());

    assertThat(TaskResult.of(pod).state()).isEqualTo(state);
    assertThat(TaskResult.runs(pod)).isEqualTo(runs);
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("that crashed says so in one sentence, without a stack trace")
  void crashed(String log, String words) {
    assertThat(failedWith(2, log).failure()).isEqualTo(words);
  }

  static Stream<Arguments> crashed() {
    return Stream.of(
        argumentSet(
            "the end of a trace of Go, which is all that a node keeps of a long one",
            """
            ntime.goexit({})
            \truntime/asm_amd64.s:1771 +0x1 fp=0x1c2b1033e7e8 sp=0x1c2b1033e7e0 pc=0x48faa1
            created by go.etcd.io/bbolt.(*DB).freepages in goroutine 1
            \tgo.etcd.io/bbolt@v1.3.12/db.go:1202 +0x1ef
            """,
            "container fetch crashed"),
        argumentSet(
            "a panic",
            """
            2026-12-26T01:11:42Z\tinfo\tsnapshot/v3_snapshot.go:265\trestoring snapshot
            panic: failed to open database

            goroutine 1 [running]:
            main.main()
            \tgo.etcd.io/etcd/etcdutl/v3@v3.5.36/main.go:23 +0x52
            """,
            "container fetch crashed: failed to open database"),
        argumentSet(
            "an exception of Java",
            """
            Exception in thread "main" java.lang.IllegalStateException: closed
            \tat dev.requorum.programs.bucket.Bucket.call(Bucket.java:206)
            """,
            "container fetch crashed: java.lang.IllegalStateException: closed"),
        argumentSet(
            "a fatal entry in the log of etcd",
            """
            {"level":"info","caller":"etcdmain/etcd.go:64","msg":"Running"}
            {"level":"fatal","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"no space left","stacktrace":"main.main\\n\\tmain.go:31"}
            """,
            "container fetch crashed: discovery failed: no space left"));
  }

  @Test
  @DisplayName("that was killed is described by Kubernetes, not by what it logged last")
  void killed() {
    String log = "2026-12-26T01:11:42Z\tinfo\tsnapshot/v3_snapshot.go:265\trestoring snapshot\n";

    assertThat(failedWith(137, log).failure())
        .isEqualTo("container fetch ended with exit code 137 (Error)");
    assertThat(failedWith(137, "Picked up _JAVA_OPTIONS: -Xms16m\n").words()).isEmpty();
  }

  @Test
  @DisplayName("has the exit code of the container that failed")
  void exitCode() {
    assertThat(failedWith(5, "").exitCode()).hasValue(5);
    assertThat(TaskResult.of(new Pod()).exitCode()).isEmpty();
  }

  private static TaskResult failedWith(int exitCode, String log) {
    String pod =
        "status: {phase: Failed, initContainerStatuses: [{name: fetch, state: {terminated: {exitCode: %d, reason: Error, message: %s}}}]}";
    String yaml = pod.formatted(exitCode, Serialization.asJson(log));
    return TaskResult.of(Serialization.unmarshal(yaml, Pod.class));
  }
}
