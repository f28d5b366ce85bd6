package dev.requorum.core.internal.fence;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.internal.fence.EtcdProcess.Departure;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.AdmittedPod;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RemovedMember;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the {@link RemovedMembers} and the {@link AdmittedPods} on record. */
record FormerProcesses(Observation seen, LastKnown known, RecoveryPolicy policy) {

  Stream<EtcdProcess> removedMembers(Predicate<String> nameIsInUse) {
    return known.removed().stream()
        .map(one -> of(one, nameIsInUse.test(one.name()) ? Role.NAMESAKE : Role.REMOVED_MEMBER));
  }

  Stream<EtcdProcess> admittedPods(Predicate<String> nameIsInUse) {
    return known.admitted().stream().filter(pod -> nameIsInUse.test(pod.name())).map(this::of);
  }

  ProcessState stateOf(RemovedMember member) {
    return ProcessState.of(of(member, Role.REMOVED_MEMBER), seen.workload());
  }

  ProcessState stateOf(AdmittedPod pod) {
    return ProcessState.of(of(pod), seen.workload());
  }

  /** The time in {@code goneSince} is a heartbeat of the same node, so the clocks do not differ. */
  private EtcdProcess of(AdmittedPod pod) {
    Departure departure =
        new Departure(
            Optional.empty(), pod.goneSince(), pod.goneSince().filter(this::isLongAgo).isPresent());
    return EtcdProcess.on(
        pod.node(), pod.name(), Role.ADMITTED_POD, pod.goneSince().isEmpty(), departure);
  }

  private EtcdProcess of(RemovedMember member, Role role) {
    Instant podGone = claimMade(member).filter(member.since()::isBefore).orElse(member.since());
    Departure departure =
        new Departure(
            bySuccessor(member),
            Optional.of(podGone.plus(Departure.BETWEEN_CLOCKS)),
            isLongAgo(member.since()));
    return EtcdProcess.on(member.node(), member.name(), role, false, departure);
  }

  /** If the successor's claim is old, the former pod has released it, or was deleted before. */
  private Optional<Proof> bySuccessor(RemovedMember member) {
    String name = member.name();
    if (seen.etcd().status(name).flatMap(own -> known.member(own.id())).isEmpty()) {
      return Optional.empty();
    }
    if (seen.workload().pod(name).flatMap(PodView::node).equals(Optional.of(member.node()))) {
      return Optional.of(Proof.LATER_POD);
    }
    return claimMade(member)
        .filter(made -> !made.plus(policy.silentNodeDelay()).isAfter(seen.at()))
        .filter(made -> !isUnheardSince(made, member.node()))
        .map(any -> Proof.CLAIM_LONG_REPLACED);
  }

  /** The operator's clock may have jumped, so the age of a claim alone is not enough. */
  private boolean isUnheardSince(Instant time, String node) {
    return seen.workload()
        .heartbeat(node)
        .filter(last -> !last.isAfter(time.plus(Departure.BETWEEN_CLOCKS)))
        .isPresent();
  }

  private Optional<Instant> claimMade(RemovedMember member) {
    return seen.workload().volume(member.name()).flatMap(VolumeView::made);
  }

  private boolean isLongAgo(Instant time) {
    return Elapsed.atLeast(policy.silentNodeDelay(), time, seen.at());
  }
}
