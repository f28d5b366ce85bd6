package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.account.LossAccount;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;

/**
 * The survivor after its start in the new directory: a cluster of one, which has to be healthy
 * before members are added to it.
 */
record RebuiltSurvivor(RebuildContext context) {

  /** Waits until it is healthy. */
  Optional<Decision> verify(Step step, Reason reason) {
    Observation seen = context.now.seen();
    LastKnown known = context.status().map(this::known).orElse(context.known);
    Survivor expected = context.status().map(this::expected).orElse(context.plan.survivor());
    return context
        .health
        .complaint(seen, QuorumAssessor.assess(seen, known), expected)
        .flatMap(complaint -> waitFor(complaint, context.at(step), reason));
  }

  /** A pod that does not run may have been created before the template was corrected. */
  private Optional<Decision> waitFor(String complaint, RebuildContext verifying, Reason reason) {
    boolean corrected = context.pod().filter(pod -> pod.outdated() && !pod.running()).isPresent();
    String waiting = "Waiting for %s: %s".formatted(context.survivor.name(), complaint);
    if (corrected && context.mustStartAgain().isEmpty()) {
      return verifying.restart(reason, "with the corrected template");
    }
    return context.pod().flatMap(PodView::ip).isEmpty()
        ? verifying.awaitPod(reason, waiting)
        : verifying.holdBriefly(reason, waiting);
  }

  /**
   * A restore gives it a new member id and a revision that no client has seen. A log may have given
   * more or less than was planned.
   */
  private Survivor expected(MemberStatus now) {
    Recipient was = context.survivor;
    long restored =
        context
            .incident
            .restore()
            .flatMap(RestoreTry::replayed)
            .map(Replayed::revision)
            .orElse(context.data.revision());
    long bumped = Revisions.raised(restored, context.plan);
    return switch (context.plan.strategy()) {
      case FORCE_NEW_CLUSTER -> context.data.survivor().orElseThrow();
      case RESTORE ->
          new Survivor(
              now.id(), was.name(), was.ordinal(), now.raftTerm(), now.raftIndex(), bumped);
    };
  }

  /** Records the data loss of a healthy survivor, unless it is recorded already. */
  RebuildContext withDataLoss() {
    MemberStatus status = context.status().orElseThrow();
    DataLoss loss = LossAccount.of(context.now.seen(), context.now.record(), status);
    return context.noting(draft -> draft.withDataLoss(loss));
  }

  /** Records the data loss, and that the survivor is the only member. */
  Decision scaleOut() {
    Situation alone = withDataLoss().now.rebuiltTo(known(context.status().orElseThrow()));
    String message = Words.serves(context.survivor.name());
    return alone.enter(Phase.SCALING_OUT, Reason.RECOVERY_SCALING_OUT, message);
  }

  private LastKnown known(MemberStatus now) {
    KnownMember alone =
        new KnownMember(
            now.id(),
            context.survivor.name(),
            false,
            context.volume().map(MemberVolume::claimToRecord),
            context.pod().flatMap(PodView::node),
            now.revision(),
            Optional.of(context.now.seen().at()));
    return new LastKnown(
        true, Optional.of(now.clusterId()), List.of(alone), context.newDirectory());
  }
}
