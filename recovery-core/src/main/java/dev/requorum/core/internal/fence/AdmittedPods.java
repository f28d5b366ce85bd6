package dev.requorum.core.internal.fence;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.AdmittedPod;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers where a learner's pod was before it had joined and the membership was sealed. A kubelet
 * that is cut off hears neither of the seal nor of a deletion by force. Its pod can still join,
 * with an empty disk, as whichever member has its name by then. And until the seal, the next pod
 * can join under the id of one that runs on.
 */
public record AdmittedPods(Observation seen, LastKnown known) {

  /**
   * Adds the pod of a learner that has yet to answer or has a ticket, and notes which pods have
   * left or joined.
   */
  public LastKnown updated() {
    if (!seen.workload().pods().isKnown()) {
      return known;
    }
    Stream<AdmittedPod> added =
        known.members().stream()
            .filter(
                member ->
                    member.learner() && (member.seenAt().isEmpty() || mayHaveTicket(member.name())))
            .flatMap(learner -> podOf(learner).stream());
    return known.withAdmitted(
        Stream.concat(known.admitted().stream(), added)
            .map(this::asOfNow)
            .filter(
                pod ->
                    pod.goneSince().isPresent()
                        || !hasJoined(pod.name())
                        || mayHaveTicket(pod.name()))
            .distinct()
            .toList());
  }

  private Optional<AdmittedPod> podOf(KnownMember learner) {
    return nodeOf(learner.name())
        .map(node -> new AdmittedPod(learner.name(), node, Optional.empty()));
  }

  /**
   * Another pod of that name on the same node takes its place, and stays on record until it joins.
   */
  private AdmittedPod asOfNow(AdmittedPod pod) {
    Optional<Instant> goneSince =
        pod.goneSince()
            .or(() -> seen.workload().heartbeat(pod.node()))
            .or(() -> Optional.of(seen.at()))
            .filter(any -> !nodeOf(pod.name()).equals(Optional.of(pod.node())));
    return new AdmittedPod(pod.name(), pod.node(), goneSince);
  }

  private boolean hasJoined(String pod) {
    return seen.etcd().status(pod).flatMap(own -> known.member(own.id())).isPresent()
        || seen.etcd().servesPeersOnly(pod, known.clusterId());
  }

  private boolean mayHaveTicket(String pod) {
    return !seen.workload().initialCluster().isKnown() || hasTicket(pod, seen.workload());
  }

  /** False if the initial cluster cannot be read. */
  public static boolean hasTicket(String pod, WorkloadView workload) {
    return workload.told().filter(told -> told.names(pod)).isPresent();
  }

  private Optional<String> nodeOf(String pod) {
    return seen.workload().pod(pod).flatMap(PodView::node);
  }

  /**
   * Forgets the pods that have ended. Without the right to read nodes, each pod that has left
   * counts as ended.
   */
  public LastKnown withoutEnded(RecoveryPolicy policy) {
    FormerProcesses processes = new FormerProcesses(seen, known, policy);
    return known.withAdmitted(
        known.admitted().stream().filter(pod -> stays(processes.stateOf(pod))).toList());
  }

  private boolean stays(ProcessState state) {
    return !(state instanceof ProcessState.Ended)
        && !Processes.isNeverKnown(state, seen.workload());
  }
}
