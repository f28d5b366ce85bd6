package dev.requorum.fabric8.task;

import dev.requorum.fabric8.objects.Causes;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pod that reads a member's disk. It mounts the volume read-only. */
public record ReadingPod(ClusterRef cluster, StatefulSet set, ReadOrder order) {
  private static final String MEMBER = "operator.etcd.io/reads-member";
  private static final String STAMP = "operator.etcd.io/reading";

  public static Map<String, String> labels(ClusterRef cluster) {
    return Task.READING.labels(cluster);
  }

  public static String name(String member, String stamp) {
    return Task.READING.podName(member) + "-" + stamp;
  }

  /** Empty if the pod is no such pod. */
  public static Optional<DiskReading> reading(Pod pod) {
    Map<String, String> annotations = pod.getMetadata().getAnnotations();
    String member = annotations.getOrDefault(MEMBER, "");
    String stamp = annotations.getOrDefault(STAMP, "");
    Optional<Instant> started =
        Optional.ofNullable(pod.getMetadata().getCreationTimestamp()).map(Instant::parse);
    return pod.getMetadata().getName().equals(name(member, stamp))
        ? Optional.of(new DiskReading(member, stamp, result(pod)).withStarted(started))
        : Optional.empty();
  }

  private static Optional<Fact<DiskContent>> result(Pod pod) {
    TaskResult run = TaskResult.of(pod);
    return switch (run.state()) {
      case UNDER_WAY -> Pods.whyUnschedulable(pod).map(Causes::quote).map(Fact::unknown);
      case STALLED, FAILED -> Optional.of(Fact.unknown(Causes.quote(run.failure())));
      case SUCCEEDED -> Optional.of(content(run.result()));
    };
  }

  private static Fact<DiskContent> content(String json) {
    try {
      return Fact.known(TaskJson.read(json, DiskContent.class));
    } catch (IOException e) {
      return Fact.unknown("the result of its pod cannot be read");
    }
  }

  /**
   * Builds the pod.
   *
   * @throws dev.requorum.ports.PortFailure if etcd does not mount the volume with its data in the
   *     template
   */
  public Pod build(String operatorImage) {
    MemberVolumePod pod = new MemberVolumePod(Task.READING, set, order.member());
    List<String> command =
        List.of(
            TaskCommands.READ_DISK,
            pod.path(order.directory()),
            order.thorough() ? "thorough" : "quick");
    return pod.pod(
            cluster,
            Map.of(MEMBER, order.member(), STAMP, order.stamp()),
            pod.withData(pod.task.operator(operatorImage, command), true).build())
        .editMetadata()
        .withName(name(order.member(), order.stamp()))
        .endMetadata()
        .editSpec()
        .withNodeName(order.node().orElse(null))
        .endSpec()
        .build();
  }
}
