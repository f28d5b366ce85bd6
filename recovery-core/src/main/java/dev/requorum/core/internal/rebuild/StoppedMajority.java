package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.KnownMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The voters whose pods are gone. If those were deleted by force behind a cut, a majority may serve
 * or start again there, while its nodes seem to report.
 *
 * @param context at the step that makes the new directory, which began when the last pod was gone
 * @param restorePod has succeeded
 */
record StoppedMajority(RebuildContext context, RestoreView restorePod) {

  /** Kubernetes keeps whole seconds, and the clocks of nodes differ a little. */
  private static final Duration MARGIN = Duration.ofSeconds(1);

  /**
   * Waits until so many kubelets were heard from that the other voters are no majority, or until
   * Kubernetes would have noticed their silence.
   */
  Optional<Decision> mustHaveEnded() {
    List<KnownMember> voters = context.known.voters();
    List<String> unheard = voters.stream().filter(this::mayRun).map(KnownMember::name).toList();
    return unheard.size() < QuorumRule.majority(voters.size())
        ? Optional.empty()
        : context.holdBriefly(
            Reason.RESTORING,
            "Waiting up to %d s for a heartbeat from the nodes of %s, since a member runs on if its pod was deleted by force"
                .formatted(toNotice().toSeconds(), Messages.names(unheard)));
  }

  private boolean mayRun(KnownMember voter) {
    return voter.volumeUid().filter(context.plan.unusableVolumes()::contains).isEmpty()
        && voter
            .node()
            .filter(this::isInService)
            .flatMap(node -> podGoneBy(voter).filter(time -> !hasHeard(node, time)))
            .isPresent();
  }

  /** Empty if it has another claim, of an age that the adapter does not tell. */
  private Optional<Instant> podGoneBy(KnownMember voter) {
    Instant fenced = context.incident.progress().since();
    return MemberVolume.newClaim(voter, context.workload)
        .map(claim -> claim.made().map(made -> made.isBefore(fenced) ? made : fenced))
        .orElse(Optional.of(fenced));
  }

  private boolean isInService(String node) {
    return context.workload.node(node).filter(found -> !found.outOfService()).isPresent();
  }

  /** Whether its kubelet was in touch after this time. The fence has shown that it reports. */
  private boolean hasHeard(String node, Instant after) {
    return restorePod.node().equals(Optional.of(node))
        || context.workload.heartbeat(node).filter(after.plus(MARGIN)::isBefore).isPresent()
        || Duration.between(after, context.now.seen().at()).abs().compareTo(toNotice()) >= 0;
  }

  private Duration toNotice() {
    return context.now.policy().silentNodeDelay();
  }
}
