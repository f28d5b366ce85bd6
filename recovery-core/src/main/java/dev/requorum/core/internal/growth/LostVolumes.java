package dev.requorum.core.internal.growth;

import dev.requorum.core.Action;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PodView;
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
    return context.ours.stream()
        .filter(member -> context.assessment.voter(member.id()).filter(v -> !v.isUp()).isPresent())
        .filter(voter -> awaitedUntil(voter.id(), voter.podName()).isEmpty())
        .flatMap(voter -> replace(voter).stream())
        .findFirst();
  }

  /** Replaces this member if it lost its volume. */
  Optional<NextStep> replace(Member member) {
    String pod = member.podName();
    Optional<KnownMember> last = context.known.member(member.id());
    Optional<VolumeView> stranded = stranded(pod);
    boolean lost =
        stranded.isPresent()
            || MemberVolume.isLost(pod, last, context.workload)
            || (!member.learner() && neverHadData(member));
    if (!lost) {
      return Optional.empty();
    }
    Optional<Action.ReplaceVolume> left =
        last.flatMap(KnownMember::volumeUid)
            .map(uid -> stranded.filter(one -> one.isOf(uid)).map(VolumeView::uid).orElse(uid))
            .or(() -> stranded.map(VolumeView::uid))
            .map(uid -> new Action.ReplaceVolume(pod, uid));
    String why = stranded.map(LostVolumes::why).orElse("its volume is lost");
    return Optional.of(GrowthContext.replace(new Action.Remove(member.id(), left), pod, why));
  }

  /**
   * Returns until when to wait for a node that can mount this voter's stranded volume. Empty if
   * that time has passed, or the volume is lost in another way.
   */
  Optional<Instant> awaitedUntil(MemberId voter, String pod) {
    Optional<KnownMember> last = context.known.member(voter);
    if (stranded(pod).isEmpty() || MemberVolume.claimIsGone(pod, last, context.workload)) {
      return Optional.empty();
    }
    Instant since = last.flatMap(KnownMember::strandedSince).orElse(context.seen.at());
    return Optional.of(since.plus(downGracePeriod)).filter(context.seen.at()::isBefore);
  }

  /** Replaces a claim that no member was started on. A former member's data on it is kept. */
  Optional<NextStep> replaceClaim(String pod) {
    return stranded(pod).map(LostVolumes::replaceClaim);
  }

  private static NextStep replaceClaim(VolumeView volume) {
    Action replace = new Action.ReplaceVolume(volume.member(), volume.uid());
    String message = "Replacing claim %s: %s".formatted(volume.claim(), why(volume));
    return NextStep.act(replace, Reason.REPLACING_VOLUME, message);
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
   * volume that is newer than the StatefulSet never had data, unless the member has joined on it as
   * a learner. Its etcd confirms that by not starting. In a cluster that was taken over, all
   * volumes are newer, and all have data.
   */
  private boolean neverHadData(Member voter) {
    List<VolumeView> volumes = context.workload.volumes().value().orElse(List.of());
    return context.beganSealed()
        && volumes.stream().anyMatch(volume -> !volume.youngerThanSet())
        && !context.mayHaveStarted(voter.id())
        && context.workload.pod(voter.podName()).filter(PodView::hasCrashed).isPresent()
        && context.workload.volume(voter.podName()).filter(VolumeView::youngerThanSet).isPresent();
  }
}
