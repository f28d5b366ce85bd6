package dev.requorum.core.internal.fence;

import dev.requorum.core.internal.MemberVolume;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import java.util.Optional;
import java.util.function.Predicate;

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
   * The first of these that applies:
   *
   * <ol>
   *   <li>a silent node to which its volume is attached: its pod may have moved there unseen;
   *   <li>the node of its pod, if that pod is the member. A pod on a new volume is not. While the
   *       member may live on at its last node, only a pod that runs with its volume is;
   *   <li>its last node.
   * </ol>
   *
   * <p>It may live on there while that node is silent or still has its volume, even if the node
   * reports: Kubernetes notices a silence late.
   */
  private static Optional<String> nodeByPodAndClaim(
      String pod, Optional<KnownMember> member, WorkloadView workload) {
    Optional<String> last = member.flatMap(KnownMember::node);
    Optional<String> attached = MemberVolume.attachedTo(pod, workload);
    boolean mayLiveOn =
        !workload.nodes().isKnown()
            || last.filter(node -> isSilent(node, workload) || attached.equals(last)).isPresent();
    boolean onNewVolume = MemberVolume.claimIsGone(pod, member, workload);
    Predicate<PodView> showsMember =
        mayLiveOn
            ? found -> found.running() && MemberVolume.isThere(pod, member, workload)
            : any -> workload.volumes().isKnown() && !onNewVolume;
    return attached
        .filter(node -> isSilent(node, workload) && !(mayLiveOn && onNewVolume))
        .or(
            () ->
                workload
                    .pod(pod)
                    .filter(found -> last.isEmpty() || showsMember.test(found))
                    .flatMap(PodView::node))
        .or(() -> last);
  }

  private static boolean isSilent(String name, WorkloadView workload) {
    return workload.node(name).filter(NodeView::isSilent).isPresent();
  }
}
