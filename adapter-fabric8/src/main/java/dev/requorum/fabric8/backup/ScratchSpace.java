package dev.requorum.fabric8.backup;

import com.google.common.collect.Comparators;
import dev.requorum.fabric8.TaskPodMetadata;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.ports.ClusterRef;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EphemeralVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;

/**
 * Asks Kubernetes for the room in which a pod keeps a snapshot. Without that, the pod may start on
 * a node that has none, and fill the disk of a member.
 *
 * <p>A pod goes without the request if that would keep it from starting at all.
 *
 * <p>RBAC: {@code pods} create; {@code nodes} list, which is optional.
 */
public record ScratchSpace(
    ApiServer api, ClusterRef cluster, BackupPodSettings.Scratch asked, TaskPodMetadata metadata) {

  private static final String ON_NODE = "ephemeral-storage";

  /** For the log of an etcd, the native libraries, and the records of a file system. */
  private static final long SPARE_MIB = 256;

  /** The same pod, with room for so many bytes of data unless the manifest names a size. */
  public PodSpec provide(PodSpec original, long bytes) {
    Quantity size = asked.size().orElse(new Quantity((bytes >> 20) + SPARE_MIB + "Mi"));
    PodSpec pod = new PodSpecBuilder(original).build();
    Volume scratch =
        pod.getVolumes().stream()
            .filter(volume -> volume.getName().equals(TaskPod.SCRATCH))
            .findFirst()
            .orElse(null);
    if (scratch == null) {
      return original;
    }
    if (asked.storageClass().isPresent()) {
      claim(scratch, asked.storageClass().get(), size);
      return pod;
    }
    request(pod.getContainers().get(0), size);
    return nodesCountStorage() && !isRequestRefused(pod) ? pod : original;
  }

  /** Kubernetes creates this claim for the pod, and deletes it with the pod. */
  private static void claim(Volume volume, String storageClass, Quantity size) {
    volume.setEmptyDir(null);
    volume.setEphemeral(
        new EphemeralVolumeSourceBuilder()
            .withNewVolumeClaimTemplate()
            .withNewSpec()
            .withAccessModes("ReadWriteOnce")
            .withStorageClassName(storageClass)
            .withNewResources()
            .withRequests(Map.of("storage", size))
            .endResources()
            .endSpec()
            .endVolumeClaimTemplate()
            .build());
  }

  /** A limit that the container has from the members must not be lower. */
  private static void request(Container container, Quantity size) {
    var resources = new ResourceRequirementsBuilder(container.getResources()).build();
    resources.getRequests().put(ON_NODE, size);
    resources.getLimits().computeIfPresent(ON_NODE, (any, limit) -> Comparators.max(limit, size));
    container.setResources(resources);
  }

  /** A LimitRange or a quota may refuse the request, although the data fits. */
  private boolean isRequestRefused(PodSpec spec) {
    ObjectMeta trial = new ObjectMeta();
    trial.setNamespace(cluster.namespace());
    trial.setName(cluster.name() + "-" + TaskPod.SCRATCH);
    metadata.addTo(trial, spec);
    Pod pod = new PodBuilder().withMetadata(trial).withSpec(spec).build();
    try {
      api.client().resource(pod).dryRun().create();
      return false;
    } catch (KubernetesClientException e) {
      return ApiFailure.inWords(e).contains(ON_NODE);
    }
  }

  /** A kubelet without root reports no storage, and its node takes no pod that requests some. */
  private boolean nodesCountStorage() {
    try {
      var nodes = api.client().nodes().list(new ListOptionsBuilder().withLimit(1L).build());
      return nodes.getItems().stream()
          .allMatch(node -> node.getStatus().getAllocatable().containsKey(ON_NODE));
    } catch (KubernetesClientException unknown) {
      return false;
    }
  }
}
