package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.internal.Heartbeats;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.KnownMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The members whose pods are gone. If those were deleted by force behind a cut, a majority may
 * serve or start again there, while its nodes seem to report. The operator's clock may jump, so it
 * is used only if the adapter gives no times.
 *
 * @param context at the step that makes the new directory, which began when the last pod was gone
 * @param restorePod has succeeded
 */
record UnheardMembers(RebuildContext context, RestoreView restorePod) {

  /**
   * Waits even for one learner: since the last look, it may have been promoted, and the others
   * removed.
   */
  Optional<Decision> mustHaveEnded() {
    List<String> unheard =
        context.known.members().stream()
            .filter(member -> mayRun(member) && !isHarmlessSurvivor(member))
            .map(KnownMember::name)
            .toList();
    return unheard.isEmpty()
        ? Optional.empty()
        : context.holdBriefly(
            Reason.RESTORING,
            "Waiting for a heartbeat from the nodes of %s, since a member runs on if its pod was deleted by force"
                .formatted(Messages.names(unheard)));
  }

  /**
   * The survivor has normally ended, since the restore pod has its volume. But some volumes can be
   * mounted twice, so this only counts if the survivor cannot be a majority alone.
   */
  private boolean isHarmlessSurvivor(KnownMember member) {
    return member.id().equals(context.survivor.id())
        && MemberVolume.isThere(member.name(), Optional.of(member), context.workload)
        && !QuorumRule.mayBeMajority(1, context.known.voters().size());
  }

  private boolean mayRun(KnownMember member) {
    Optional<VolumeView> newClaim = MemberVolume.newClaim(member, context.workload);
    Instant podGoneBy =
        newClaim.flatMap(VolumeView::made).filter(fenced()::isAfter).orElse(fenced());
    return member.volumeUid().filter(context.plan.unusableVolumes()::contains).isEmpty()
        && newClaim.filter(this::isOld).isEmpty()
        && member
            .node()
            .filter(node -> isInService(node) && !wasHeard(node, podGoneBy))
            .isPresent();
  }

  /** The restore pod is ordered only when all other pods are gone. */
  private Instant fenced() {
    return restorePod.made().orElse(context.incident.progress().since());
  }

  /** Kubernetes would have noticed a silent node since. */
  private boolean isOld(VolumeView claim) {
    return claim.made().filter(made -> !made.plus(toNotice()).isAfter(fenced())).isPresent();
  }

  private boolean isInService(String node) {
    return context.workload.node(node).filter(found -> !found.outOfService()).isPresent();
  }

  /** A known heartbeat needs no time limit: it is renewed, or its node becomes silent. */
  private boolean wasHeard(String node, Instant after) {
    boolean waited =
        Elapsed.atLeast(toNotice(), context.incident.progress().since(), context.now.seen().at());
    return restorePod.node().equals(Optional.of(node))
        || new Heartbeats(context.workload).heardAfter(node, after).orElse(waited);
  }

  private Duration toNotice() {
    return context.now.policy().silentNodeDelay();
  }
}
