package dev.requorum.fabric8.controlplane;

import static dev.requorum.fabric8.controlplane.Kubectl.patch;
import static dev.requorum.fabric8.controlplane.Manifests.parse;

import dev.requorum.fabric8.objects.StatefulSets;
import io.fabric8.kubernetes.api.model.Binding;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plays scheduler, kubelets and provisioner. Each pod has its own node, in its own zone. */
record Kubelets(Kubectl kubectl) {

  static final String HOSTNAME = "kubernetes.io/hostname";
  static final String ZONE = "topology.kubernetes.io/zone";

  /** Does what is due. Returns what is still missing; empty if exactly the wanted pods run. */
  Optional<String> act() {
    StatefulSet set = kubectl.set().get();
    List<String> missing = new ArrayList<>();
    StatefulSets.window(set).ordinals().forEach(i -> missing.add(kubectl.cluster().memberName(i)));
    for (Pod pod : kubectl.list(Pod.class)) {
      String name = pod.getMetadata().getName();
      if (pod.isMarkedForDeletion()) {
        kubectl.pod(name).withGracePeriod(0).delete();
      } else if (!Readiness.isPodReady(pod)) {
        report(name, "Running", "running: {}");
      }
      if (pod.isMarkedForDeletion() || !missing.remove(name)) {
        missing.add("the end of " + name);
      }
    }
    for (PersistentVolumeClaim claim : kubectl.list(PersistentVolumeClaim.class)) {
      if (claim.isMarkedForDeletion()) {
        missing.add("the end of " + claim.getMetadata().getName());
      } else if (claim.getSpec().getVolumeName() == null) {
        provision(claim);
      }
    }
    boolean settled = missing.isEmpty() && StatefulSets.currentStatus(set).isPresent();
    return settled ? Optional.empty() : Optional.of(missing + ", " + set.getStatus());
  }

  /** Reports the state of the pod's container. One that waits was restarted once more. */
  void report(String name, String phase, String state) {
    Pod pod = kubectl.pod(name).require();
    if (pod.getSpec().getNodeName() == null) {
      String node = "node-of-" + kubectl.cluster().namespace() + "-" + name;
      register(node, node);
      kubectl.draft(Binding.class, name, "target: {kind: Node, name: %s}", node).create();
    }
    int restarts =
        pod.getStatus().getContainerStatuses().stream()
            .mapToInt(one -> one.getRestartCount())
            .sum();
    patch(
        kubectl.pod(name),
        """
        status: {phase: %s, podIP: 10.1.2.3, conditions: [{type: Ready, status: '%s'}],
          containerStatuses: [{name: %s, restartCount: %d, state: {%s}}]}
        """,
        phase,
        state.startsWith("running") ? "True" : "False",
        pod.getSpec().getContainers().get(0).getName(),
        state.startsWith("waiting") ? restarts + 1 : restarts,
        state);
  }

  /** A node joins and reports, unless it exists. */
  static void register(String node, String zone) {
    String fields = "metadata: {name: %s}, status: {conditions: [{type: Ready, status: 'True'}]}";
    Node ready = parse(Node.class, fields, node);
    ready.getMetadata().setLabels(Map.of(HOSTNAME, node, ZONE, zone));
    ControlPlane.shared().admin().resource(ready).createOr(exists -> ready);
  }

  /** Binds the claim to a new volume that any node can mount. */
  private void provision(PersistentVolumeClaim claim) {
    var of = claim.getMetadata();
    String volume = "pvc-" + of.getUid();
    String spec =
        """
        spec: {accessModes: [ReadWriteOnce], capacity: {storage: 64Mi}, csi: {driver: disks, volumeHandle: %s},
          persistentVolumeReclaimPolicy: Delete, claimRef: {namespace: %s, name: %s, uid: %s}}
        """
            .formatted(volume, of.getNamespace(), of.getName(), of.getUid());
    kubectl.draft(PersistentVolume.class, volume, spec).create();
    patch(ControlPlane.shared().admin().resource(claim), "spec: {volumeName: %s}", volume);
    patch(ControlPlane.shared().admin().resource(claim), "status: {phase: Bound}");
  }
}
