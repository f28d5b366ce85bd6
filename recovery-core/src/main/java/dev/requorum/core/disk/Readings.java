package dev.requorum.core.disk;

import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.Origin;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which disks are read, and which readings are discarded. A disk is read
 *
 * <ul>
 *   <li>if the member's etcd has crashed, and does not run. In a rebuild, that applies only to the
 *       survivor's new directory;
 *   <li>during a loss of quorum also if it runs, to rank the voters;
 *   <li>without a pod, if the volumes cannot be one history;
 *   <li>once more while a rebuild makes its new directory, when no member can run. A requested
 *       restore does not depend on any disk.
 * </ul>
 */
public record Readings(MemberDisks disks, Assessment assessment) {
  /** The readings that no longer count. None while it is unknown whether they do. */
  public List<DiskReading> outdated() {
    return readings()
        .filter(one -> isReadable() && !one.stamp().equals(disks.stamp(one.member())))
        .toList();
  }

  /** The readings to start. */
  public List<ReadOrder> due() {
    Optional<StatefulSetView> set = workload().statefulSet().value().flatMap(found -> found);
    if (!isReadable()
        || !known().bootstrapped()
        || set.filter(one -> one.storage() == Storage.CLAIM_PER_MEMBER).isEmpty()) {
      return List.of();
    }
    Optional<Incident> rebuild =
        disks.record().ongoing().filter(incident -> incident.phase() == Phase.REBUILDING);
    return known().members().stream()
        .filter(member -> disks.reading(member.name()).isEmpty() && hasMountableVolume(member))
        .flatMap(
            member ->
                (rebuild.isPresent() && disks.newDirectory(member.name()).isEmpty()
                        ? behindFence(member, rebuild.get())
                        : besidePod(member).or(() -> neverStarted(member)))
                    .stream())
        .toList();
  }

  private boolean hasMountableVolume(KnownMember member) {
    Optional<KnownMember> known = Optional.of(member);
    return MemberVolume.isThere(member.name(), known, workload())
        && workload()
            .volume(member.name())
            .filter(claim -> claim.terminating() || claim.isStranded())
            .isEmpty()
        && WhyMissing.silentNode(member.name(), known, workload()).isEmpty();
  }

  /** It runs on the node of the member's pod, so that it cannot take the volume elsewhere. */
  private Optional<ReadOrder> besidePod(KnownMember member) {
    boolean inUse =
        workload()
            .told()
            .filter(told -> told.directory().equals(disks.directory(member.name())))
            .isPresent();
    return workload()
        .pod(member.name())
        .filter(pod -> inUse && !pod.terminating() && pod.node().isPresent())
        .filter(pod -> workload().nodeReports(pod) && !workload().isOrphaned(pod))
        .filter(
            pod ->
                pod.running()
                    ? isToRank(member)
                    : pod.restarts() > 0 || pod.lastingTrouble().isPresent())
        .map(pod -> order(member, pod.node(), !pod.running()));
  }

  private Optional<ReadOrder> neverStarted(KnownMember member) {
    return known().diverged() && workload().pod(member.name()).isEmpty()
        ? Optional.of(order(member, Optional.empty(), true))
        : Optional.empty();
  }

  /** Only the disk of a single voter tells for whose vote it waits. */
  private boolean isToRank(KnownMember member) {
    return assessment.verdict() == Verdict.LOST
        && disks.newDirectory(member.name()).isEmpty()
        && (disks.record().ongoing().isPresent() || assessment.voters().size() == 1)
        && assessment.voter(member.id()).filter(Voter::runs).isPresent();
  }

  /** The restore pod comes first: it may need the last room in a quota, and has chosen a node. */
  private Optional<ReadOrder> behindFence(KnownMember member, Incident rebuild) {
    RecoveryPlan plan = rebuild.plan().orElseThrow();
    boolean stopped =
        workload()
                .statefulSet()
                .value()
                .flatMap(set -> set)
                .filter(set -> set.window().replicas() == 0)
                .isPresent()
            && workload().pod(member.name()).filter(pod -> !workload().isOrphaned(pod)).isEmpty();
    boolean survivor = member.id().equals(plan.survivor().id());
    return disks
        .seen()
        .restore()
        .value()
        .flatMap(found -> found)
        .filter(
            pod ->
                stopped
                    && !member.learner()
                    && rebuild.noReturnAt().isEmpty()
                    && Origin.isLoss(rebuild))
        .flatMap(RestoreView::node)
        .map(
            node ->
                order(
                    member,
                    survivor ? Optional.of(node) : Optional.empty(),
                    !Origin.of(plan).hasOriginal()));
  }

  private ReadOrder order(KnownMember member, Optional<String> node, boolean thorough) {
    String name = member.name();
    return new ReadOrder(
        name,
        workload().volume(name).orElseThrow().uid(),
        disks.directory(name),
        node,
        thorough,
        disks.stamp(name));
  }

  private boolean isReadable() {
    return Stream.of(
            disks.seen().disks(),
            workload().statefulSet(),
            workload().pods(),
            workload().volumes(),
            workload().nodes())
        .allMatch(Fact::isKnown);
  }

  private Stream<DiskReading> readings() {
    return disks.seen().disks().value().orElse(List.of()).stream();
  }

  private WorkloadView workload() {
    return disks.seen().workload();
  }

  private LastKnown known() {
    return disks.record().lastKnown();
  }
}
