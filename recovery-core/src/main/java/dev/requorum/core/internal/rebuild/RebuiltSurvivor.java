package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.LossAccount;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Decisions;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;

/**
 * The survivor after its start in the new directory: a cluster of one, which has to be healthy
 * before members are added to it.
 */
final class RebuiltSurvivor {

  private final RebuildContext context;
  private final Survivor survivor;

  RebuiltSurvivor(RebuildContext context) {
    this.context = context;
    this.survivor = context.survivor();
  }

  /** Waits until it is healthy. */
  Optional<Decision> verify(Step step, Reason reason) {
    LastKnown known = said().map(this::known).orElse(context.record().lastKnown());
    return context
        .health()
        .complaint(
            context.seen(),
            QuorumAssessor.assess(context.seen(), known),
            said().map(this::expected).orElse(survivor))
        .flatMap(complaint -> waitFor(complaint, context.at(step), reason));
  }

  /** A pod that does not run may have been created before the template was corrected. */
  private Optional<Decision> waitFor(String complaint, RebuildContext verifying, Reason reason) {
    boolean corrected = context.pod().filter(pod -> pod.outdated() && !pod.running()).isPresent();
    return corrected && context.mustStartAgain().isEmpty()
        ? verifying.restart(reason, "with the corrected template")
        : verifying.holdBriefly(reason, "Waiting for %s: %s".formatted(survivor.name(), complaint));
  }

  private Optional<MemberStatus> said() {
    return context.seen().etcd().status(survivor.name());
  }

  /** Returns its status, once it is healthy. */
  MemberStatus status() {
    return said().orElseThrow();
  }

  boolean isStillOfTheFormerCluster() {
    return said()
        .map(MemberStatus::clusterId)
        .filter(now -> context.record().lastKnown().clusterId().equals(Optional.of(now)))
        .isPresent();
  }

  /** A restore gives it a new member id and a revision that no client has seen. */
  private Survivor expected(MemberStatus now) {
    return switch (context.plan().strategy()) {
      case FORCE_NEW_CLUSTER -> survivor;
      case RESTORE ->
          new Survivor(
              now.id(),
              survivor.name(),
              survivor.ordinal(),
              now.raftTerm(),
              now.raftIndex(),
              context.plan().revisionBump() + (survivor.revision() > 1 ? survivor.revision() : 0));
    };
  }

  /** Records the loss, if it is not yet recorded, and that the survivor is the only member. */
  Decision scaleOut() {
    RebuildContext scalingOut =
        context.noting(
            draft ->
                draft
                    .withDataLoss(LossAccount.of(context.seen(), context.record(), status()))
                    .entering(Phase.SCALING_OUT, context.seen().at())
                    .saying(Reason.RECOVERY_SCALING_OUT, Words.serves(survivor.name())));
    return context
        .decisions()
        .told(scalingOut.record().withLastKnown(known(status())), Decisions.AT_ONCE);
  }

  private LastKnown known(MemberStatus now) {
    KnownMember alone =
        new KnownMember(
            now.id(),
            survivor.name(),
            false,
            context.volume().map(VolumeView::uid),
            context.pod().flatMap(PodView::node),
            now.revision(),
            Optional.of(context.seen().at()));
    return new LastKnown(
        true, Optional.of(now.clusterId()), List.of(alone), context.newDirectory());
  }
}
