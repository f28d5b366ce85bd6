package dev.requorum.core.internal.fence;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.internal.MemberNodes;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.fence.EtcdProcess.Departure;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the members and the pods, and what a rebuild may have started or overlooked. */
record RebuildProcesses(
    Observation seen, Assessment assessment, RecoveryRecord record, RecoveryPolicy policy) {

  /** A member counts twice if its own volume is attached elsewhere: each node needs a proof. */
  Stream<EtcdProcess> members() {
    return known().members().stream()
        .flatMap(member -> Stream.concat(Stream.of(member), whereItsVolumeIs(member).stream()))
        .distinct()
        .map(
            member ->
                new EtcdProcess(
                    member.name(),
                    Role.MEMBER,
                    member.node(),
                    MemberNodes.of(member.name(), Optional.of(member), workload()),
                    hasPod(member.name()),
                    departure(member)));
  }

  private Optional<KnownMember> whereItsVolumeIs(KnownMember member) {
    return MemberVolume.attachedTo(member.name(), workload())
        .filter(any -> MemberVolume.isThere(member.name(), Optional.of(member), workload()))
        .map(node -> member.on(Optional.of(node)));
  }

  /** Nothing runs a pod whose node is deleted or out of service. */
  private boolean hasPod(String name) {
    return !workload().pods().isKnown()
        || workload().pod(name).filter(pod -> !workload().isOrphaned(pod)).isPresent();
  }

  /**
   * No member counts as ended by time or heartbeat before the restore pod has succeeded. That pod
   * was ordered when all other pods were gone, and has the time of the API server. The operator's
   * clock may jump, so it is used only if the adapter gives no times.
   */
  private Departure departure(KnownMember member) {
    if (rebuild().isEmpty() || restorePod().isEmpty()) {
      return Departure.NONE;
    }
    Incident rebuild = rebuild().get();
    Instant stepBegan =
        rebuild.step().equals(Optional.of(Step.RESTORE)) ? rebuild.progress().since() : seen.at();
    Instant allGone = restorePod().get().made().orElse(stepBegan);
    Optional<Instant> claimReplaced =
        MemberVolume.newClaim(member, workload()).flatMap(VolumeView::made);
    Instant podGone = claimReplaced.filter(allGone::isAfter).orElse(allGone);
    boolean longReplaced =
        claimReplaced.filter(at -> !at.plus(policy.silentNodeDelay()).isAfter(allGone)).isPresent();
    return new Departure(
        longReplaced ? Optional.of(Proof.CLAIM_LONG_REPLACED) : proof(member, rebuild),
        Optional.of(podGone.plus(Departure.BETWEEN_CLOCKS)),
        Elapsed.atLeast(policy.silentNodeDelay(), stepBegan, seen.at()));
  }

  private Optional<Proof> proof(KnownMember member, Incident rebuild) {
    RecoveryPlan plan = rebuild.plan().orElseThrow();
    if (member.node().isEmpty()) {
      return Optional.of(Proof.NEVER_ON_A_NODE);
    }
    if (member.node().equals(restorePod().flatMap(RestoreView::node))) {
      return Optional.of(Proof.LATER_POD);
    }
    if (member.volumeUid().filter(plan.unusableVolumes()::contains).isPresent()) {
      return Optional.of(Proof.DISK_UNUSABLE);
    }
    boolean takenOver =
        member.id().equals(Recipient.of(plan).id())
            && MemberVolume.isThere(member.name(), Optional.of(member), workload());
    return takenOver && !QuorumRule.mayBeMajority(1, known().voters().size())
        ? Optional.of(Proof.VOLUME_TAKEN_OVER)
        : Optional.empty();
  }

  private Optional<RestoreView> restorePod() {
    return seen.restore()
        .value()
        .flatMap(found -> found)
        .filter(pod -> pod.state() == RestoreView.State.SUCCEEDED)
        .filter(
            pod -> rebuild().flatMap(Incident::newDirectory).equals(Optional.of(pod.directory())));
  }

  Stream<EtcdProcess> otherPods() {
    return pods()
        .map(PodView::name)
        .filter(name -> known().members().stream().map(KnownMember::name).noneMatch(name::equals))
        .filter(this::hasPod)
        .map(name -> EtcdProcess.ofPod(name, Role.OTHER_POD));
  }

  /** Their nodes are those on record, so {@link #members} shows it if one of them falls silent. */
  Stream<EtcdProcess> unseenPods() {
    if (rebuild().filter(one -> one.noReturnAt().isEmpty()).isEmpty()) {
      return Stream.empty();
    }
    FenceTimer timer = new FenceTimer(seen, rebuild().get(), policy);
    boolean justNow = new UnseenMajority(seen, assessment, record, policy).lostPodsBetweenLooks();
    return justNow || timer.hasBegun()
        ? Stream.of(EtcdProcess.withoutNode("", Role.UNSEEN_PODS, !justNow && timer.isOver()))
        : Stream.empty();
  }

  /** No etcd serves in a directory that a reading has shown to be damaged. */
  Stream<EtcdProcess> ofLostDirectory() {
    if (rebuild().filter(Incident::hasLostDirectory).isEmpty()) {
      return Stream.empty();
    }
    Incident rebuild = rebuild().get();
    Recipient survivor = Recipient.of(rebuild.plan().orElseThrow());
    String name = survivor.name();
    List<EtcdProcess> all = new ArrayList<>();
    if (rebuild.restore().filter(RestoreTry::unusable).isEmpty()) {
      boolean delayIsOver = new FenceTimer(seen, rebuild, policy).isOver();
      all.add(EtcdProcess.withoutNode(name, Role.REBUILT_SURVIVOR, delayIsOver));
    }
    if ((hasPod(name) || asksForPods())
        && !MemberVolume.isLost(name, known().member(survivor.id()), workload())) {
      all.add(EtcdProcess.ofPod(name, Role.SURVIVOR_POD));
    }
    return all.stream();
  }

  private boolean asksForPods() {
    return workload().statefulSet().value().flatMap(set -> set).stream()
        .anyMatch(set -> set.window().replicas() > 0);
  }

  /** That includes a pod on a deleted node, which its kubelet starts if the node comes back. */
  Stream<EtcdProcess> flaggedPods() {
    return pods()
        .filter(pod -> pod.forceFlag() && !pod.terminating())
        .map(pod -> EtcdProcess.ofPod(pod.name(), Role.FLAGGED_POD));
  }

  private Stream<PodView> pods() {
    return workload().pods().value().orElse(List.of()).stream();
  }

  private Optional<Incident> rebuild() {
    return record.incident().filter(incident -> incident.phase() == Phase.REBUILDING);
  }

  private LastKnown known() {
    return record.lastKnown();
  }

  private WorkloadView workload() {
    return seen.workload();
  }
}
