package dev.requorum.core.quorum;

import dev.requorum.core.internal.MemberNodes;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Missing;
import java.util.List;
import java.util.Optional;

/**
 * Why a member does not answer, according to Kubernetes.
 *
 * <p>The member is UNREACHABLE if pods, volumes or nodes cannot be read, or if it may be alive: its
 * node is silent, its pod is Ready, or its container runs. A running container does not count if
 * its volume is lost or stranded, its node is deleted, or its pod is terminating.
 *
 * <p>etcd serves clients only once it has seen a leader, so a voter that restarts without a quorum
 * answers only its peers. It is DOWN if its node reports and it has its last known volume.
 *
 * @param awaitsLeader it is DOWN in that way: its etcd runs, with its data, and serves no clients
 * @param detail the reason, for a human
 */
public record WhyMissing(Missing kind, boolean awaitsLeader, String detail) {

  private static final String NO_NODE = "no node in service can mount its volume ";

  public WhyMissing {
    if (awaitsLeader && kind != Missing.DOWN) {
      throw new IllegalArgumentException("only who is down awaits a leader, not " + kind);
    }
  }

  private static WhyMissing gone(String detail) {
    return new WhyMissing(Missing.GONE, false, detail);
  }

  private static WhyMissing down(String detail) {
    return new WhyMissing(Missing.DOWN, false, detail);
  }

  private static WhyMissing unreachable(String detail) {
    return new WhyMissing(Missing.UNREACHABLE, false, detail);
  }

  /**
   * Why the member in this pod is missing.
   *
   * @param known how the member was last seen with a quorum; empty if it never was
   * @param peersOnly an etcd of this cluster answered at its pod's address, only on the peer port
   * @param leaderKnown a member that answers knows a leader, so this one is not waiting for an
   *     election
   */
  public static WhyMissing of(
      String podName,
      Optional<KnownMember> known,
      WorkloadView workload,
      boolean peersOnly,
      boolean leaderKnown) {
    Optional<String> unreadable =
        Words.unreadable("Kubernetes", workload.pods(), workload.volumes(), workload.nodes());
    if (unreadable.isPresent()) {
      return unreachable(unreadable.get());
    }
    Optional<PodView> pod = workload.pod(podName);
    Optional<String> nodeName = pod.flatMap(PodView::node);
    Optional<String> silent = silentNode(podName, known, workload);
    if (silent.isPresent()) {
      return unreachable(Words.silentNodes(List.of(silent.get())));
    }
    if (workload.isReady(podName)) {
      return unreachable(
          "it does not answer, but its pod is Ready. Find out what separates the operator from it,"
              + " and do not delete its node");
    }
    if (MemberVolume.isLost(podName, known, workload)) {
      return gone(volumeAccount(podName, known, workload));
    }
    Optional<VolumeView> stranded = workload.volume(podName).filter(VolumeView::isStranded);
    if (stranded.isPresent()) {
      return down(whyStranded(stranded.get()));
    }
    if (nodeName.filter(name -> workload.node(name).isEmpty()).isPresent()) {
      return down(
          "its node %s was deleted; %s".formatted(nodeName.get(), elsewhere(podName, workload)));
    }
    boolean awaitsLeader =
        peersOnly
            && !leaderKnown
            && MemberVolume.isThere(podName, known, workload)
            && nodeName.flatMap(workload::node).filter(NodeView::reporting).isPresent();
    String why = workload.whyDown(podName);
    return pod.map(of -> ofPod(of, why, awaitsLeader, peersOnly))
        .orElseGet(() -> down("it has a volume but no pod" + Words.because(why)));
  }

  /** The silent node that the member may still run on; empty if there is none. */
  public static Optional<String> silentNode(
      String podName, Optional<KnownMember> known, WorkloadView workload) {
    return MemberNodes.of(podName, known, workload).stream()
        .flatMap(name -> workload.node(name).stream())
        .filter(NodeView::isSilent)
        .map(NodeView::name)
        .findFirst();
  }

  private static String volumeAccount(
      String podName, Optional<KnownMember> known, WorkloadView workload) {
    if (MemberVolume.claimIsGone(podName, known, workload)) {
      return workload.volume(podName).isPresent()
          ? "its volume was deleted and created again, empty"
          : "its volume was deleted";
    }
    PersistentVolumeView lost = MemberVolume.persistent(podName, workload).orElseThrow();
    if (lost.deleted()) {
      return Words.volumeDeleted(lost.name());
    }
    Optional<String> node = known.flatMap(KnownMember::node);
    return node.isPresent() && workload.node(node.get()).isEmpty()
        ? "its volume %s was on node %s, which was deleted".formatted(lost.name(), node.get())
        : NO_NODE + lost.name();
  }

  private static String whyStranded(VolumeView volume) {
    String name = volume.persistentVolume().orElseThrow().name();
    return volume.is(Reach.NOT_FOUND)
        ? "its node does not find volume %s. Mount the disk, or if it was wiped, put the volume aside"
            .formatted(name)
        : NO_NODE + name;
  }

  private static String elsewhere(String podName, WorkloadView workload) {
    return MemberVolume.persistent(podName, workload)
        .flatMap(volume -> volume.reach().why())
        .map(why -> "it is unknown whether another can mount its volume: " + Words.quote(why))
        .orElse("another can mount its volume");
  }

  private static WhyMissing ofPod(
      PodView pod, String why, boolean awaitsLeader, boolean peersOnly) {
    // The kubelet may not have reported the start yet.
    if ((pod.running() || peersOnly) && !pod.terminating()) {
      if (awaitsLeader) {
        return new WhyMissing(
            Missing.DOWN, true, "its etcd runs but serves no clients until it has seen a leader");
      }
      return unreachable(
          peersOnly
              ? "its etcd runs, but serves no clients yet"
              : "it does not answer, but its container runs. Restart its pod if it hangs, and do not"
                  + " delete its node");
    }
    return down(pod.terminating() ? "its pod is being deleted" : Words.podDown(why));
  }
}
