package dev.requorum.fabric8;

import com.google.common.collect.Lists;
import dev.requorum.fabric8.internal.DryRun;
import dev.requorum.fabric8.internal.EmptyClaim;
import dev.requorum.fabric8.internal.RestoreLook;
import dev.requorum.fabric8.internal.RestoreStart;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.fabric8.objects.Volumes;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.TaskLauncher;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.backup.LogBase;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.Restoration;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Versions;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.task.DirectoryNames;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Restores and copies with a pod {@code <name>-restore} that runs once on the survivor's claim:
 * {@code etcdutl} of the cluster's own image, or {@code copy-directory} of the operator's.
 * Containers before them may drain the log and top up the data, and one after them may end the
 * sessions. It has none of the labels by which a StatefulSet or a Service finds members, and is
 * deleted with the StatefulSet.
 *
 * <p>A pod of that name without the label {@value #LABEL} is never deleted. While it exists,
 * nothing is restored, and whether there is a restore is unknown.
 *
 * <p>A member's pod that is created between the last look and the restore is not noticed. The
 * StatefulSet runs no pod then, so only a human can create one.
 *
 * <p>RBAC: {@code statefulsets} (apps) get; {@code pods} get, list, create, delete; {@code
 * persistentvolumeclaims} get, create, patch, delete; {@code configmaps} get, patch; {@code
 * persistentvolumes} get, list, patch; {@code nodes} and {@code events} list.
 */
public final class Fabric8Restoration implements Restoration {

  /** The operator's command that copies, before the mount and the two directories. */
  public static final String COPY = TaskCommands.COPY_DIRECTORY;

  /** The label of its pods, with the cluster's name. */
  public static final String LABEL = RestorePod.LABEL;

  private final ApiServer api;
  private final String operatorImage;
  private final BackupSource backups;
  private final Function<ClusterRef, TaskPodMetadata> metadata;

  /** For clusters without backups. */
  public Fabric8Restoration(KubernetesClient client, String operatorImage) {
    this(client, operatorImage, BackupSource.none());
  }

  /** The entry point of {@code operatorImage} must take the command {@value #COPY}. */
  public Fabric8Restoration(KubernetesClient client, String operatorImage, BackupSource backups) {
    this(client, operatorImage, backups, any -> TaskPodMetadata.none());
  }

  /** With more labels and annotations for the pods of each cluster. */
  public Fabric8Restoration(
      KubernetesClient client,
      String operatorImage,
      BackupSource backups,
      Function<ClusterRef, TaskPodMetadata> metadata) {
    this.metadata = metadata;
    this.api = new ApiServer(client);
    this.operatorImage = operatorImage;
    this.backups = backups;
  }

  @Override
  public Fact<Optional<RestoreView>> find(ClusterRef cluster) {
    TaskLauncher launcher = new TaskLauncher(api, cluster);
    Fact<Optional<Pod>> pod =
        ApiServer.fact(
            () -> pod(cluster).map(live -> isRestore(cluster, live) ? launcher.fit(live) : live));
    return pod.value().flatMap(live -> live).filter(live -> !isRestore(cluster, live)).isPresent()
        ? Fact.unknown(stranger(cluster))
        : pod.map(live -> live.map(found -> view(cluster, found)));
  }

  private RestoreView view(ClusterRef cluster, Pod pod) {
    return new RestoreLook(new ClusterReader(api, cluster), backups, pod).view();
  }

  private Optional<Pod> pod(ClusterRef cluster) {
    return new ClusterReader(api, cluster).pod(RestorePod.name(cluster));
  }

  private static boolean isRestore(ClusterRef cluster, Pod pod) {
    return cluster.name().equals(pod.getMetadata().getLabels().get(LABEL));
  }

  private static String stranger(ClusterRef cluster) {
    return "Pod %s/%s, which has the name of a restore's, is not one (no label %s=%s). Give it another name"
        .formatted(cluster.namespace(), RestorePod.name(cluster), LABEL, cluster.name());
  }

  @Override
  public Fact<Remains> remains(ClusterRef cluster) {
    return ApiServer.fact(() -> beside(backups.all(cluster), cluster));
  }

  private Remains beside(List<Backup> newestFirst, ClusterRef cluster) {
    if (newestFirst.isEmpty()) {
      return Remains.nothing();
    }
    var all = api.call("list PersistentVolumes", () -> api.client().persistentVolumes().list());
    Map<String, String> copies = backups.copies(cluster);
    Set<String> doubtful = backups.doubtful(cluster);
    Map<String, LogBase> bases = backups.basesOfLogs(cluster);
    Optional<Remains> earlier = Optional.empty();
    for (Backup backup : Lists.reverse(newestFirst)) {
      Remains left = Volumes.remaining(backup, cluster, all.getItems());
      Optional<String> copy = Optional.ofNullable(copies.get(backup.name()));
      boolean mayBeWrong = doubtful.contains(backup.name());
      earlier =
          Optional.of(
              new Remains(
                      left.backup(),
                      left.volumes(),
                      left.usedSince(),
                      copy,
                      mayBeWrong,
                      earlier,
                      left.additions())
                  .withBaseOfLog(Optional.ofNullable(bases.get(backup.name()))));
    }
    return earlier.orElseThrow();
  }

  @Override
  public Fact<Optional<LogRecord.Chain>> log(ClusterRef cluster) {
    return ApiServer.fact(() -> backups.log(cluster));
  }

  @Override
  public Fact<Optional<String>> rehearse(ClusterRef cluster, Strategy strategy) {
    Function<StatefulSet, Optional<String>> refusal =
        set ->
            new DryRun(api, cluster, set).refusal(strategy, operatorImage, metadata.apply(cluster));
    return ApiServer.fact(() -> new ClusterReader(api, cluster).statefulSet().flatMap(refusal));
  }

  @Override
  public Fact<Optional<String>> rehearseRestore(ClusterRef cluster, RestoreOrder order) {
    return ApiServer.fact(
        () ->
            new ClusterReader(api, cluster)
                .statefulSet()
                .flatMap(set -> restoreStart(cluster).rehearse(set, order)));
  }

  private RestoreStart restoreStart(ClusterRef cluster) {
    return new RestoreStart(api, cluster, operatorImage, backups, () -> metadata.apply(cluster));
  }

  @Override
  public Outcome restore(ClusterRef cluster, StatefulSetView seen, RestoreOrder order) {
    // Any other name could lead out of the volume, or into another directory.
    for (String name : List.of(order.from().orElse(order.directory()), order.directory())) {
      if (!DirectoryNames.isLeaf(name)) {
        return Outcome.refused(
            "a directory is named by up to 63 of a-z, 0-9 and -, neither first nor last a -, not '%s'"
                .formatted(name));
      }
    }
    Optional<Pod> there = pod(cluster);
    if (there.isEmpty()) {
      return restoreStart(cluster).start(seen, order);
    }
    if (!isRestore(cluster, there.get())) {
      return Outcome.refused(stranger(cluster));
    }
    return RestorePod.directory(there.get()).equals(order.directory())
        ? Outcome.done()
        : Outcome.refused("Pod %s exists".formatted(RestorePod.name(cluster)));
  }

  @Override
  public Outcome mark(ClusterRef cluster, List<VolumeMark> marks) {
    return mark(cluster, marks, Versions.unknown());
  }

  @Override
  public Outcome mark(ClusterRef cluster, List<VolumeMark> marks, Versions versions) {
    ClusterReader objects = new ClusterReader(api, cluster);
    for (VolumeMark mark : marks) {
      String name = objects.describeClaim(mark.member());
      PersistentVolumeClaim claim = objects.claimOf(mark.member()).orElse(null);
      if (claim == null || !claim.getMetadata().getUid().equals(mark.uid())) {
        return ApiServer.replaced(name, mark.uid());
      }
      Map<String, String> before = claim.getMetadata().getAnnotations();
      Map<String, String> after = ClaimAnnotations.with(before, mark.marks());
      JsonPatch patch = new JsonPatch().set("/metadata/annotations", after);
      boolean late = versions.claimChanged(mark.uid(), claim.getMetadata().getResourceVersion());
      if (!after.equals(before) && (late || !api.patch("mark " + name, claim, patch))) {
        return Outcome.refused("mark " + name + ": it was changed meanwhile");
      }
    }
    return Outcome.done();
  }

  @Override
  public Outcome discardEmptyVolume(
      ClusterRef cluster, StatefulSetView seen, String member, String uid) {
    return new EmptyClaim(new ClusterReader(api, cluster), member).discard(seen, uid);
  }

  @Override
  public Outcome discard(ClusterRef cluster, String uid) {
    Pod pod = pod(cluster).orElse(null);
    if (pod != null && pod.getMetadata().getUid().equals(uid) && isRestore(cluster, pod)) {
      api.delete(pod, TaskResult.hasEnded(pod));
    }
    return Outcome.done();
  }
}
