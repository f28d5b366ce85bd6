package dev.requorum.fabric8.task;

import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Optional;

/**
 * A pod that runs once on a member's claim. It has the settings of the StatefulSet's current pod
 * template, and is deleted with the StatefulSet.
 */
final class MemberVolumePod {
  private static final String POD_NAME = "POD_NAME";

  final TaskPod task;
  final Container etcd;
  private final Task kind;
  private final StatefulSet set;
  private final String member;
  private final VolumeMount data;

  /**
   * @throws PortFailure if etcd does not mount the volume with its data in the template
   */
  MemberVolumePod(Task kind, StatefulSet set, String member) {
    this.kind = kind;
    this.set = set;
    this.member = member;
    etcd = EtcdContainer.of(set).container();
    data = dataMount(etcd);
    task = kind.draft(set.getSpec().getTemplate().getSpec());
    task.claim(data.getName(), ClusterReader.claimName(member), data.getMountPath());
  }

  String mount() {
    return data.getMountPath();
  }

  /** The path of a data directory; empty stands for the top directory. */
  String path(Optional<String> directory) {
    return directory.map(leaf -> mount() + "/" + leaf).orElse(mount());
  }

  /** The volume is mounted by the member's name, which is not the name of this pod. */
  ContainerBuilder withData(ContainerBuilder container, boolean readOnly) {
    container.withEnv(new EnvVar(POD_NAME, member, null));
    etcd.getEnv().stream()
        .filter(one -> !POD_NAME.equals(one.getName()))
        .forEach(container::addToEnv);
    return container.addToVolumeMounts(readOnly ? data.edit().withReadOnly(true).build() : data);
  }

  PodBuilder pod(ClusterRef cluster, Map<String, String> annotations, Container main) {
    var of = set.getMetadata();
    var owner = new OwnerReference("apps/v1", null, null, "StatefulSet", of.getName(), of.getUid());
    return kind.pod(cluster, owner, annotations, task.spec().withContainers(main).build());
  }

  private static VolumeMount dataMount(Container etcd) {
    String volume = ClusterReader.CLAIM_TEMPLATE;
    String missing = "container %s does not mount volume %s".formatted(etcd.getName(), volume);
    return etcd.getVolumeMounts().stream()
        .filter(mount -> volume.equals(mount.getName()))
        .findFirst()
        .orElseThrow(() -> new PortFailure("use the volume of a member", missing));
  }
}
