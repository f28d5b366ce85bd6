package dev.requorum.fabric8.internal;

import dev.requorum.fabric8.objects.DataPlace;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds settings of a StatefulSet and its state ConfigMap that could block a recovery. */
final class RecoveryRisks {

  private RecoveryRisks() {}

  /**
   * Returns a message for each risk.
   *
   * @param state empty if it is missing or cannot be read
   * @param elsewhere what {@link DataPlace} has found in pods, by their names
   */
  static List<String> of(
      ClusterRef cluster,
      StatefulSet set,
      Optional<ConfigMap> state,
      Map<String, String> elsewhere) {
    List<String> risks = new ArrayList<>();
    state
        .flatMap(live -> InitialClusterWriter.whyNotWritable(cluster, live, () -> Optional.of(set)))
        .ifPresent(risks::add);
    EtcdContainer etcd = EtcdContainer.of(set);
    new DataPlace(cluster, set)
        .ofTemplate()
        .map("A rebuild would not find the data: "::concat)
        .or(() -> ofAnyPod(elsewhere))
        .ifPresent(risks::add);
    // Pods that start in order cannot have a probe: the first would wait for a quorum for ever.
    if (etcd.container().getReadinessProbe() == null
        && !"OrderedReady".equals(set.getSpec().getPodManagementPolicy())) {
      risks.add(
          "etcd has no readinessProbe, so a member that restarts without a quorum counts as alive, and blocks a rebuild. Add one that gets /readyz");
    }
    if (!etcd.showsScheme()) {
      risks.add(
          "The pod template does not show whether etcd serves over TLS, so the operator uses plain text. Let --advertise-client-urls or ETCD_ADVERTISE_CLIENT_URLS begin with http:// or https://");
    }
    if (!"OnDelete".equals(set.getSpec().getUpdateStrategy().getType())) {
      risks.add(
          "Kubernetes restarts members when the pod template changes, even during a rebuild. Set spec.updateStrategy.type of the StatefulSet to OnDelete");
    }
    for (ManagedFieldsEntry entry : set.getMetadata().getManagedFields()) {
      List<String> fields = setBackBy(entry, set);
      if (!fields.isEmpty()) {
        risks.add(
            "The field manager %s sets %s of the StatefulSet, which undoes the steps of a rebuild. Set replicas and ordinals only when you create it, and the template only while no recovery is under way"
                .formatted(entry.getManager(), String.join(", ", fields)));
      }
    }
    return risks;
  }

  private static Optional<String> ofAnyPod(Map<String, String> elsewhere) {
    return elsewhere.entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(
            pod ->
                "A rebuild would not find the data of pod %s, which differs from the pod template: %s"
                    .formatted(pod.getKey(), pod.getValue()));
  }

  /**
   * A manager that applies a field sets it back with its next apply. One that updates the object
   * cannot be told from its creator until it has changed what the engine wrote.
   */
  private static List<String> setBackBy(ManagedFieldsEntry entry, StatefulSet set) {
    boolean applies =
        "Apply".equals(entry.getOperation())
            && (owns(entry, "replicas") || owns(entry, "ordinals"));
    OrdinalWindow now = StatefulSets.window(set);
    OrdinalWindow written = StatefulSets.windowWritten(set);
    boolean armed = StatefulSets.annotation(set, StatefulSets.ARMED_FOR).isPresent();
    return Stream.of(
            Map.entry("ordinals", written.start() != now.start()),
            Map.entry("replicas", written.replicas() != now.replicas()),
            Map.entry("template", armed && !EtcdContainer.of(set).isForced()))
        .filter(changed -> (applies || changed.getValue()) && owns(entry, changed.getKey()))
        .map(changed -> "spec." + changed.getKey())
        .toList();
  }

  /** To own an object without any of its fields means only to have created it. */
  private static boolean owns(ManagedFieldsEntry entry, String field) {
    return entry.getFieldsV1() != null
        && entry.getFieldsV1().getAdditionalProperties().get("f:spec") instanceof Map<?, ?> spec
        && spec.get("f:" + field) instanceof Map<?, ?> inner
        && (field.equals("replicas") || !inner.isEmpty());
  }
}
