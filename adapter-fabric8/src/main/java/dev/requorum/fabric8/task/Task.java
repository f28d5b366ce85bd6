package dev.requorum.fabric8.task;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.TaskCommands;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The kinds of pod that work for a cluster. Each is described by the end of its name, and by what
 * it takes from the members' pods in addition to what {@link TaskPod#TaskPod(PodSpec) all take}.
 * The caller adds the containers to {@link #draft}, and passes the result to {@link #pod}.
 */
public enum Task {
  RESTORE("restore", Takes.values()),
  BOOTSTRAP("bootstrap", Takes.values()),
  READING("disk", Takes.NODE_SELECTOR, Takes.NODE_AFFINITY, Takes.PRIORITY, Takes.OTHER_SETTINGS),
  DATA_CHECK(TaskCommands.CHECK_DATA, Takes.NODE_SELECTOR, Takes.NODE_AFFINITY, Takes.PRIORITY),
  REMOVAL(TaskCommands.REMOVE_DIRECTORY, Takes.PRIORITY),
  BACKUP("backup", Takes.NODE_SELECTOR),
  LOG("log", Takes.NODE_SELECTOR, Takes.PRIORITY),
  RESTORE_CHECK("restore-check"),
  LISTING("backups", Takes.NODE_SELECTOR),
  KEY_RESTORE("keys", Takes.NODE_SELECTOR),
  HISTORY("history", Takes.NODE_SELECTOR);

  /** No task takes an affinity to other pods, which could keep it from a member's node. */
  private enum Takes {
    NODE_SELECTOR,
    NODE_AFFINITY,
    TOPOLOGY_SPREAD,
    PRIORITY,
    /** Such as the runtime class and the settings of DNS. */
    OTHER_SETTINGS
  }

  private final String component;
  private final Set<Takes> takes;

  Task(String component, Takes... takes) {
    this.component = component;
    this.takes = Set.of(takes);
  }

  public String component() {
    return component;
  }

  /** The name of its pod, for the cluster or the member of this name. */
  public String podName(String subject) {
    return subject + "-" + component;
  }

  /** No Service and no StatefulSet takes a pod with these for a member. */
  public Map<String, String> labels(ClusterRef cluster) {
    return switch (this) {
      case RESTORE, BOOTSTRAP ->
          Map.of("app.kubernetes.io/name", "etcd-restore", RestorePod.LABEL, cluster.name());
      case READING, DATA_CHECK, REMOVAL, BACKUP, LOG, RESTORE_CHECK, KEY_RESTORE ->
          TaskPod.labels(component, cluster.name());
      case LISTING, HISTORY -> Map.of();
    };
  }

  /** A pod without containers and volumes, with what this kind takes from the members. */
  public TaskPod draft(PodSpec members) {
    TaskPod pod =
        takes.contains(Takes.OTHER_SETTINGS) ? TaskPod.copyOf(members) : new TaskPod(members);
    Optional<Affinity> toNodes =
        taken(Takes.NODE_AFFINITY, members)
            .map(PodSpec::getAffinity)
            .map(Affinity::getNodeAffinity)
            .map(nodes -> new Affinity(nodes, null, null));
    withoutMember(pod.spec())
        .withAffinity(toNodes.orElse(null))
        .withNodeSelector(
            taken(Takes.NODE_SELECTOR, members).map(PodSpec::getNodeSelector).orElse(Map.of()))
        .withPriorityClassName(
            taken(Takes.PRIORITY, members).map(PodSpec::getPriorityClassName).orElse(null))
        .withTopologySpreadConstraints(
            taken(Takes.TOPOLOGY_SPREAD, members)
                .map(PodSpec::getTopologySpreadConstraints)
                .orElse(List.of()));
    return pod;
  }

  private Optional<PodSpec> taken(Takes setting, PodSpec members) {
    return Optional.of(members).filter(any -> takes.contains(setting));
  }

  private static PodSpecBuilder withoutMember(PodSpecBuilder spec) {
    return spec.withInitContainers(List.of())
        .withContainers(List.of())
        .withVolumes(List.of())
        .withNodeName(null)
        .withHostname(null)
        .withSubdomain(null);
  }

  /**
   * The pod, named after the cluster. It lacks the {@link dev.requorum.fabric8.TaskPodMetadata}.
   */
  public PodBuilder pod(
      ClusterRef cluster, OwnerReference owner, Map<String, String> annotations, PodSpec spec) {
    return new PodBuilder()
        .withNewMetadata()
        .withNamespace(cluster.namespace())
        .withName(podName(cluster.name()))
        .withLabels(labels(cluster))
        .withAnnotations(annotations)
        .withOwnerReferences(owner)
        .endMetadata()
        .withSpec(spec);
  }
}
