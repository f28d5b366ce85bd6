package dev.requorum.e2e.world;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The persistent volumes of a world, which the controller manager provisions as directories. All
 * nodes reach those of the StorageClass {@code standard}. Those of {@code local} belong to the node
 * of their first pod, and have only the room that their claim asked for. Those of {@code growing}
 * have such a limit, too, and can be expanded.
 */
final class Disks {
  private static final String STANDARD = "standard";
  private static final String LOCAL = "local";
  private static final String GROWING = "growing";

  private final WorldApi api;
  private final Set<Path> limited = new HashSet<>();

  Disks(WorldApi api) {
    this.api = api;
    for (String name : List.of(STANDARD, LOCAL, GROWING)) {
      String manifest =
          """
          apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata: {name: %s, annotations: {storageclass.kubernetes.io/is-default-class: "%s"}}
          provisioner: kubernetes.io/host-path
          allowVolumeExpansion: %s
          """;
      api.client
          .resource(manifest.formatted(name, name.equals(STANDARD), name.equals(GROWING)))
          .create();
    }
  }

  /** Empty unless the claim is bound, and not marked for deletion. */
  Optional<PersistentVolume> usableVolume(String namespace, String claim) {
    return api.find(PersistentVolumeClaim.class, namespace, claim)
        .filter(one -> !one.isMarkedForDeletion() && "Bound".equals(one.getStatus().getPhase()))
        .flatMap(this::volume);
  }

  private Optional<PersistentVolume> volume(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getSpec().getVolumeName())
        .map(name -> api.client.persistentVolumes().withName(name).get());
  }

  /** Empty unless the claim is bound to a volume that was provisioned here. */
  Optional<Path> directory(String namespace, String claim) {
    return api.find(PersistentVolumeClaim.class, namespace, claim)
        .flatMap(this::volume)
        .flatMap(this::mount);
  }

  private synchronized Optional<Path> mount(PersistentVolume volume) {
    var source = volume.getSpec().getHostPath();
    if (source == null || !source.getPath().startsWith("/tmp/")) {
      return Optional.empty();
    }
    Path directory = Layout.DISKS.resolve(source.getPath().substring("/tmp/".length()));
    if (Set.of(LOCAL, GROWING).contains(String.valueOf(volume.getSpec().getStorageClassName()))
        && limited.add(directory)) {
      long bytes = volume.getSpec().getCapacity().get("storage").getNumericalAmount().longValue();
      Command.run("mount", "-t", "tmpfs", "-o", "size=" + bytes, "tmpfs", directory.toString());
    }
    return Optional.of(directory);
  }

  /** Gives a claim of the class {@code growing} the size that it asks for, as a node would. */
  void expand(PersistentVolumeClaim claim) {
    Quantity asked = claim.getSpec().getResources().getRequests().get("storage");
    Quantity has = claim.getStatus().getCapacity().get("storage");
    if (GROWING.equals(claim.getSpec().getStorageClassName())
        && has != null
        && has.compareTo(asked) < 0) {
      volume(claim)
          .flatMap(this::mount)
          .ifPresent(
              directory ->
                  Command.run(
                      "mount",
                      "-o",
                      "remount,size=" + asked.getNumericalAmount().longValue(),
                      directory.toString()));
      String patch = "{\"status\": {\"capacity\": {\"storage\": \"%s\"}}}".formatted(asked);
      api.client
          .resource(claim)
          .subresource("status")
          .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }
  }

  /** Understands only an affinity with one {@code In}. */
  static boolean isReachable(PersistentVolume volume, Node node) {
    var affinity = volume.getSpec().getNodeAffinity();
    if (affinity == null) {
      return true;
    }
    var in = affinity.getRequired().getNodeSelectorTerms().get(0).getMatchExpressions().get(0);
    return in.getValues().contains(node.getMetadata().getLabels().get(in.getKey()));
  }

  /** Ties a local volume to the node, unless it has one. */
  void tie(PersistentVolume volume, String node) {
    if (LOCAL.equals(volume.getSpec().getStorageClassName())
        && volume.getSpec().getNodeAffinity() == null) {
      String patch =
          """
          {"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
            {"key": "kubernetes.io/hostname", "operator": "In", "values": ["%s"]}]}]}}}}
          """;
      api.client
          .resource(volume)
          .patch(PatchContext.of(PatchType.JSON_MERGE), patch.formatted(node));
    }
  }
}
