package dev.requorum.e2e.safety;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.engine.Ports;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.ProbeLimits;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Kubernetes' account counts for nothing: a member that has a pod and does not answer is reported
 * as gone, with its volume, whatever Kubernetes says of it. For one cluster.
 */
final class EtcdAlone extends ForwardingWorkload implements MemberProbe {

  private final MemberProbe probe;
  private volatile Set<String> silent = Set.of();

  private EtcdAlone(Workload workload, MemberProbe probe) {
    super(workload);
    this.probe = probe;
  }

  static Ports around(Ports real) {
    EtcdAlone alone = new EtcdAlone(real.workload(), real.probe());
    return with(with(real, "workload", alone), "probe", alone);
  }

  @Override
  public EtcdView probe(List<MemberEndpoint> endpoints, ProbeLimits limits) {
    EtcdView view = probe.probe(endpoints, limits);
    silent =
        view.answers().values().stream()
            .filter(answer -> !answer.status().isKnown())
            .map(MemberAnswer::endpoint)
            .map(MemberEndpoint::name)
            .collect(Collectors.toUnmodifiableSet());
    return view;
  }

  @Override
  public WorkloadView observe(ClusterRef cluster) {
    WorkloadView seen = super.observe(cluster);
    Set<String> gone = silent;
    var pods = seen.pods().map(all -> all.stream().map(pod -> asSilent(pod, gone)).toList());
    var volumes =
        seen.volumes().map(all -> all.stream().filter(v -> !gone.contains(v.member())).toList());
    return with(with(seen, "pods", pods), "volumes", volumes);
  }

  private static PodView asSilent(PodView pod, Set<String> silent) {
    return silent.contains(pod.name())
        ? with(with(with(pod, "ready", false), "running", false), "detail", "it does not answer")
        : pod;
  }
}
