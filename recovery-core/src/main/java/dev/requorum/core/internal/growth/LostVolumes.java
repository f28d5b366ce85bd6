package dev.requorum.core.internal.growth;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.quorum.MemberVolume;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.KnownMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Replaces members that lost their volumes while the cluster has a quorum. What is left of such a
 * volume is replaced, and the member is removed, to be added again. A volume is lost if
 *
 * <ul>
 *   <li>its claim was deleted, and perhaps recreated ({@link MemberVolume}); or
 *   <li>no node can mount it. It is kept, and a voter first gets time for a suitable node to
 *       appear; or
 *   <li>the cluster was recreated over the volumes of a former one, and this voter's was not among
 *       them.
 * </ul>
 *
 * @param downGracePeriod how long to wait for a voter whose volume no node can mount
 */
record LostVolumes(GrowthContext context, Duration downGracePeriod) {

  /**
   * Replaces a voter that lost its volume. Preconditions for the removal:
   *
   * <ul>
   *   <li>a quorum confirmed the member list, no learner is being added, and the membership is
   *       sealed ({@link Growth});
   *   <li>all members were healthy once, or the cluster was recreated over former volumes;
   *   <li>it does not answer, and its volume is lost. If no node can mount it, that has been so for
   *       {@code downGracePeriod};
   *   <li>what is left of its volume was replaced, by the same action.
   * </ul>
   */
  Optional<NextStep> replaceVoter() {
    if (!context.known.bootstrapped() && !context.beganSealed()) {
      return Optional.empty();
    }
    return context
        .ours()
        .filter(member -> !member.learner() && !context.isUp(member))
        .filter(member -> awaitedUntil(member).isEmpty())
        .flatMap(member -> replace(member).stream())
        .findFirst();
  }

  /** Replaces this member if it lost its volume. */
  Optional<NextStep> replace(Member member) {
    String pod = member.podName();
    Optional<VolumeView> stranded = stranded(pod);
    boolean lost =
        stranded.isPresent()
            || MemberVolume.isLost(pod, context.known.member(member.id()), context.workload)
            || (!member.learner() && neverHadData(member));
    if (!lost) {
      return Optional.empty();
    }
    Optional<Action.ReplaceVolume> left =
        context
            .known
            .member(member.id())
            .flatMap(KnownMember::volumeUid)
            .or(() -> stranded.map(VolumeView::uid))
            .map(uid -> new Action.ReplaceVolume(pod, uid));
    String why = stranded.map(LostVolumes::why).orElse("its volume is lost");
    return Optional.of(GrowthContext.replace(new Action.Remove(member.id(), left), pod, why));
  }

  /**
   * Returns until when to wait for a node that can mount this voter's stranded volume. Empty if
   * that time has passed, or the volume is lost in another way.
   */
  Optional<Instant> awaitedUntil(Member voter) {
    Optional<KnownMember> last = context.known.member(voter.id());
    if (stranded(voter.podName()).isEmpty()
        || MemberVolume.claimIsGone(voter.podName(), last, context.workload)) {
      return Optional.empty();
    }
    Instant since = last.flatMap(KnownMember::strandedSince).orElse(context.seen.at());
    return Optional.of(since.plus(downGracePeriod))
        .filter(until -> until.isAfter(context.seen.at()));
  }

  /** Replaces a claim that no member was started on. A former member's data on it is kept. */
  Optional<NextStep> replaceClaim(String pod) {
    return stranded(pod)
        .map(
            volume ->
                NextStep.act(
                    new Action.ReplaceVolume(pod, volume.uid()),
                    Reason.REPLACING_VOLUME,
                    "Replacing claim %s: %s".formatted(volume.claim(), why(volume))));
  }

  /** The claim of this pod if no node can mount its volume. */
  private Optional<VolumeView> stranded(String pod) {
    return context.workload.volume(pod).filter(VolumeView::isStranded);
  }

  private static String why(VolumeView stranded) {
    PersistentVolumeView volume = stranded.persistentVolume().orElseThrow();
    return volume.deleted()
        ? Words.volumeDeleted(volume.name())
        : "no node can mount its volume %s, which is kept".formatted(volume.name());
  }

  /**
   * In a cluster that was recreated over former volumes, no member may start on an empty one. So a
   * volume that is newer than the StatefulSet never had data. In a cluster that was taken over, all
   * volumes are newer, and all have data.
   */
  private boolean neverHadData(Member voter) {
    boolean overFormerVolumes =
        context.workload.volumes().value().stream()
            .flatMap(List::stream)
            .anyMatch(volume -> !volume.youngerThanSet());
    return context.beganSealed()
        && overFormerVolumes
        && context.known.member(voter.id()).flatMap(KnownMember::seenAt).isEmpty()
        && context.workload.volume(voter.podName()).filter(VolumeView::youngerThanSet).isPresent();
  }
}
