package dev.requorum.fabric8;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.task.ReadingPod;
import dev.requorum.fabric8.task.TaskLauncher;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.disk.ReadOrder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads each disk with a pod {@code <member>-disk-<stamp>}, which runs once with the operator's
 * image. While such a pod exists, Kubernetes keeps the claim.
 *
 * <p>RBAC: {@code statefulsets} (apps) get; {@code pods} get, list, create, delete; {@code
 * persistentvolumeclaims} get.
 */
public final class Fabric8DiskReader implements DiskReader {
  /** With these, etcd keeps its files where {@code <name>-state} does not say. */
  private static final List<String> ELSEWHERE = List.of("wal-dir", "data-dir", "config-file");

  private final ApiServer api;
  private final String operatorImage;
  private final Function<ClusterRef, TaskPodMetadata> metadata;

  /** Nodes must be able to pull {@code operatorImage}, which is that of Requorum. */
  public Fabric8DiskReader(KubernetesClient client, String operatorImage) {
    this(client, operatorImage, any -> TaskPodMetadata.none());
  }

  /** With more labels and annotations for the pods of each cluster. */
  public Fabric8DiskReader(
      KubernetesClient client,
      String operatorImage,
      Function<ClusterRef, TaskPodMetadata> metadata) {
    this.api = new ApiServer(client);
    this.operatorImage = operatorImage;
    this.metadata = metadata;
  }

  @Override
  public Fact<List<DiskReading>> find(ClusterRef cluster) {
    var pods =
        api.client().pods().inNamespace(cluster.namespace()).withLabels(ReadingPod.labels(cluster));
    String what = "list the pods that read disks of " + cluster;
    return ApiServer.fact(
        () ->
            api.call(what, pods::list).getItems().stream()
                .filter(pod -> !pod.isMarkedForDeletion() && ReadingPod.reading(pod).isPresent())
                .map(new TaskLauncher(api, cluster)::fit)
                .flatMap(pod -> ReadingPod.reading(pod).stream())
                .toList());
  }

  @Override
  public Outcome start(ClusterRef cluster, ReadOrder order) {
    ClusterReader objects = new ClusterReader(api, cluster);
    StatefulSet set = objects.statefulSet().orElse(null);
    if (set == null) {
      return Outcome.refused("StatefulSet %s does not exist".formatted(cluster));
    }
    Optional<String> option =
        ELSEWHERE.stream()
            .filter(name -> !EtcdContainer.of(set).option(name).isEmpty())
            .findFirst();
    if (option.isPresent()) {
      return Outcome.refused("etcd has the option --" + option.get());
    }
    if (objects
        .claimOf(order.member())
        .filter(
            claim ->
                !claim.isMarkedForDeletion()
                    && claim.getMetadata().getUid().equals(order.volumeUid()))
        .isEmpty()) {
      return ApiServer.replaced(objects.describeClaim(order.member()), order.volumeUid());
    }
    Pod pod = new ReadingPod(cluster, set, order).build(operatorImage);
    metadata.apply(cluster).addTo(pod.getMetadata(), pod.getSpec());
    String name = pod.getMetadata().getName();
    String what = "create Pod %s/%s".formatted(cluster.namespace(), name);
    return api.unlessOvertaken(what, () -> new TaskLauncher(api, cluster).create(pod)).isPresent()
            || own(cluster, name).isPresent()
        ? Outcome.done()
        : Outcome.refused(
            "Pod %s/%s does not belong to the cluster".formatted(cluster.namespace(), name));
  }

  /** The pod only reads, so nothing is lost if it is killed. */
  @Override
  public Outcome discard(ClusterRef cluster, DiskReading reading) {
    return own(cluster, ReadingPod.name(reading.member(), reading.stamp()))
        .map(pod -> api.delete(pod, true))
        .orElseGet(Outcome::done);
  }

  private Optional<Pod> own(ClusterRef cluster, String name) {
    return new ClusterReader(api, cluster)
        .pod(name)
        .filter(pod -> ReadingPod.reading(pod).isPresent());
  }
}
