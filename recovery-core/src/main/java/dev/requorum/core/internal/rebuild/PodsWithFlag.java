package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.fence.FenceRule;
import dev.requorum.core.internal.fence.Role;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.PodView;
import java.util.Optional;

/**
 * A pod keeps {@code --force-new-cluster} when the template loses it, and would force whatever data
 * it finds. Not only the survivor's pod can have it: somebody may have scaled the StatefulSet.
 */
record PodsWithFlag(RebuildContext context) {

  /** Deletes the next one; empty if none is left. */
  Optional<Decision> mustBeGone() {
    return context.now.processes().holdingUp(FenceRule.FORMER_DATA).stream()
        .filter(one -> one.is(Role.FLAGGED_POD))
        .findFirst()
        .flatMap(one -> context.workload.pod(one.process().name()))
        .flatMap(pod -> mustKeepItsData(pod).or(() -> delete(pod)));
  }

  private Optional<Decision> mustKeepItsData(PodView pod) {
    boolean hasData =
        new AbandonedSurvivor(context).votersWithVolume().anyMatch(pod.name()::equals);
    return context
        .mustBeKnown("The volumes", context.workload.volumes())
        .or(
            () ->
                context
                    .workload
                    .doomedClaim(pod.name())
                    .filter(claim -> hasData)
                    .flatMap(claim -> askToKeep(claim, pod)));
  }

  private Optional<Decision> askToKeep(String claim, PodView pod) {
    return context.block(
        Reason.SURVIVOR_VOLUME_DOOMED,
        "Pod %s has --force-new-cluster, and its claim %s is marked for deletion. Set the reclaim policy of its volume to Retain, and delete the pod"
            .formatted(pod.name(), claim));
  }

  private Optional<Decision> delete(PodView pod) {
    return context.restart(pod, Reason.DISARMING, "without --force-new-cluster");
  }
}
