package dev.requorum.fabric8.internal;

import dev.requorum.fabric8.BackupSource;
import dev.requorum.fabric8.backup.SnapshotFetch;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Causes;
import dev.requorum.fabric8.objects.ClusterReader;
import dev.requorum.fabric8.objects.Pods;
import dev.requorum.fabric8.objects.VolumeReach;
import dev.requorum.fabric8.objects.Volumes;
import dev.requorum.fabric8.task.RestorePod;
import dev.requorum.fabric8.task.SessionEnd;
import dev.requorum.fabric8.task.TaskResult;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the pod of a restore, and finds the cause of its trouble. */
public record RestoreLook(ClusterReader objects, BackupSource backups, Pod pod) {

  private static final Pattern FULL =
      Pattern.compile("(?i)no space left on device|disk quota exceeded");

  /** What the scheduler adds about the remedies that it tried. */
  private static final Pattern REMEDIES =
      Pattern.compile("\\.? (no new claims to deallocate|preemption:).*");

  /** Above it, a signal ended the container, and its own words do not explain that. */
  private static final int LAST_EXIT_CODE = 127;

  private static final Set<String> WRITE_TO_VOLUME =
      Set.of(RestorePod.CONTAINER, TaskCommands.END_SESSIONS);

  private record Trouble(Cause cause, String detail) {}

  public RestoreView view() {
    TaskResult run = TaskResult.of(pod);
    Optional<Trouble> obstacle =
        run.state() == RestoreView.State.UNDER_WAY
            ? unscheduled().or(this::unstarted)
            : Optional.empty();
    Trouble trouble =
        switch (run.state()) {
          case UNDER_WAY -> obstacle.orElse(new Trouble(Cause.OTHER, run.detail()));
          case FAILED -> failed(run);
          case STALLED, SUCCEEDED -> new Trouble(Cause.OTHER, run.detail());
        };
    Instant made = Instant.parse(pod.getMetadata().getCreationTimestamp());
    return new RestoreView(
            pod.getMetadata().getName(),
            pod.getMetadata().getUid(),
            RestorePod.directory(pod),
            run.state(),
            Optional.ofNullable(pod.getSpec().getNodeName()).filter(node -> !node.isBlank()),
            pod.isMarkedForDeletion(),
            trouble.detail(),
            trouble.cause(),
            obstacle.filter(any -> TaskResult.started(pod).isEmpty()).map(any -> made),
            RestorePod.drains(pod),
            SessionEnd.count(pod),
            SnapshotFetch.replayed(pod).or(() -> SnapshotFetch.withoutLog(pod)),
            RestorePod.topsUp(pod))
        .withMade(Optional.of(made));
  }

  /** A pod is also Pending while it fetches a backup. Its Events are of no use then. */
  private Optional<Trouble> unstarted() {
    boolean waits = "Pending".equals(pod.getStatus().getPhase()) && !TaskResult.runs(pod);
    return waits
        ? objects.startTrouble(pod).map(said -> new Trouble(Cause.OTHER, said))
        : Optional.empty();
  }

  /** The containers that fetch a backup, or drain, do not write to the member's volume. */
  private Trouble failed(TaskResult run) {
    int exitCode = run.exitCode().orElse(0);
    String detail = exitCode > LAST_EXIT_CODE ? run.detail() : run.failure();
    var ended =
        Pods.containers(pod)
            .filter(one -> WRITE_TO_VOLUME.contains(one.getName()))
            .map(ContainerStatus::getState)
            .filter(Objects::nonNull)
            .map(ContainerState::getTerminated)
            .filter(Objects::nonNull)
            .toList();
    boolean full =
        ended.stream().anyMatch(end -> FULL.matcher(String.valueOf(end.getMessage())).find());
    if (full) {
      return new Trouble(Cause.VOLUME_FULL, detail);
    }
    if (exitCode <= LAST_EXIT_CODE && TaskResult.hasFailed(pod, TaskCommands.TOP_UP)) {
      return new Trouble(Cause.TOP_UP_FAILED, detail);
    }
    return new Trouble(
        RestorePod.drains(pod) ? causeInDrain(exitCode) : backups.causeOf(exitCode), detail);
  }

  /** A signal may have come from anybody, and the pod has a reason if its node has ended it. */
  private Cause causeInDrain(int exitCode) {
    boolean beforeRestore = !TaskResult.started(pod).contains(RestorePod.CONTAINER);
    boolean byItself = exitCode > 0 && exitCode <= LAST_EXIT_CODE;
    return exitCode == TaskCommands.NOT_DRAINED
            || (beforeRestore && byItself)
            || "DeadlineExceeded".equals(pod.getStatus().getReason())
        ? Cause.DRAIN_FAILED
        : Cause.OTHER;
  }

  private Optional<Trouble> unscheduled() {
    return Pods.whyUnschedulable(pod)
        .map(said -> Causes.quote(REMEDIES.matcher(said).replaceFirst("")))
        .map(
            said ->
                ApiServer.fact(this::misplaced)
                    .value()
                    .flatMap(found -> found)
                    .orElse(new Trouble(Cause.UNSCHEDULABLE, said)));
  }

  /** Finds out whether the pod could run if the member's volume were somewhere else. */
  private Optional<Trouble> misplaced() {
    List<String> names =
        pod.getSpec().getVolumes().stream()
            .map(Volume::getPersistentVolumeClaim)
            .filter(Objects::nonNull)
            .map(source -> source.getClaimName())
            .toList();
    List<String> others = names.stream().filter(name -> !isOfMember(name)).toList();
    Optional<PersistentVolumeClaim> own =
        names.stream().filter(this::isOfMember).findFirst().flatMap(objects::claim);
    List<Node> nodes =
        VolumeReach.whereMountable(
            others.stream()
                .flatMap(name -> objects.claim(name).stream())
                .flatMap(this::volume)
                .toList(),
            objects.api().nodes());
    if (own.isEmpty()
        || nodes.isEmpty()
        || !VolumeReach.whereMountable(volume(own.get()).toList(), nodes).isEmpty()) {
      return Optional.empty();
    }
    String detail =
        Stream.concat(Stream.of(own.get().getMetadata().getName()), others.stream())
            .map("claim "::concat)
            .collect(Collectors.joining(" and also ", "no schedulable node can mount ", ""));
    boolean empty = EmptyClaim.whyItMayHaveData(own.get()).isEmpty();
    return Optional.of(
        new Trouble(empty ? Cause.EMPTY_VOLUME_MISPLACED : Cause.UNSCHEDULABLE, detail));
  }

  private boolean isOfMember(String claim) {
    return Volumes.member(objects.cluster(), claim).isPresent();
  }

  private Stream<PersistentVolume> volume(PersistentVolumeClaim claim) {
    return Volumes.boundTo(claim).flatMap(objects::persistentVolume).stream();
  }
}
