package dev.requorum.core.internal;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.time.Duration;
import java.time.Instant;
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
                        .map(node -> new RemovedMember(member.name(), node, leftBy(member)))
                        .stream());
    return known.withRemoved(Stream.concat(before.removed().stream(), added).toList());
  }

  private Instant leftBy(KnownMember member) {
    return MemberVolume.newClaim(member, seen.workload())
        .flatMap(VolumeView::made)
        .filter(seen.at()::isAfter)
        .orElse(seen.at());
  }

  /**
   * Forgets those whose node is gone or off. On a node that reports, one is forgotten if its
   * successor shows that it has ended, or after the grace period. Kubernetes would have noticed a
   * silence by then, so the kubelet knows which pods to end.
   */
  public LastKnown withoutEnded(RecoveryPolicy policy) {
    return known.removed().isEmpty() || !seen.workload().nodes().isKnown()
        ? known
        : known.withRemoved(known.removed().stream().filter(one -> mayRun(one, policy)).toList());
  }

  private boolean mayRun(RemovedMember member, RecoveryPolicy policy) {
    Duration toNotice = policy.silentNodeDelay();
    boolean recent = isWithin(policy.gracePeriod(), member) || mayBeCutOff(member, toNotice);
    return node(member)
        .filter(
            node ->
                node.isSilent() || (node.reporting() && recent && !hasGivenWay(member, toNotice)))
        .isPresent();
  }

  /**
   * A kubelet that has started the successor has heard of the former pod's deletion. And if the
   * successor's claim is old, the former pod has either released it, or was deleted before.
   */
  private boolean hasGivenWay(RemovedMember member, Duration toNotice) {
    String name = member.name();
    boolean successorAnswers =
        seen.etcd().status(name).flatMap(own -> known.member(own.id())).isPresent();
    boolean onSameNode =
        seen.workload().pod(name).flatMap(PodView::node).equals(Optional.of(member.node()));
    boolean onOldClaim =
        claimMade(member)
            .filter(made -> !made.plus(toNotice).isAfter(seen.at()) && !isUnheard(member, made))
            .isPresent();
    return successorAnswers && (onSameNode || onOldClaim);
  }

  public Stream<RemovedMember> onSilentNode() {
    return known.removed().stream()
        .filter(member -> node(member).filter(NodeView::isSilent).isPresent());
  }

  /** Those whose node may only seem to report. */
  public Stream<RemovedMember> perhapsCutOff(Duration toNotice) {
    return known.removed().stream().filter(member -> mayBeCutOff(member, toNotice));
  }

  private boolean mayBeCutOff(RemovedMember member, Duration toNotice) {
    Instant leftBy = claimMade(member).filter(member.since()::isBefore).orElse(member.since());
    return isWithin(toNotice, member) || isUnheard(member, leftBy);
  }

  /** The operator's clock may have jumped, so a wait also needs a heartbeat, if one is known. */
  private boolean isUnheard(RemovedMember member, Instant since) {
    return !new Heartbeats(seen.workload()).heardAfter(member.node(), since).orElse(true);
  }

  private Optional<Instant> claimMade(RemovedMember member) {
    return seen.workload().volume(member.name()).flatMap(VolumeView::made);
  }

  private boolean isWithin(Duration time, RemovedMember member) {
    return !Elapsed.atLeast(time, member.since(), seen.at());
  }

  private Optional<NodeView> node(RemovedMember member) {
    return seen.workload().node(member.node());
  }
}
