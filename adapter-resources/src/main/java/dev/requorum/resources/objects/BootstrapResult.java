package dev.requorum.resources.objects;

import dev.requorum.fabric8.backup.SnapshotFetch;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.bootstrap.BootstrapView;
import dev.requorum.ports.bootstrap.BootstrapView.PodState;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.resources.api.BootstrapSpec;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Reads how far the pod with the name of the {@link BootstrapPod} is.
 *
 * @param claim the one that it restores on
 * @param counts whether the claim waits for what it restores, or has it
 */
record BootstrapResult(ClusterApi api, Pod pod, String claim, boolean counts, Instant now) {

  BootstrapView.Pod view() {
    EtcdCluster cluster = api.cluster();
    if (!Ownership.isOwned(cluster, pod)) {
      return view(PodState.FOREIGN, Ownership.nameTaken(pod));
    }
    if (cluster.getSpec().bootstrap == null
        || !counts
        || pod.isMarkedForDeletion()
        || BootstrapPod.isOutdated(pod, cluster.getSpec())) {
      return view(PodState.OUTDATED, "");
    }
    TaskResult run = TaskResult.of(pod);
    return switch (run.state()) {
      case UNDER_WAY -> view(PodState.UNDER_WAY, startTrouble().orElse(""));
      case SUCCEEDED -> view(PodState.SUCCEEDED, restored(cluster.getSpec().bootstrap));
      case STALLED, FAILED -> failed(run);
    };
  }

  private Optional<String> startTrouble() {
    return TaskResult.runs(pod)
        ? Optional.empty()
        : new ClusterReader(api.server(), api.cluster().ref()).startTrouble(pod);
  }

  private BootstrapView.Pod failed(TaskResult run) {
    // Before it writes to the claim, only scratch space can be full.
    if (hasWritten() && run.words().contains("no space left on device")) {
      return view(PodState.CLAIM_TOO_SMALL, "claim %s is full".formatted(claim));
    }
    PodState cause =
        switch (run.exitCode().orElse(0)) {
          case TaskCommands.NEVER_BACKED_UP -> PodState.NEVER_BACKED_UP;
          case TaskCommands.MISSING -> PodState.SNAPSHOT_MISSING;
          case TaskCommands.DAMAGED -> PodState.SNAPSHOT_UNUSABLE;
          case TaskCommands.TOO_LARGE -> PodState.CLAIM_TOO_SMALL;
          default -> PodState.FAILED;
        };
    return view(cause, run.failure());
  }

  private String restored(BootstrapSpec source) {
    if (source.volumes != null) {
      return "the copy on claim " + claim;
    }
    if (source.etcd != null) {
      return "a snapshot of " + source.etcd.endpoints.get(0).replaceFirst("//.*@", "//");
    }
    try {
      var backup =
          TaskJson.read(
              TaskResult.messageOf(pod, TaskCommands.FETCH_BACKUP), BackupDescription.class);
      return "the backup of %s/%s that was taken at %s, "
              .formatted(backup.namespace(), backup.cluster(), backup.takenAt())
          + SnapshotFetch.replayed(pod)
              .map(BootstrapResult::withLog)
              .orElse("up to revision " + backup.revision());
    } catch (IOException undescribed) {
      return source.snapshot != null
          ? "the snapshot in " + source.snapshot.file
          : "a backup of " + source.backup.cluster;
    }
  }

  private static String withLog(Replayed log) {
    return "and its log up to revision "
        + log.revision()
        + log.receivedAt().map(at -> " of " + at).orElse("")
        + log.stoppedBy().map(why -> ", where it stops because " + why).orElse("");
  }

  private boolean hasWritten() {
    return TaskResult.started(pod).contains(RestorePod.CONTAINER);
  }

  private BootstrapView.Pod view(PodState state, String words) {
    Duration age = Duration.between(Instant.parse(pod.getMetadata().getCreationTimestamp()), now);
    return new BootstrapView.Pod(pod.getMetadata().getName(), state, words, hasWritten(), age);
  }
}
