package dev.requorum.resources.validation;

import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.Maps;
import dev.requorum.fabric8.TaskPodMetadata;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.TaskPodsSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What {@code spec.taskPods} asks of the pods that run once. An invalid value counts as not given,
 * so that it keeps no backup and no restore from starting.
 *
 * @param scratchClass the StorageClass for scratch space; empty for the disk of the node
 * @param scratchSize empty if it follows from the database
 * @param refusal the first field that is invalid, and what is valid; empty if there is none
 */
public record TaskPodsAsked(
    TaskPodMetadata metadata,
    Optional<String> scratchClass,
    Optional<Quantity> scratchSize,
    Optional<String> refusal) {

  private static final Quantity SMALLEST_SCRATCH = new Quantity("1Mi");
  private static final Map<String, Quantity> SMALLEST_RESOURCES =
      Map.of("cpu", new Quantity("1m"), "memory", new Quantity("64Mi"));

  public static TaskPodsAsked by(EtcdCluster cluster) {
    var given = requireNonNullElse(cluster.getSpec().taskPods, new TaskPodsSpec());
    var metadata = requireNonNullElse(given.metadata, new TaskPodsSpec.Metadata());
    var scratch = requireNonNullElse(given.scratch, new TaskPodsSpec.Scratch());
    Objections objections = new Objections();
    Map<String, String> labels =
        entries(metadata.labels, TaskPodsAsked::isLabel, objections, TaskPodsSpec.INVALID_LABELS);
    Map<String, String> annotations =
        entries(
            metadata.annotations,
            (key, any) -> key.matches(TaskPodsSpec.KEY),
            objections,
            TaskPodsSpec.INVALID_ANNOTATIONS);
    Optional<String> scratchClass =
        value(
            scratch.storageClassName,
            name -> name.matches(TaskPodsSpec.CLASS_NAME),
            objections,
            TaskPodsSpec.INVALID_CLASS);
    Optional<Quantity> size =
        value(
            scratch.size,
            asked -> isAtLeast(asked, SMALLEST_SCRATCH),
            objections,
            TaskPodsSpec.INVALID_SIZE);
    var resources =
        resources(requireNonNullElse(given.resources, new TaskPodsSpec.Resources()), objections);
    return new TaskPodsAsked(
        new TaskPodMetadata(labels, annotations).withResources(resources),
        scratchClass,
        size,
        objections.first());
  }

  private static ResourceRequirements resources(
      TaskPodsSpec.Resources given, Objections objections) {
    String why = TaskPodsSpec.INVALID_RESOURCES;
    var limits = entries(given.limits, TaskPodsAsked::isResource, objections, why);
    var requests =
        entries(
            entries(given.requests, TaskPodsAsked::isResource, objections, why),
            (name, request) -> isAtLeast(limits.getOrDefault(name, request), request),
            objections,
            TaskPodsSpec.ABOVE_LIMIT);
    return new ResourceRequirements(List.of(), limits, requests);
  }

  private static boolean isResource(String name, Quantity amount) {
    Quantity least = SMALLEST_RESOURCES.get(name);
    return least != null && isAtLeast(amount, least);
  }

  private static boolean isLabel(String key, String value) {
    return !key.equals("controller")
        && key.matches(TaskPodsSpec.KEY)
        && value.matches(TaskPodsSpec.LABEL_VALUE);
  }

  private static boolean isAtLeast(Quantity amount, Quantity least) {
    try {
      return amount.compareTo(least) >= 0;
    } catch (IllegalArgumentException noQuantity) {
      return false;
    }
  }

  private static <T> Map<String, T> entries(
      @Nullable Map<String, T> given,
      BiPredicate<String, T> isValid,
      Objections objections,
      String why) {
    Map<String, T> all = requireNonNullElse(given, Map.of());
    var valid = Maps.filterEntries(all, entry -> isValid.test(entry.getKey(), entry.getValue()));
    objections.require(valid.size() == all.size(), why);
    return valid;
  }

  private static <T> Optional<T> value(
      @Nullable T given, Predicate<T> isValid, Objections objections, String why) {
    Optional<T> valid = Optional.ofNullable(given).filter(isValid);
    objections.require(given == null || valid.isPresent(), why);
    return valid;
  }
}
