package dev.requorum.fabric8.objects;

import dev.requorum.ports.kubernetes.PodView;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes pods in the terms of the ports. */
public final class Pods {

  /** The phases that a pod never leaves. */
  private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

  private Pods() {}

  /** The pod is outdated if there are good revisions, and it has none of them. */
  public static PodView view(Pod pod, Set<String> goodRevisions) {
    String revision = pod.getMetadata().getLabels().getOrDefault("controller-revision-hash", "");
    return new PodView(
        pod.getMetadata().getName(),
        pod.getMetadata().getUid(),
        text(pod.getMetadata().getCreationTimestamp()).map(Instant::parse),
        text(status(pod).getPodIP()),
        text(pod.getSpec().getNodeName()),
        condition(pod, "Ready", "True").isPresent(),
        runs(pod),
        pod.isMarkedForDeletion(),
        EtcdContainer.of(pod).isForced(),
        EtcdContainer.of(pod).serving(),
        !goodRevisions.isEmpty() && !goodRevisions.contains(revision),
        etcd(pod).map(ContainerStatus::getRestartCount).orElse(0),
        runs(pod) ? "" : detail(pod));
  }

  /** Whether its etcd container runs, by what its node last said. */
  public static boolean runs(Pod pod) {
    return etcd(pod).map(ContainerStatus::getState).map(ContainerState::getRunning).isPresent();
  }

  /** How its etcd last ended; empty if that is not known. */
  static Optional<ContainerStateTerminated> lastExit(Pod pod) {
    return etcd(pod).stream().flatMap(Pods::exits).findFirst();
  }

  /** Whether its node has yet to make its etcd container, for which it needs the volumes. */
  static boolean isBeingCreated(Pod pod) {
    var waiting = etcd(pod).map(ContainerStatus::getState).map(ContainerState::getWaiting);
    return waiting.isPresent() && "ContainerCreating".equals(waiting.get().getReason());
  }

  /**
   * Whether it is being deleted, and its node says that all its containers have ended. No container
   * of such a pod is started again. Its deletion takes about a second more.
   */
  static boolean hasEnded(Pod pod) {
    return pod.isMarkedForDeletion()
        && ENDED.contains(String.valueOf(status(pod).getPhase()))
        && !status(pod).getContainerStatuses().isEmpty()
        && containers(pod)
            .allMatch(one -> one.getState() != null && one.getState().getTerminated() != null);
  }

  /** The scheduler's words if it has found no node for the pod. */
  public static Optional<String> whyUnschedulable(Pod pod) {
    return condition(pod, "PodScheduled", "False")
        .filter(found -> "Unschedulable".equals(found.getReason()))
        .map(found -> text(found.getMessage()).orElse(found.getReason()));
  }

  /** Why it does not run, in Kubernetes' words; or empty. */
  public static String detail(Pod pod) {
    List<String> details = new ArrayList<>();
    text(status(pod).getReason())
        .ifPresent(reason -> details.add(sentence(reason, status(pod).getMessage())));
    condition(pod, "PodScheduled", "False")
        .ifPresent(found -> details.add(sentence(found.getReason(), found.getMessage())));
    containers(pod).forEach(container -> addStates(container, details));
    return details.stream().distinct().collect(Collectors.joining("; "));
  }

  private static void addStates(ContainerStatus container, List<String> details) {
    var waiting = container.getState() == null ? null : container.getState().getWaiting();
    if (waiting != null && !"PodInitializing".equals(waiting.getReason())) {
      // The message of a back-off only says how long the node waits.
      boolean crashed = "CrashLoopBackOff".equals(waiting.getReason());
      details.add(sentence(waiting.getReason(), crashed ? "" : waiting.getMessage()));
    }
    for (ContainerStateTerminated exit : exits(container).toList()) {
      if (!Integer.valueOf(0).equals(exit.getExitCode())) {
        String reason = text(exit.getReason()).orElse("no reason");
        details.add(
            "container %s ended with exit code %s (%s)"
                .formatted(container.getName(), exit.getExitCode(), reason));
      }
    }
  }

  /** How the container ended, the latest end first. */
  private static Stream<ContainerStateTerminated> exits(ContainerStatus container) {
    return Stream.of(container.getState(), container.getLastState())
        .filter(state -> state != null && state.getTerminated() != null)
        .map(ContainerState::getTerminated);
  }

  public static PodStatus status(Pod pod) {
    return pod.getStatus() == null ? new PodStatus() : pod.getStatus();
  }

  /** The statuses of all containers, init containers first. */
  public static Stream<ContainerStatus> containers(Pod pod) {
    return Stream.of(status(pod).getInitContainerStatuses(), status(pod).getContainerStatuses())
        .flatMap(List::stream);
  }

  private static Optional<ContainerStatus> etcd(Pod pod) {
    String name = EtcdContainer.of(pod).container().getName();
    return containers(pod).filter(container -> container.getName().equals(name)).findFirst();
  }

  private static Optional<PodCondition> condition(Pod pod, String type, String status) {
    return status(pod).getConditions().stream()
        .filter(one -> type.equals(one.getType()) && status.equals(one.getStatus()))
        .findFirst();
  }

  private static String sentence(String reason, String message) {
    return text(reason).orElse("no reason given") + text(message).map(": "::concat).orElse("");
  }

  private static Optional<String> text(@Nullable String value) {
    return Optional.ofNullable(value).filter(text -> !text.isBlank());
  }
}
