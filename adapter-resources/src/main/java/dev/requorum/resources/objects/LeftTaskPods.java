package dev.requorum.resources.objects;

import com.google.common.collect.Maps;
import dev.requorum.fabric8.Fabric8Restoration;
import dev.requorum.fabric8.task.Task;
import dev.requorum.fabric8.task.TaskPod;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The pods of a former cluster's tasks, which a restore of the namespace has brought back without
 * owners. They follow that cluster's orders, have no data, and take names that this one needs.
 */
record LeftTaskPods(ClusterApi api) {

  private static final List<String> TASKS =
      Stream.of(
              Task.BACKUP,
              Task.LOG,
              Task.RESTORE_CHECK,
              Task.KEY_RESTORE,
              Task.READING,
              Task.DATA_CHECK)
          .map(Task::component)
          .toList();

  private static final String COMPONENT = "app.kubernetes.io/component";

  /**
   * @param hasStatefulSet if that was restored, too, nobody waits for the pods that read former
   *     data, and they would keep the claims
   */
  void delete(boolean hasStatefulSet) {
    String cluster = api.cluster().name();
    Map<String, String> ofAnyTask =
        Maps.filterKeys(TaskPod.labels("", cluster), key -> !key.equals(COMPONENT));
    Stream.of(
            new LabelSelector(
                List.of(new LabelSelectorRequirement(COMPONENT, "In", TASKS)), ofAnyTask),
            new LabelSelector(List.of(), Map.of(Fabric8Restoration.LABEL, cluster)))
        .flatMap(selector -> api.pods(cluster, selector).stream())
        .filter(pod -> isLeft(pod) || (hasStatefulSet && readsFormerData(pod)))
        .forEach(api::deleteIfUnchanged);
  }

  private boolean readsFormerData(Pod pod) {
    return Ownership.isOwned(api.cluster(), pod)
        && Task.DATA_CHECK.component().equals(pod.getMetadata().getLabels().get(COMPONENT));
  }

  private boolean isLeft(Pod pod) {
    return pod.getMetadata().getOwnerReferences().isEmpty()
        && pod.getMetadata().getName().startsWith(api.cluster().name() + "-");
  }
}
