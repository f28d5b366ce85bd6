package dev.requorum.fabric8.task;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.task.DirectoryNames;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The pod of a restore or a copy, without the part that reads a bucket. It has the settings of the
 * StatefulSet's current pod template.
 */
public record RestorePod(ClusterRef cluster, StatefulSet set, RestoreOrder order) {

  /** The name of the container that writes to the claim. */
  public static final String CONTAINER = "restore";

  /** Its label, with the cluster's name. */
  public static final String LABEL = "operator.etcd.io/restore";

  private static final String INTO = "operator.etcd.io/restore-directory";
  private static final String DRAINS = "operator.etcd.io/restore-drains";
  private static final String SCRATCH = "/drain";
  private static final String COPY = SCRATCH + "/data";
  private static final String DRAINED = SCRATCH + "/db";
  private static final String NO_PROXY_THERE = "http://127.0.0.1:1";

  /** After this, the next try does without the log. */
  private static final Duration DRAIN_LIMIT = Duration.ofMinutes(10);

  public static String name(ClusterRef cluster) {
    return Task.RESTORE.podName(cluster.name());
  }

  /** Whether a pod keeps the entries that only the member's log has. */
  public static boolean drains(Pod pod) {
    return pod.getMetadata().getAnnotations().containsKey(DRAINS);
  }

  /** Whether a pod tops up the member's data from the continuous log. */
  public static boolean topsUp(Pod pod) {
    return pod.getSpec().getInitContainers().stream()
        .anyMatch(one -> one.getName().equals(TaskCommands.TOP_UP));
  }

  /** Where the pod finds the member's own database. */
  public String database() {
    return new MemberVolumePod(Task.RESTORE, set, order.survivor()).path(order.from())
        + "/member/snap/db";
  }

  /**
   * Where it finds the database with all entries of the member's log; empty if it does not drain.
   */
  public Optional<String> drained() {
    return Optional.of(DRAINED).filter(any -> order.drains());
  }

  /** The directory that a pod restores into; empty text if its annotation was removed. */
  public static String directory(Pod pod) {
    return pod.getMetadata().getAnnotations().getOrDefault(INTO, "");
  }

  /**
   * Builds the pod.
   *
   * @throws PortFailure if etcd does not mount the volume with its data in the template
   */
  public Pod build(String operatorImage) {
    return build(Task.RESTORE, operatorImage);
  }

  /** The same as a pod of this kind. */
  public Pod build(Task kind, String operatorImage) {
    MemberVolumePod pod = new MemberVolumePod(kind, set, order.survivor());
    ContainerBuilder work =
        order.newCluster().isPresent()
            ? restoring(pod, operatorImage)
            : copying(pod, operatorImage);
    return pod.pod(
            cluster,
            Map.of(INTO, order.directory()),
            pod.withData(work, false).withName(CONTAINER).build())
        .editMetadata()
        .addToAnnotations(order.drains() ? Map.of(DRAINS, "true") : Map.of())
        .endMetadata()
        .build();
  }

  private ContainerBuilder copying(MemberVolumePod pod, String operatorImage) {
    String command = order.drains() ? TaskCommands.COPY_AND_COMMIT : TaskCommands.COPY_DIRECTORY;
    List<String> copy =
        List.of(command, pod.mount(), order.from().orElse(DirectoryNames.TOP), order.directory());
    return pod.task.operator(operatorImage, copy).withResources(pod.etcd.getResources());
  }

  private ContainerBuilder restoring(MemberVolumePod pod, String operatorImage) {
    String from = drained().orElseGet(this::database);
    ContainerBuilder restore =
        pod.task
            .etcd(CONTAINER, "etcdutl")
            .withArgs(restore(from, pod.mount(), order.newCluster().orElseThrow()));
    return order.drains() ? restore.addToVolumeMounts(drain(pod, operatorImage)) : restore;
  }

  /**
   * Adds the containers that drain a copy in scratch space, and returns the mount of that space.
   * Their etcd has the identity of the member, so it must reach no peer: it gets no certificates,
   * and a proxy that does not exist. It is a sidecar, because an etcd that ends by itself exits
   * with 0 or 1 at random.
   */
  private VolumeMount drain(MemberVolumePod pod, String operatorImage) {
    TaskPod task = pod.task;
    VolumeMount scratch = task.scratch(SCRATCH);
    List<ContainerBuilder> steps =
        List.of(
            pod.withData(
                task.operator(
                    operatorImage,
                    List.of(TaskCommands.PREPARE_DRAIN, pod.path(order.from()), COPY)),
                true),
            task.etcd("drain", "etcd")
                .withRestartPolicy("Always")
                .withEnv(
                    TaskPod.variable("HTTP_PROXY", NO_PROXY_THERE),
                    TaskPod.variable("HTTPS_PROXY", NO_PROXY_THERE),
                    TaskPod.variable("NO_PROXY", ""))
                .withArgs(
                    "--data-dir=" + COPY,
                    "--listen-client-urls=http://127.0.0.1:2379",
                    "--advertise-client-urls=http://127.0.0.1:2379",
                    "--listen-peer-urls=http://127.0.0.1:2380",
                    "--quota-backend-bytes=-1",
                    "--unsafe-no-fsync"),
            task.operator(operatorImage, List.of(TaskCommands.FINISH_DRAIN, COPY, DRAINED)));
    task.spec().withActiveDeadlineSeconds(DRAIN_LIMIT.toSeconds());
    steps.forEach(step -> task.spec().addToInitContainers(step.addToVolumeMounts(scratch).build()));
    return scratch;
  }

  private List<String> restore(String from, String mount, RestoreOrder.NewCluster next) {
    return List.of(
        "snapshot",
        "restore",
        order.backup().or(order::timeline).isPresent() ? TaskPaths.SNAPSHOT : from,
        // a database that was never a snapshot has no hash
        "--skip-hash-check=" + order.backup().isEmpty(),
        "--data-dir=" + mount + "/" + order.directory(),
        "--name=" + order.survivor(),
        "--initial-cluster=" + order.survivor() + "=" + next.peerUrl(),
        "--initial-advertise-peer-urls=" + next.peerUrl(),
        "--initial-cluster-token=" + next.token(),
        "--bump-revision=" + next.revisionBump(),
        "--mark-compacted");
  }
}
