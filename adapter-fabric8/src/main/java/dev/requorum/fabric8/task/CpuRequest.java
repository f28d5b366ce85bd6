package dev.requorum.fabric8.task;

import static dev.requorum.fabric8.task.TaskResources.CPU;
import static dev.requorum.fabric8.task.TaskResources.SMALL_CPU;

import com.google.common.base.Splitter;
import dev.requorum.fabric8.objects.Pods;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Raises the CPU request of a task pod to what a JVM needs on a full node, and lowers it again. No
 * method changes its argument.
 *
 * <p>A node divides its CPU among pods by their requests, and a container can use the whole share
 * of its pod. So the request of a sidecar counts for the containers that run beside it.
 */
public final class CpuRequest {
  private static final long JVM_MILLICORES = 100;

  /** Names the containers whose request was raised. */
  private static final String RAISED = "operator.etcd.io/raised-cpu";

  private CpuRequest() {}

  /** Returns the pod with larger requests. Empty if it has enough, or the owner has set them. */
  static Optional<Pod> raised(Pod small) {
    if (TaskResources.hasOwnersCpuRequest(small.getMetadata().getAnnotations())) {
      return Optional.empty();
    }
    Pod pod = small.edit().build();
    List<String> names = new ArrayList<>();
    long missing = JVM_MILLICORES;
    for (Container container : TaskResources.containers(pod.getSpec())) {
      if (TaskResources.hasSmallCpuRequest(container)) {
        long request = Math.min(missing, cpu(container.getResources().getLimits()).orElse(missing));
        if (request > millicores(SMALL_CPU)) {
          container.getResources().getRequests().put(CPU, new Quantity(request + "m"));
          names.add(container.getName());
        }
      } else if ("Always".equals(container.getRestartPolicy())) {
        missing -= requested(container);
      }
    }
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            pod.edit()
                .editMetadata()
                .addToAnnotations(RAISED, String.join(",", names))
                .endMetadata()
                .build());
  }

  /** Returns a pod to create in place of a raised one. Only a reading keeps its node. */
  public static Pod lowered(Pod live) {
    ObjectMeta metadata = live.getMetadata();
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(metadata.getNamespace())
            .withName(metadata.getName())
            .withLabels(metadata.getLabels())
            .withAnnotations(metadata.getAnnotations())
            .removeFromAnnotations(RAISED)
            .withOwnerReferences(metadata.getOwnerReferences())
            .endMetadata()
            .withNewSpecLike(live.getSpec())
            .withNodeName(
                ReadingPod.reading(live).isPresent() ? live.getSpec().getNodeName() : null)
            .endSpec()
            .build();
    var names = Splitter.on(',').splitToList(metadata.getAnnotations().getOrDefault(RAISED, ""));
    TaskResources.containers(pod.getSpec()).stream()
        .filter(container -> names.contains(container.getName()))
        .forEach(container -> container.getResources().getRequests().put(CPU, SMALL_CPU));
    return pod;
  }

  /** Returns the pod with a request that no quota and no LimitRange for CPU accepts. */
  static Pod oversized(Pod small) {
    return small
        .edit()
        .editSpec()
        .editFirstContainer()
        .editOrNewResources()
        .addToRequests(CPU, new Quantity("1000"))
        .removeFromLimits(CPU)
        .endResources()
        .endContainer()
        .endSpec()
        .build();
  }

  static boolean isRaised(Pod pod) {
    return pod.getMetadata().getAnnotations().containsKey(RAISED);
  }

  /** Whether the pod was raised, and finds no node with that much CPU. */
  public static boolean isTooLarge(Pod live) {
    return isRaised(live) && lacksCpu(live);
  }

  /** Whether the scheduler or the kubelet has turned the pod away for lack of CPU. */
  static boolean lacksCpu(Pod live) {
    return !live.isMarkedForDeletion()
        && ("OutOfcpu".equals(Pods.status(live).getReason())
            || Pods.whyUnschedulable(live).filter(why -> why.contains(CPU)).isPresent());
  }

  /** Without a request, Kubernetes takes the limit. */
  private static long requested(Container container) {
    ResourceRequirements resources = container.getResources();
    return resources == null
        ? 0
        : cpu(resources.getRequests()).or(() -> cpu(resources.getLimits())).orElse(0L);
  }

  private static Optional<Long> cpu(Map<String, Quantity> amounts) {
    return Optional.ofNullable(amounts.get(CPU)).map(CpuRequest::millicores);
  }

  private static long millicores(Quantity cpu) {
    return cpu.getNumericalAmount().movePointRight(3).longValue();
  }
}
