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
    return workload.pods().value().orElse(List.of()).stream()
        .filter(pod -> pod.ip().isPresent() && !(pod.terminating() && workload.nodeReports(pod)))
        .map(pod -> endpoint(pod, cluster))
        .toList();
  }

  private static MemberEndpoint endpoint(PodView pod, ClusterRef cluster) {
    String ip = pod.ip().orElseThrow();
    String host = pod.serving().scheme().word() + "://" + (ip.contains(":") ? "[" + ip + "]" : ip);
    URI clientUrl = URI.create(host + ":" + CLIENT_PORT);
    URI peerUrl = URI.create(host + ":" + PEER_PORT);
    return new MemberEndpoint(pod.name(), clientUrl, Optional.of(peerUrl), Optional.of(cluster));
  }
}
