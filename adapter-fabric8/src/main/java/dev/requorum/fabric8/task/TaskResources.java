package dev.requorum.fabric8.task;

import com.google.common.collect.Comparators;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The requests and limits of the containers that run the operator's image, unless they have the
 * resources of a member. The owner's values are annotations of the pod, such as {@code
 * operator.etcd.io/requests.cpu}.
 */
public final class TaskResources {
  static final String CPU = "cpu";

  /** Fits almost anywhere. {@link CpuRequest} raises it if there is room. */
  static final Quantity SMALL_CPU = new Quantity("10m");

  private static final String MEMORY = "memory";
  private static final Quantity MEMORY_REQUEST = new Quantity("64Mi");
  private static final Quantity MEMORY_LIMIT = new Quantity("256Mi");
  private static final String REQUESTS = "operator.etcd.io/requests.";
  private static final String LIMITS = "operator.etcd.io/limits.";

  private TaskResources() {}

  static ResourceRequirements defaults() {
    return new ResourceRequirementsBuilder()
        .addToRequests(CPU, SMALL_CPU)
        .addToRequests(MEMORY, MEMORY_REQUEST)
        .addToLimits(MEMORY, MEMORY_LIMIT)
        .build();
  }

  /** Returns the annotations with these values in place of any that they have. */
  public static Map<String, String> annotate(
      Map<String, String> annotations, ResourceRequirements asked) {
    Map<String, String> all = new TreeMap<>(annotations);
    all.keySet().removeIf(key -> key.startsWith(REQUESTS) || key.startsWith(LIMITS));
    asked.getRequests().forEach((name, amount) -> all.put(REQUESTS + name, amount.toString()));
    asked.getLimits().forEach((name, amount) -> all.put(LIMITS + name, amount.toString()));
    return all;
  }

  /** Gives the values in the annotations to each container that has the defaults. */
  public static void apply(Map<String, String> annotations, PodSpec pod) {
    for (Container container : containers(pod)) {
      if (hasDefaults(container)) {
        ResourceRequirements resources = container.getResources().edit().build();
        List.of(CPU, MEMORY).forEach(name -> replace(resources, name, annotations));
        container.setResources(resources);
      }
    }
  }

  /** A default yields to the owner's value, so that no request is above its limit. */
  private static void replace(
      ResourceRequirements resources, String name, Map<String, String> annotations) {
    Map<String, Quantity> requests = resources.getRequests();
    Map<String, Quantity> limits = resources.getLimits();
    Optional.ofNullable(annotations.get(LIMITS + name))
        .map(Quantity::new)
        .ifPresent(
            limit -> {
              limits.put(name, limit);
              requests.merge(name, limit, Comparators::min);
            });
    Optional.ofNullable(annotations.get(REQUESTS + name))
        .map(Quantity::new)
        .ifPresent(
            request -> {
              requests.put(name, request);
              limits.computeIfPresent(name, (any, limit) -> Comparators.max(limit, request));
            });
  }

  static boolean hasOwnersCpuRequest(Map<String, String> annotations) {
    return annotations.containsKey(REQUESTS + CPU);
  }

  private static boolean hasDefaults(Container container) {
    return hasSmallCpuRequest(container)
        && MEMORY_REQUEST.equals(container.getResources().getRequests().get(MEMORY))
        && MEMORY_LIMIT.equals(container.getResources().getLimits().get(MEMORY));
  }

  /** Only the containers with etcd's image have a command. */
  static boolean hasSmallCpuRequest(Container container) {
    return container.getCommand().isEmpty()
        && container.getResources() != null
        && SMALL_CPU.equals(container.getResources().getRequests().get(CPU));
  }

  /** All containers, in the order in which they start. */
  static List<Container> containers(PodSpec pod) {
    return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()).toList();
  }
}
