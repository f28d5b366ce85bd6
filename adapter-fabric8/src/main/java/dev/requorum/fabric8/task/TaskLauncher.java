package dev.requorum.fabric8.task;

import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;

/**
 * Creates the task pods of a cluster with a {@linkplain CpuRequest raised CPU request} if there is
 * room for it, and otherwise with the small one.
 *
 * <p>No pod is raised in a namespace that limits CPU. Even if the pod fits into a quota now, it
 * could take the room that a member or a backup needs later.
 *
 * <p>RBAC: {@code pods} create, delete; list, which is optional.
 */
public record TaskLauncher(ApiServer api, ClusterRef cluster) {

  /**
   * Creates the pod, and returns it.
   *
   * @throws KubernetesClientException if that fails. A refusal means that the small pod was refused
   */
  public Pod create(Pod small) {
    Optional<Pod> raised =
        CpuRequest.raised(small).filter(pod -> displacedBy(pod).isEmpty() && !limitsCpu(small));
    if (raised.isPresent()) {
      try {
        return ApiServer.resource(api.client(), raised.get()).create();
      } catch (KubernetesClientException e) {
        if (!ApiFailure.isRefusal(e)) {
          throw e;
        }
      }
    }
    return ApiServer.resource(api.client(), small).create();
  }

  /** A dry run needs no right to read quotas, and also asks admission policies. */
  private boolean limitsCpu(Pod small) {
    try {
      ApiServer.resource(api.client(), CpuRequest.oversized(small)).dryRun().create();
      return false;
    } catch (KubernetesClientException refusedOrUnknown) {
      return true;
    }
  }

  /**
   * Returns the pod, or its replacement with the small request if no node has room for it. Call it
   * before you judge the pod, so that this costs no attempt.
   *
   * @throws PortFailure if it has to be replaced, and was not. It may be gone then
   */
  public Pod fit(Pod live) {
    return CpuRequest.isTooLarge(live) ? replace(live, CpuRequest.lowered(live)) : live;
  }

  /**
   * Replaces a pod that has not started, and returns the new pod.
   *
   * @throws PortFailure if the pod has changed since it was read, because it may run now
   */
  public Pod replace(Pod live, Pod next) {
    String what = "lower the CPU request of " + Owners.describe(live);
    if (!api.deleteUnchanged(live).isDone()) {
      throw new PortFailure(what, "it was changed meanwhile");
    }
    return api.call(what, ApiServer.resource(api.client(), next)::create);
  }

  /**
   * Returns the names of the cluster's pods that wait for CPU which this pod may hold. Only a
   * raised pod of the log can displace others, because all other tasks end by themselves.
   */
  public List<String> displacedBy(Pod pod) {
    String name = pod.getMetadata().getName();
    if (!CpuRequest.isRaised(pod) || !name.equals(Task.LOG.podName(cluster.name()))) {
      return List.of();
    }
    var pending =
        api.client().pods().inNamespace(cluster.namespace()).withField("status.phase", "Pending");
    return ApiServer.fact(() -> api.call("list pending pods", pending::list).getItems())
        .value()
        .orElse(List.of())
        .stream()
        .filter(other -> CpuRequest.lacksCpu(other) && !CpuRequest.isRaised(other))
        .map(other -> other.getMetadata().getName())
        .filter(other -> other.startsWith(cluster.name() + "-"))
        .toList();
  }
}
