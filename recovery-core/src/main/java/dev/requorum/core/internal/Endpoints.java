package dev.requorum.core.internal;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Derives the members' endpoints from their pod addresses. */
public final class Endpoints {

  private static final int CLIENT_PORT = 2379;
  private static final int PEER_PORT = 2380;

  private Endpoints() {}

  /**
   * Skips terminating pods on reporting nodes: probing a released address takes the full timeout.
   */
  public static List<MemberEndpoint> of(ClusterRef cluster, WorkloadView workload) {
    return workload.pods().value().stream()
        .flatMap(List::stream)
        .filter(pod -> pod.ip().isPresent())
        .filter(pod -> !pod.terminating() || !workload.nodeReports(pod))
        .map(
            pod ->
                new MemberEndpoint(
                    pod.name(),
                    url(pod, CLIENT_PORT),
                    Optional.of(url(pod, PEER_PORT)),
                    Optional.of(cluster)))
        .toList();
  }

  private static URI url(PodView pod, int port) {
    String ip = pod.ip().orElseThrow();
    String host = ip.contains(":") ? "[" + ip + "]" : ip;
    return URI.create(pod.serving().scheme().word() + "://" + host + ":" + port);
  }
}
