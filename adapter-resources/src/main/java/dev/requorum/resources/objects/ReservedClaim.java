package dev.requorum.resources.objects;

import com.google.common.base.Strings;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.StorageSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A claim that waits for the data of {@code spec.bootstrap}. It may have a volume, but no member
 * has ever run on it: its annotation is removed before there is a StatefulSet. The annotation
 * outlives the EtcdCluster, so the next one of that name does not take the claim for data.
 */
final class ReservedClaim {

  /** Its value is the size and the class that the manifest asked for. */
  static final String ANNOTATION = "operator.etcd.io/reserved-for-bootstrap";

  private ReservedClaim() {}

  static boolean is(PersistentVolumeClaim claim) {
    return claim.getMetadata().getAnnotations().containsKey(ANNOTATION);
  }

  /** Whether the manifest still asks for such a claim. */
  static boolean fits(PersistentVolumeClaim claim, EtcdCluster cluster) {
    return asked(cluster).equals(claim.getMetadata().getAnnotations().get(ANNOTATION));
  }

  /** As the StatefulSet would make it. */
  static void create(ClusterApi api, String name) {
    EtcdCluster cluster = api.cluster();
    PersistentVolumeClaim claim = ClaimTemplate.of(cluster.getSpec().storageSpec);
    claim.setMetadata(Ownership.metadata(cluster, name));
    claim.getMetadata().setOwnerReferences(List.of()); // data outlives its cluster
    claim
        .getMetadata()
        .setAnnotations(
            Map.of(ANNOTATION, asked(cluster), ClaimAnnotations.CLUSTER, cluster.uid()));
    api.create(claim);
  }

  static void reserve(ClusterApi api, PersistentVolumeClaim claim) {
    Map<String, String> annotations = new HashMap<>(claim.getMetadata().getAnnotations());
    annotations.put(ANNOTATION, asked(api.cluster()));
    api.patch(claim, new JsonPatch().set("/metadata/annotations", annotations));
  }

  /** Makes it a claim like one that the StatefulSet has just made. */
  static void release(ClusterApi api, PersistentVolumeClaim claim) {
    Map<String, String> annotations = new HashMap<>(claim.getMetadata().getAnnotations());
    annotations
        .keySet()
        .removeAll(List.of(ANNOTATION, ClaimTries.ANNOTATION, ClaimAnnotations.CLUSTER));
    api.patch(claim, new JsonPatch().set("/metadata/annotations", annotations));
  }

  private static String asked(EtcdCluster cluster) {
    StorageSpec storage = cluster.getSpec().storageSpec;
    return storage == null
        ? ""
        : "%s %s"
            .formatted(storage.volumeSizeRequest, Strings.nullToEmpty(storage.storageClassName))
            .strip();
  }
}
