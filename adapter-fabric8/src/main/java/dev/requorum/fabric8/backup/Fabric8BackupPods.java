package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.task.Task;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupOrder;
import dev.requorum.ports.backup.BackupPods;
import dev.requorum.ports.backup.BackupTry;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes each backup with a pod {@code <name>-backup}. The operator never opens a bucket itself,
 * because only the pod may have the rights.
 *
 * <p>RBAC: {@code pods} get, create, delete; {@code events} list; {@code secrets} create, for
 * members over TLS or with authentication; {@code nodes} list, which is optional.
 */
public final class Fabric8BackupPods implements BackupPods {

  private final ApiServer api;
  private final String image;
  private final Function<ClusterRef, BackupPodSettings> settings;

  /** The pods run Requorum's image, and the image of the members. */
  public Fabric8BackupPods(
      KubernetesClient client, String image, Function<ClusterRef, BackupPodSettings> settings) {
    this.api = new ApiServer(client);
    this.image = image;
    this.settings = settings;
  }

  @Override
  public Optional<BackupTry> find(ClusterRef cluster) {
    return pod(cluster).map(pod -> new BackupPodLook(new ClusterReader(api, cluster), pod).view());
  }

  private Optional<Pod> pod(ClusterRef cluster) {
    return owned(cluster).find(settings.apply(cluster).owner(), "make a backup");
  }

  private OwnedPod owned(ClusterRef cluster) {
    return new OwnedPod(api, cluster, Task.BACKUP);
  }

  @Override
  public Outcome start(ClusterRef cluster, BackupOrder order) {
    BackupPodSettings asked = settings.apply(cluster);
    BackupPod draft = new BackupPod(cluster, image, asked, order);
    if (draft.isOverTls() && asked.tls().isEmpty()) {
      return Outcome.refused(
          "the members serve over TLS, and BackupPodSettings has no certificates");
    }
    Pod member =
        podLike(cluster, order.preferred())
            .orElseThrow(() -> new PortFailure("make a backup", order.preferred() + " has no pod"));
    // for the restored database, and for the snapshot or the former backup that takes its place
    long former =
        order.logCheck().map(check -> check.former().databaseBytes().orElse(0)).orElse(0L);
    long needed = order.databaseBytes() + Math.max(order.databaseBytes(), former);
    PodSpec spec =
        new ScratchSpace(api, cluster, asked.scratch(), asked.metadata())
            .provide(draft.spec(member), needed);
    return owned(cluster).create(draft.annotations(), spec, asked);
  }

  /** An old member of a move has no pod here. The new members have the same minor version. */
  private Optional<Pod> podLike(ClusterRef cluster, String member) {
    return cluster.ordinalOf(member).isPresent()
        ? api.find(Pod.class, cluster.namespace(), member)
        : api.find(StatefulSet.class, cluster.namespace(), cluster.name())
            .map(set -> new PodBuilder().withSpec(set.getSpec().getTemplate().getSpec()).build());
  }

  @Override
  public void completeStart(ClusterRef cluster, String uid) {
    BackupPodSettings asked = settings.apply(cluster);
    if (!asked.clientFiles().isEmpty()) {
      pod(cluster)
          .filter(pod -> pod.getMetadata().getUid().equals(uid))
          .ifPresent(pod -> ClientSecret.create(api, pod, asked));
    }
  }

  @Override
  public void discard(ClusterRef cluster, String uid) {
    owned(cluster).discard(uid);
  }
}
