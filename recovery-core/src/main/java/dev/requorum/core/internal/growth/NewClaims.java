package dev.requorum.core.internal.growth;

import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeView;
import java.util.List;
import java.util.Optional;

/**
 * Moves the voters whose claims somebody has deleted to new claims, one at a time. A voter is
 * removed while it still runs, so the quorum never depends on a member without a disk. {@link
 * Learners} then ends its pod, and adds it again. Preconditions for the removal:
 *
 * <ul>
 *   <li>there is another voter. {@link GrowthContext#size} gives a cluster of one a second member;
 *   <li>all voters are ready and in sync, and this one does not lead ({@link Rollout});
 *   <li>its volume is kept, or two other voters have all that is on it.
 * </ul>
 */
public record NewClaims(Observation seen, Assessment assessment) {

  /**
   * The next step; empty if no voter's claim is deleted.
   *
   * @param seen a look at which {@link Growth} left nothing to be done
   */
  public static Optional<NextStep> next(Observation seen, Assessment assessment) {
    return new NewClaims(seen, assessment).next();
  }

  private Optional<NextStep> next() {
    List<PodView> pods =
        assessment.voters().stream()
            .flatMap(voter -> seen.workload().pod(voter.name()).stream())
            .filter(
                pod -> !pod.terminating() && seen.workload().doomedClaim(pod.name()).isPresent())
            .toList();
    Rollout rollout = new Rollout(seen, assessment);
    return rollout
        .first(pods.stream().filter(pod -> whyNot(claim(pod)).isEmpty()))
        .map(pod -> moveIfSafe(pod, rollout))
        .or(() -> pods.stream().findFirst().map(this::stay));
  }

  private NextStep moveIfSafe(PodView pod, Rollout rollout) {
    return Rollout.obstacle(seen, assessment)
        .map(
            what ->
                hold(
                    Reason.CLAIM_DELETED,
                    "Waiting to move the next member to a new claim: " + what))
        .or(() -> rollout.handOver(pod, Reason.CLAIM_DELETED, "it gets a new claim"))
        .orElseGet(() -> remove(pod));
  }

  private NextStep remove(PodView pod) {
    Voter voter =
        assessment.voters().stream()
            .filter(one -> one.name().equals(pod.name()))
            .findFirst()
            .orElseThrow();
    String why = "claim %s is deleted".formatted(claim(pod).claim());
    return GrowthContext.replace(new Action.Remove(voter.id()), pod.name(), why);
  }

  private NextStep stay(PodView pod) {
    VolumeView claim = claim(pod);
    return hold(
        Reason.CLAIM_DELETED,
        "%s stays on its deleted claim %s: %s"
            .formatted(pod.name(), claim.claim(), whyNot(claim).orElseThrow()));
  }

  private Optional<String> whyNot(VolumeView claim) {
    if (!seen.workload().storage().equals(Optional.of(Storage.CLAIM_PER_MEMBER))) {
      return Optional.of("the members do not have a claim each");
    }
    if (assessment.voters().size() == 1) {
      return Optional.of("it is the only voter");
    }
    return seen.keptVolumes().contains(claim.uid())
            || new Rollout(seen, assessment).canDoWithout(claim)
        ? Optional.empty()
        : Optional.of("its volume could not be kept");
  }

  private VolumeView claim(PodView pod) {
    return seen.workload().volume(pod.name()).orElseThrow();
  }
}
