package dev.requorum.core.internal;

import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the etcd of a member may run. */
public final class MemberNodes {
  private MemberNodes() {}

  /** The recorded node, the node of its pod, and the node to which its volume is attached. */
  public static List<String> of(
      String podName, Optional<KnownMember> known, WorkloadView workload) {
    return Stream.of(
            known.flatMap(KnownMember::node),
            workload.pod(podName).flatMap(PodView::node),
            MemberVolume.attachedTo(podName, workload))
        .flatMap(Optional::stream)
        .toList();
  }
}
