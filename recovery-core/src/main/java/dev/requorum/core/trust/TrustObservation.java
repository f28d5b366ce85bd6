package dev.requorum.core.trust;

import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What is seen of the members while their CA is replaced. A member without a pod gets today's files
 * when it starts.
 *
 * @param workload empty if the members were not looked at
 * @param templateTrusts whether the StatefulSet names the CAs that are trusted now. It then also
 *     lists the pods that started before
 * @param presentingNewest the members that present a certificate of the newest CAs, at all their
 *     ports
 */
public record TrustObservation(
    Instant at,
    Optional<WorkloadView> workload,
    boolean templateTrusts,
    Set<String> presentingNewest) {

  public TrustObservation {
    presentingNewest = Set.copyOf(presentingNewest);
  }

  /** Whether all members have started with the CAs that are in {@code ca.crt} now. */
  boolean allTrustTheFile() {
    return templateTrusts && workload.filter(TrustObservation::haveRestarted).isPresent();
  }

  /** Whether there are pods, and it is known that none of them has yet to restart. */
  public static boolean haveRestarted(WorkloadView seen) {
    List<PodView> pods = seen.pods().value().orElse(List.of());
    return seen.statefulSet().isKnown()
        && !pods.isEmpty()
        && pods.stream().noneMatch(seen::isToRestart);
  }

  boolean allPresentNewest() {
    return allPods(pod -> presentingNewest.contains(pod.name()));
  }

  /** False unless pods are known to exist. */
  private boolean allPods(Predicate<PodView> rule) {
    List<PodView> pods = workload.flatMap(seen -> seen.pods().value()).orElse(List.of());
    return !pods.isEmpty() && pods.stream().allMatch(rule);
  }
}
