package dev.requorum.fabric8.backup;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskPod;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RestoreRequest;
import dev.requorum.ports.restore.RestoreCheck;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.ports.task.TimelineStart;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The pod {@code <name>-restore-check}. It fetches what a requested restore would, and opens it
 * with the members' etcdutl. It mounts no member's claim. Methods throw {@link PortFailure} if a
 * request fails.
 *
 * <p>RBAC: {@code statefulsets} (apps) get; {@code pods} get, create, delete; {@code events} list.
 *
 * @param image the operator's
 */
public record RestoreCheckPod(
    ApiServer api, String image, ClusterRef cluster, BackupPodSettings settings) {
  private static final String REQUEST = "operator.etcd.io/restore-request";
  private static final Duration LIMIT = Duration.ofHours(2);

  public Optional<RestoreCheck> find() {
    return owned()
        .find(settings.owner(), "check a restore")
        .map(
            pod ->
                new RestoreCheck(
                    pod.getMetadata().getUid(),
                    pod.getMetadata().getAnnotations().getOrDefault(REQUEST, ""),
                    Instant.parse(pod.getMetadata().getCreationTimestamp()),
                    Optional.ofNullable(pod.getSpec().getNodeName()),
                    progress(pod)));
  }

  private RestoreCheck.Progress progress(Pod pod) {
    TaskResult run = TaskResult.of(pod);
    return switch (run.state()) {
      case SUCCEEDED -> found(pod);
      case STALLED, FAILED -> new RestoreCheck.Failed(run.failure());
      case UNDER_WAY -> underWay(pod);
    };
  }

  private RestoreCheck.Progress underWay(Pod pod) {
    if (pod.isMarkedForDeletion()) {
      return new RestoreCheck.Failed("the pod that fetches the data was deleted");
    }
    return TaskResult.started(pod).isEmpty()
        ? new RestoreCheck.Starting(new ClusterReader(api, cluster).startTrouble(pod))
        : new RestoreCheck.Running();
  }

  private static RestoreCheck.Progress found(Pod pod) {
    try {
      BackupDescription file = SnapshotFetch.fetched(pod);
      return new RestoreCheck.Found(
          new Backup(file.file(), file.takenAt(), file.revision()),
          file.uid(),
          SnapshotFetch.replayed(pod));
    } catch (IOException e) {
      return new RestoreCheck.Failed("the pod does not say what it fetched: " + e.getMessage());
    }
  }

  /**
   * @param backups the cluster's record, which names the Secrets of former keys
   */
  public Outcome start(RestoreRequest request, Moment moment, BackupRecord backups) {
    return start(request, moment, backups, List.of());
  }

  /** The same for a cluster with these rebuilds on record. */
  public Outcome start(
      RestoreRequest request, Moment moment, BackupRecord backups, List<TimelineStart> starts) {
    StatefulSet members = new ClusterReader(api, cluster).statefulSet().orElse(null);
    if (members == null) {
      return Outcome.refused("StatefulSet %s does not exist".formatted(cluster));
    }
    TaskPod task = Task.RESTORE_CHECK.draft(members.getSpec().getTemplate().getSpec());
    PodSpec opening =
        task.spec()
            .withContainers(
                task.etcd("check", "etcdutl")
                    .withArgs("snapshot", "status", TaskPaths.SNAPSHOT)
                    .build())
            .withActiveDeadlineSeconds(LIMIT.toSeconds())
            .withAffinity(beside(members))
            .build();
    PodSpec spec =
        new MomentFetch(
                api,
                image,
                cluster,
                settings,
                backups,
                new KnownStarts(starts, settings.files().logged()))
            .of(moment, opening);
    return owned().create(Map.of(REQUEST, request.id()), spec, settings);
  }

  /** The restore needs a node that can mount both a member's claim and a claim with backups. */
  private @Nullable Affinity beside(StatefulSet members) {
    return settings.destination().volume == null
        ? null
        : new AffinityBuilder()
            .withNewPodAffinity()
            .addNewPreferredDuringSchedulingIgnoredDuringExecution()
            .withWeight(100)
            .withNewPodAffinityTerm()
            .withTopologyKey("kubernetes.io/hostname")
            .withLabelSelector(members.getSpec().getSelector())
            .endPodAffinityTerm()
            .endPreferredDuringSchedulingIgnoredDuringExecution()
            .endPodAffinity()
            .build();
  }

  public void discard(String uid) {
    owned().discard(uid);
  }

  private OwnedPod owned() {
    return new OwnedPod(api, cluster, Task.RESTORE_CHECK);
  }
}
