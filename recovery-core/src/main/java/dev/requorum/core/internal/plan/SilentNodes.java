package dev.requorum.core.internal.plan;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.RemovedMembers;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.NodeView;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Blocks a rebuild while a member may run on a node that does not report. */
public record SilentNodes(Situation now) {

  /** Blocks if the fence would wait for a silent node, such as that of a learner. */
  Optional<NextStep> ofAllBut(Optional<String> survivor) {
    return ofMembers(name -> !survivor.equals(Optional.of(name))).or(this::ofRemovedMembers);
  }

  /** Blocks if a member with such a name may run on one. */
  public Optional<NextStep> ofMembers(Predicate<String> names) {
    return now.known().members().stream()
        .filter(member -> names.test(member.name()))
        .flatMap(
            member ->
                WhyMissing.silentNode(member.name(), Optional.of(member), now.workload())
                    .map(node -> mayBeAlive(member.name(), node))
                    .stream())
        .findFirst();
  }

  private Optional<NextStep> ofRemovedMembers() {
    return new RemovedMembers(now.seen(), now.known())
        .onSilentNode()
        .findFirst()
        .map(one -> mayBeAlive("a former " + one.name(), one.node()));
  }

  /** Blocks while any node is silent, for a member whose node is not known. */
  public Optional<NextStep> anyThatMayRun(String member) {
    return now.workload().nodes().value().orElse(List.of()).stream()
        .filter(NodeView::isSilent)
        .findFirst()
        .map(node -> mayBeAlive(member, node.name()));
  }

  private static NextStep mayBeAlive(String member, String node) {
    return NextStep.block(
        Reason.MEMBER_UNREACHABLE, Plan.mayBeAlive(member, Words.silentNodes(List.of(node))));
  }
}
