package dev.requorum.fabric8;

import dev.requorum.fabric8.task.AzureIdentity;
import dev.requorum.fabric8.task.TaskResources;
import dev.requorum.fabric8.task.TaskResult;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Map;
import java.util.TreeMap;

/**
 * The labels and annotations that the owner of a cluster gives to its pods that run once, for
 * example to keep them out of a service mesh. They do not get those of the members, by which the
 * owner's Services and affinities would take them for members.
 */
public record TaskPodMetadata(Map<String, String> labels, Map<String, String> annotations) {

  public TaskPodMetadata {
    labels = Map.copyOf(labels);
    annotations = Map.copyOf(annotations);
  }

  public static TaskPodMetadata none() {
    return new TaskPodMetadata(Map.of(), Map.of());
  }

  /**
   * Returns a copy that also sets {@code cpu} and {@code memory} of the containers that run the
   * operator's image. Containers that have the resources of a member keep them.
   */
  public TaskPodMetadata withResources(ResourceRequirements resources) {
    return new TaskPodMetadata(labels, TaskResources.annotate(annotations, resources));
  }

  /**
   * Adds them to the metadata of a pod, the labels that its containers need, and the name of the
   * container that has its result. What the pod has already stays as it is. Also gives the
   * {@linkplain #withResources resources} to the containers in {@code spec}.
   */
  public void addTo(ObjectMeta pod, PodSpec spec) {
    TaskResources.apply(annotations, spec);
    pod.setLabels(merged(labels, merged(AzureIdentity.labels(spec), pod.getLabels())));
    pod.setAnnotations(
        merged(annotations, merged(TaskResult.annotations(spec), pod.getAnnotations())));
  }

  private static Map<String, String> merged(Map<String, String> given, Map<String, String> own) {
    Map<String, String> all = new TreeMap<>(given);
    all.putAll(own);
    return all;
  }
}
