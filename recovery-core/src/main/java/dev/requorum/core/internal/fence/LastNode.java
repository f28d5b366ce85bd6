package dev.requorum.core.internal.fence;

import dev.requorum.core.internal.MemberVolume;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import java.util.Optional;

/** Decides on which node the record has a member. The fence waits for that node. */
public final class LastNode {
  private LastNode() {}

  /**
   * The node that a member's process is on or may be. If its claim is gone, the node that still has
   * its volume comes before any other that reports: a pod may have started there, and have been
   * deleted by force, between two looks.
   */
  public static Optional<String> of(
      String pod, Optional<KnownMember> member, WorkloadView workload) {
    boolean onSilentNode =
        member.flatMap(KnownMember::node).filter(node -> isSilent(node, workload)).isPresent();
    return member
        .flatMap(KnownMember::volumeUid)
        .flatMap(workload::nodeOfFormerVolume)
        .filter(any -> !onSilentNode)
        .or(() -> nodeByPodAndClaim(pod, member, workload));
  }

  /**
   * The node by what the member has now: its pod's, or a silent one. A silent node counts for as
   * long as the volume is attached to it, or until the pod runs elsewhere with that volume: the pod
   * may have moved there unseen, and its process may live on. A pod on a new volume proves nothing,
   * and neither does one that waits for its volume, even while the former node reports: Kubernetes
   * notices a silence late.
   */
  private static Optional<String> nodeByPodAndClaim(
      String pod, Optional<KnownMember> member, WorkloadView workload) {
    Optional<String> last = member.flatMap(KnownMember::node);
    Optional<String> attached = MemberVolume.attachedTo(pod, workload);
    boolean mayLiveOn =
        !workload.nodes().isKnown()
            || last.filter(node -> isSilent(node, workload) || attached.equals(last)).isPresent();
    boolean moved = MemberVolume.isThere(pod, member, workload);
    boolean onNewVolume = MemberVolume.claimIsGone(pod, member, workload);
    boolean keptVolume = workload.volumes().isKnown() && !onNewVolume;
    Optional<PodView> current =
        workload
            .pod(pod)
            .filter(found -> last.isEmpty() || (mayLiveOn ? found.running() && moved : keptVolume));
    return attached
        .filter(node -> isSilent(node, workload) && !(mayLiveOn && onNewVolume))
        .or(() -> current.flatMap(PodView::node))
        .or(() -> last);
  }

  private static boolean isSilent(String name, WorkloadView workload) {
    return workload.node(name).filter(NodeView::isSilent).isPresent();
  }
}
