package dev.requorum.e2e.world;

import com.google.common.base.Strings;
import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Binds a pod as soon as its claims are bound: to the node with the fewest pods of the same owner,
 * then with the fewest pods. It looks at nodeSelector and volumes, and avoids all tainted nodes.
 */
final class Scheduler {
  private final WorldApi api;
  private final Disks disks;

  /** The cache shows a binding only later. */
  private final Map<String, String> nodeByUid = new HashMap<>();

  Scheduler(WorldApi api, Disks disks) {
    this.api = api;
    this.disks = disks;
  }

  void placeAll() {
    for (Pod pod : api.pods.getStore().list()) {
      if (nodeOf(pod).isEmpty() && !pod.isMarkedForDeletion()) {
        api.unlessGone(() -> place(pod));
      }
    }
  }

  static boolean takesPods(Node node) {
    return Readiness.isNodeReady(node) && node.getSpec().getTaints().isEmpty();
  }

  private String nodeOf(Pod pod) {
    return nodeByUid.getOrDefault(
        pod.getMetadata().getUid(), Strings.nullToEmpty(pod.getSpec().getNodeName()));
  }

  private void place(Pod pod) {
    List<PersistentVolume> volumes = new ArrayList<>();
    for (Volume volume : pod.getSpec().getVolumes()) {
      if (volume.getPersistentVolumeClaim() != null) {
        String claim = volume.getPersistentVolumeClaim().getClaimName();
        var bound = disks.usableVolume(pod.getMetadata().getNamespace(), claim);
        if (bound.isEmpty()) {
          return;
        }
        volumes.add(bound.get());
      }
    }
    var selector = pod.getSpec().getNodeSelector().entrySet();
    Optional<String> chosen =
        api.nodes.getStore().list().stream()
            .filter(Scheduler::takesPods)
            .filter(node -> node.getMetadata().getLabels().entrySet().containsAll(selector))
            .filter(node -> volumes.stream().allMatch(volume -> Disks.isReachable(volume, node)))
            .map(node -> node.getMetadata().getName())
            .min(
                Comparator.comparing((String node) -> siblingsOn(node, pod))
                    .thenComparing(node -> podsOn(node).count())
                    .thenComparing(Comparator.naturalOrder()));
    if (chosen.isPresent()) {
      volumes.forEach(volume -> disks.tie(volume, chosen.get()));
      bind(pod.getMetadata(), chosen.get());
    } else if (pod.getStatus().getConditions().isEmpty()) {
      var condition = new PodConditionBuilder().withType("PodScheduled").withStatus("False");
      condition.withReason("Unschedulable").withMessage("no node fits the pod");
      api.patchStatus(pod, Map.of("conditions", List.of(condition.build())));
    }
  }

  private Stream<Pod> podsOn(String node) {
    return api.pods.getStore().list().stream().filter(pod -> nodeOf(pod).equals(node));
  }

  private long siblingsOn(String node, Pod pod) {
    var owners = pod.getMetadata().getOwnerReferences();
    return podsOn(node)
        .filter(one -> one.getMetadata().getOwnerReferences().equals(owners))
        .count();
  }

  private void bind(ObjectMeta pod, String node) {
    BindingBuilder binding = new BindingBuilder();
    binding.withNewMetadata().withName(pod.getName()).withUid(pod.getUid()).endMetadata();
    binding.withNewTarget().withKind("Node").withName(node).endTarget();
    api.client.bindings().inNamespace(pod.getNamespace()).resource(binding.build()).create();
    nodeByUid.put(pod.getUid(), node);
  }
}
