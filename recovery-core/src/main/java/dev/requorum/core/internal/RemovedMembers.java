package dev.requorum.core.internal;

import dev.requorum.core.Observation;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers where removed members ran. One that has not heard of its removal still gives the former
 * member list to a learner that asks, and the two may be a majority of that list.
 */
public record RemovedMembers(Observation seen, LastKnown known) {

  /** Adds the members that {@code before} had, and that are no longer known. */
  public LastKnown since(LastKnown before) {
    Stream<RemovedMember> added =
        before.members().stream()
            .filter(member -> known.member(member.id()).isEmpty())
            .flatMap(
                member ->
                    member
                        .node()
                        .map(node -> new RemovedMember(member.name(), node, seen.at()))
                        .stream());
    return known.withRemoved(Stream.concat(before.removed().stream(), added).toList());
  }

  /**
   * Forgets those whose node is gone or off, or still reports after the grace period. Kubernetes
   * would have noticed its silence by then, so its kubelet knows which pods to end.
   */
  public LastKnown withoutEnded(Duration gracePeriod) {
    return known.removed().isEmpty() || !seen.workload().nodes().isKnown()
        ? known
        : known.withRemoved(
            known.removed().stream().filter(one -> mayRun(one, gracePeriod)).toList());
  }

  private boolean mayRun(RemovedMember member, Duration gracePeriod) {
    boolean recent = Duration.between(member.since(), seen.at()).abs().compareTo(gracePeriod) < 0;
    return node(member).filter(node -> node.isSilent() || (node.reporting() && recent)).isPresent();
  }

  public Stream<RemovedMember> onSilentNode() {
    return known.removed().stream()
        .filter(member -> node(member).filter(NodeView::isSilent).isPresent());
  }

  private Optional<NodeView> node(RemovedMember member) {
    return seen.workload().node(member.node());
  }
}
