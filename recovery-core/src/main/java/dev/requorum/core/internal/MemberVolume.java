package dev.requorum.core.internal;

import dev.requorum.core.Observation;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import java.util.Optional;
import java.util.OptionalInt;

/** Whether a member still has the volume that it was last seen with. */
public final class MemberVolume {

  private MemberVolume() {}

  /**
   * Whether the member's last known volume is proven to be gone. False if a future node could still
   * mount it, or if volumes cannot be read.
   */
  public static boolean isLost(String podName, Optional<KnownMember> known, WorkloadView workload) {
    return claimIsGone(podName, known, workload)
        || workload.volume(podName).filter(v -> v.is(Reach.GONE)).isPresent();
  }

  /** True if its claim was deleted, and perhaps recreated, empty. */
  public static boolean claimIsGone(
      String podName, Optional<KnownMember> known, WorkloadView workload) {
    if (!workload.volumes().isKnown()) {
      return false;
    }
    Optional<VolumeView> now = workload.volume(podName);
    Optional<String> then = known.flatMap(KnownMember::volumeUid);
    return now.isEmpty() || then.filter(uid -> !now.get().isOf(uid)).isPresent();
  }

  /**
   * The claim that has replaced the member's own. A claim stays while a pod uses it, so the
   * member's pod was deleted before this one was made.
   */
  public static Optional<VolumeView> newClaim(KnownMember member, WorkloadView workload) {
    return workload
        .volume(member.name())
        .filter(any -> claimIsGone(member.name(), Optional.of(member), workload));
  }

  /** Whether the member is known to have its last known volume. False if volumes cannot be read. */
  public static boolean isThere(
      String podName, Optional<KnownMember> known, WorkloadView workload) {
    Optional<VolumeView> now = workload.volume(podName);
    return now.isPresent()
        && known.flatMap(KnownMember::volumeUid).filter(now.get()::isOf).isPresent();
  }

  /**
   * The claim to record for a member on this volume. A volume that was bound again is known by its
   * first claim, because only that one shows in its name.
   */
  public static String claimToRecord(VolumeView volume) {
    return volume
        .persistentVolume()
        .flatMap(found -> PersistentVolumeView.firstClaim(found.name()))
        .orElse(volume.uid());
  }

  /** Whether the name of the claim's volume shows that it was provisioned for another one. */
  public static boolean wasMadeForAnotherClaim(VolumeView claim) {
    return claim
        .persistentVolume()
        .filter(volume -> wasMadeForAnotherClaim(volume.name(), claim.uid()))
        .isPresent();
  }

  public static boolean wasMadeForAnotherClaim(String volumeName, String claimUid) {
    return !PersistentVolumeView.firstClaim(volumeName).orElse(claimUid).equals(claimUid);
  }

  /** Whether the claim has a volume that is not known to be provisioned for it. */
  public static boolean mayBeOfAnotherClaim(VolumeView claim) {
    return claim
        .persistentVolume()
        .filter(
            volume ->
                !PersistentVolumeView.firstClaim(volume.name()).equals(Optional.of(claim.uid())))
        .isPresent();
  }

  /** The PersistentVolume of the pod's claim; empty if there is none, or it is unknown. */
  public static Optional<PersistentVolumeView> persistent(String podName, WorkloadView workload) {
    return workload.volume(podName).flatMap(VolumeView::persistentVolume);
  }

  /** The node to which the pod's volume is attached; empty if there is none, or it is unknown. */
  public static Optional<String> attachedTo(String podName, WorkloadView workload) {
    return persistent(podName, workload).flatMap(PersistentVolumeView::attachedTo);
  }

  /** Whether the StatefulSet runs the member's ordinal, and a pod could mount its volume. */
  public static boolean canHavePod(String member, Observation seen) {
    OptionalInt ordinal = seen.goal().cluster().ordinalOf(member);
    return ordinal.isPresent()
        && seen.workload().statefulSet().value().flatMap(set -> set).stream()
            .anyMatch(set -> set.window().contains(ordinal.getAsInt()))
        && seen.workload().volume(member).filter(volume -> !volume.isStranded()).isPresent();
  }

  /** Whether a new pod in the place of this one is known to get its data. */
  public static boolean outlastsRestart(PodView pod, WorkloadView workload) {
    return workload.usesClaims()
        && workload.dataElsewhere(pod.name()).isEmpty()
        && workload.nodeReports(pod)
        && workload.cordonedNode(pod.name()).isEmpty()
        && workload
            .volume(pod.name())
            .filter(volume -> !volume.terminating() && !volume.isStranded())
            .isPresent();
  }
}
