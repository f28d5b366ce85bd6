package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.util.Optional;

/**
 * What follows if no node can run the pod of a try.
 *
 * <p>The StatefulSet gives a member that lost its volume a new one wherever it finds room, which
 * may be in another zone than the volume with the backups. That claim is deleted if no member has
 * used it. The next try creates it again, and the scheduler then places it for the restore.
 */
record UnscheduledRestore(RebuildContext context, RestoreView pod, RestoreTry tried) {

  /** The scheduler also reports a pod whose claim is about to be bound. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Only for a source that needs no data on the claim. */
  Optional<Decision> next() {
    boolean anotherClaimHelps =
        pod.cause() == Cause.EMPTY_VOLUME_MISPLACED && tried.number() < NewDirectory.TRIES;

    return context
        .volume()
        .filter(claim -> anotherClaimHelps && isUnused(claim))
        .flatMap(this::discard)
        .or(this::report);
  }

  /**
   * The claim took the place of the one that the voter was last seen with, so the seal kept etcd
   * from starting on it. No rebuild has used it, because each marks the claim first.
   */
  private boolean isUnused(VolumeView claim) {
    Optional<String> own =
        context.known.member(context.survivor.id()).flatMap(KnownMember::volumeUid);
    return own.filter(uid -> !claim.isOf(uid)).isPresent()
        && claim.marks().equals(VolumeMarks.none())
        && !context.now.record().volumesToKeep().contains(claim.uid())
        && context.workload.told().filter(InitialCluster::isSealed).isPresent();
  }

  private Optional<Decision> discard(VolumeView claim) {
    return context.act(
        new Action.DiscardEmptyVolume(context.statefulSet, claim.member(), claim.uid()),
        Reason.RESTORING,
        "Deleting claim %s, which no member has used: pod %s cannot run where its volume is"
            .formatted(claim.claim(), pod.pod()));
  }

  Optional<Decision> report() {
    String message =
        Words.around("No node can run pod %s: ".formatted(pod.pod()), pod.detail(), "");
    boolean lasts =
        context.incident.progress().since().plus(PATIENCE).isBefore(context.now.seen().at());
    return lasts
        ? context.block(Reason.RESTORE_UNSCHEDULABLE, message)
        : context.holdBriefly(Reason.RESTORE_UNSCHEDULABLE, message);
  }
}
