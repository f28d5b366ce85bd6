package dev.requorum.core.internal.growth;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.record.LastKnown;
import java.util.List;
import java.util.Optional;

/**
 * Deletes a pod that can never start, so that the StatefulSet recreates it. There are two cases:
 *
 * <ul>
 *   <li>Its node was deleted or is out of service. Kubernetes deletes such a pod only after a
 *       minute, and until then no other node can run the member.
 *   <li>Its template is outdated. A StatefulSet leaves such a pod alone, so a corrected template
 *       would never reach it.
 * </ul>
 *
 * <p>Needs no quorum, since nothing that runs is touched. A pod that only crashed is left alone: it
 * restarts by itself, and the current template may have its own mistake. A pod is also left alone
 * if deleting it would lose data, if it answers, or if it may run on a silent node.
 */
public final class UnstartedPod {

  private UnstartedPod() {}

  public static Optional<NextStep> makeAnew(Observation seen, LastKnown known) {
    return seen.workload().pods().value().orElse(List.of()).stream()
        .filter(pod -> seen.workload().doomedClaim(pod.name()).isEmpty() && !hasData(pod, known))
        .flatMap(pod -> why(pod, seen).map(why -> makeAnew(pod, why)).stream())
        .findFirst();
  }

  private static NextStep makeAnew(PodView pod, String why) {
    String message = "Creating pod %s again, since %s".formatted(pod.name(), why);
    return NextStep.act(new Action.RestartPod(pod.name(), pod.uid()), Reason.ROLLING_OUT, message);
  }

  private static Optional<String> why(PodView pod, Observation seen) {
    if (seen.workload().isOrphaned(pod)) {
      return answers(pod, seen)
          ? Optional.empty()
          : Optional.of("its node %s is gone".formatted(pod.node().orElseThrow()));
    }
    boolean outdated = pod.outdated() && pod.lastingTrouble().isPresent();
    return outdated && seen.workload().nodeReports(pod)
        ? Optional.of("it does not start, and the template has changed")
        : Optional.empty();
  }

  private static boolean answers(PodView pod, Observation seen) {
    return seen.etcd().status(pod.name()).isPresent()
        || seen.etcd().peersOnly(pod.name()).isPresent();
  }

  /** True if a member's data was last seen in the pod itself, and on no claim. */
  private static boolean hasData(PodView pod, LastKnown known) {
    return known.members().stream()
        .anyMatch(member -> member.volumeUid().equals(Optional.of(pod.uid())));
  }
}
