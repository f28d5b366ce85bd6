package dev.requorum.fabric8.internal;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Deletes the claim of a member, if it still has the uid that was seen. */
public record ClaimRemoval(ApiServer api, ClusterRef cluster, String member, String uid) {

  /**
   * Deletes the claim of a former member. A pod that is created after the checks keeps the claim
   * until it ends, because Kubernetes protects claims in use.
   */
  public Outcome discard() {
    OptionalInt ordinal = cluster.ordinalOf(member);
    if (ordinal.isEmpty()) {
      return Outcome.refused("%s is no member of EtcdCluster %s".formatted(member, cluster));
    }
    ClusterReader objects = new ClusterReader(api, cluster);
    PersistentVolumeClaim claim = objects.claim(ClusterReader.claimName(member)).orElse(null);
    if (claim == null) {
      return Outcome.done();
    }
    Outcome another = Outcome.refused(name() + " is not the one of uid " + uid + " any more");
    if (!claim.getMetadata().getUid().equals(uid)) {
      return another;
    }
    if (objects.statefulSet().stream()
        .anyMatch(set -> StatefulSets.window(set).contains(ordinal.getAsInt()))) {
      return Outcome.refused("the StatefulSet runs ordinal " + ordinal.getAsInt());
    }
    if (objects.pod(member).isPresent()) {
      return Outcome.refused("Pod %s/%s exists".formatted(cluster.namespace(), member));
    }
    return claim.isMarkedForDeletion() || api.delete(claim, false) ? Outcome.done() : another;
  }

  /**
   * Deletes a claim whose volume is stranded or unwanted, and keeps the volume. A claim stays while
   * a pod uses it, so the pod goes too. The StatefulSet then creates both again.
   */
  public Outcome replace() {
    ClusterReader objects = new ClusterReader(api, cluster);
    PersistentVolumeClaim claim = objects.claim(ClusterReader.claimName(member)).orElse(null);
    if (claim == null || !claim.getMetadata().getUid().equals(uid)) {
      return Outcome.done();
    }
    String bound = Claims.volumeName(claim).orElse(null);
    if (bound == null) {
      return Outcome.refused(name() + " is bound to no volume");
    }
    Optional<Pod> pod = objects.pod(member);
    List<Node> nodes = api.nodes();
    Optional<PersistentVolume> volume = objects.persistentVolume(bound);
    if (!objects.reach(volume, pod, nodes).isStranded()) {
      if (!ClaimAnnotations.isUnwanted(claim)) {
        return Outcome.refused("a node in service can mount PersistentVolume " + bound + " by now");
      }
      Outcome budget =
          pod.map(live -> new PodRemoval(api, cluster, member, live.getMetadata().getUid()))
              .map(PodRemoval::rehearse)
              .orElseGet(Outcome::done);
      if (!budget.isDone()) {
        return budget;
      }
    }
    if (volume.isPresent() && !retain(volume.get())) {
      return Outcome.refused(
          "PersistentVolume " + bound + " was changed meanwhile, and is not kept yet");
    }
    api.delete(claim, false);
    pod.ifPresent(live -> api.delete(live, Nodes.isOrphaned(live, nodes)));
    return Outcome.done();
  }

  private boolean retain(PersistentVolume volume) {
    JsonPatch patch = new JsonPatch().set("/spec/persistentVolumeReclaimPolicy", "Retain");
    return "Retain".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())
        || api.patch("keep PersistentVolume " + volume.getMetadata().getName(), volume, patch);
  }

  private String name() {
    return "PersistentVolumeClaim " + cluster.namespace() + "/" + ClusterReader.claimName(member);
  }
}
