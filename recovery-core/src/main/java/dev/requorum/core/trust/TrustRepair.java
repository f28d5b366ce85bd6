package dev.requorum.core.trust;

import dev.requorum.core.internal.Endpoints;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Asks the members whether they accept the certificates in the Secrets, and restarts those that
 * {@link Distrust} names. It keeps nothing, so another process can go on at any moment.
 *
 * @param accepts whether a member and those certificates have a CA in common. It may take seconds
 */
public record TrustRepair(
    ClusterRef cluster, Workload workload, Function<MemberEndpoint, Fact<Boolean>> accepts) {

  /**
   * Looks, acts, and returns what it has seen. A restart that is refused is left to the next call.
   *
   * @param secretsMade when the Secrets of the members were created, by the clock of the API server
   * @param mayChange false while the cluster is paused or its manifest is refused
   * @throws dev.requorum.ports.PortFailure if a request to restart a pod failed
   */
  public Distrust advance(Instant secretsMade, boolean mayChange) {
    WorkloadView seen = workload.observe(cluster);
    Map<String, Boolean> answers = new HashMap<>();
    for (MemberEndpoint member : Endpoints.of(cluster, seen)) {
      seen.pod(member.name())
          .filter(
              pod -> Distrust.mayRefuse(pod, secretsMade) && pod.running() && seen.nodeReports(pod))
          .flatMap(pod -> accepts.apply(member).value())
          .ifPresent(answer -> answers.put(member.name(), answer));
    }
    // the answers took time, in which a claim may have been deleted
    WorkloadView now = answers.containsValue(false) ? workload.observe(cluster) : seen;
    answers.keySet().removeIf(name -> !uid(now, name).equals(uid(seen, name)));
    Distrust found = new Distrust(now, secretsMade, answers, mayChange);
    found.toRestart().forEach(pod -> workload.restartPod(cluster, pod.name(), pod.uid()));
    return found;
  }

  private static Optional<String> uid(WorkloadView seen, String pod) {
    return seen.pod(pod).map(PodView::uid);
  }
}
