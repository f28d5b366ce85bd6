package dev.requorum.fabric8.task;

import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.task.DirectoryNames;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;

/**
 * The pod of a restore or a copy, without the part that fetches a backup. It has the settings of
 * the StatefulSet's current pod template.
 */
public record RestorePod(ClusterRef cluster, StatefulSet set, RestoreOrder order) {

  /** The name of the container that writes to the claim. */
  public static final String CONTAINER = "restore";

  /** Its label, with the cluster's name. */
  public static final String LABEL = "operator.etcd.io/restore";

  private static final String INTO = "operator.etcd.io/restore-directory";
  private static final String POD_NAME = "POD_NAME";

  public static String name(ClusterRef cluster) {
    return cluster.name() + "-restore";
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
    var of = set.getMetadata();
    var owner = new OwnerReference("apps/v1", null, null, "StatefulSet", of.getName(), of.getUid());
    return new PodBuilder()
        .withNewMetadata()
        .withName(name(cluster))
        .withNamespace(cluster.namespace())
        .addToLabels("app.kubernetes.io/name", "etcd-restore")
        .addToLabels(LABEL, cluster.name())
        .addToAnnotations(INTO, order.directory())
        .withOwnerReferences(owner)
        .endMetadata()
        .withSpec(spec(set.getSpec().getTemplate().getSpec(), operatorImage))
        .build();
  }

  private PodSpec spec(PodSpec members, String operatorImage) {
    Container etcd = EtcdContainer.of(members.getContainers()).container();
    VolumeMount data = dataMount(etcd);
    String path = data.getMountPath();
    TaskPod pod = TaskPod.copyOf(members);
    pod.spec().withInitContainers(List.of()).withVolumes(List.of());
    pod.claim(data.getName(), ClusterReader.claimName(order.survivor()), path);
    String from = order.from().orElse(DirectoryNames.TOP);
    List<String> copy = List.of(TaskCommands.COPY_DIRECTORY, path, from, order.directory());
    ContainerBuilder work =
        order.newCluster().isPresent()
            ? pod.etcd(CONTAINER, "etcdutl").withArgs(restore(path, order.newCluster().get()))
            : pod.operator(operatorImage, copy).withResources(etcd.getResources());
    // The volume is mounted by the survivor's name, which is not the name of this pod.
    work.withEnv(new EnvVar(POD_NAME, order.survivor(), null));
    etcd.getEnv().stream().filter(one -> !POD_NAME.equals(one.getName())).forEach(work::addToEnv);
    // An affinity to other pods could keep it from the survivor's node.
    var toNodes = members.getAffinity() == null ? null : members.getAffinity().getNodeAffinity();
    return pod.spec()
        .withContainers(work.withName(CONTAINER).withVolumeMounts(data).build())
        .withAffinity(toNodes == null ? null : new Affinity(toNodes, null, null))
        .withNodeName(null)
        .withHostname(null)
        .withSubdomain(null)
        .build();
  }

  private List<String> restore(String mount, RestoreOrder.NewCluster next) {
    String from = order.from().map(leaf -> mount + "/" + leaf).orElse(mount);
    return List.of(
        "snapshot",
        "restore",
        order.backup().isPresent() ? TaskPaths.SNAPSHOT : from + "/member/snap/db",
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

  private static VolumeMount dataMount(Container etcd) {
    String volume = ClusterReader.CLAIM_TEMPLATE;
    String missing = "container %s does not mount volume %s".formatted(etcd.getName(), volume);
    return etcd.getVolumeMounts().stream()
        .filter(mount -> volume.equals(mount.getName()))
        .findFirst()
        .orElseThrow(() -> new PortFailure("restore", missing));
  }
}
