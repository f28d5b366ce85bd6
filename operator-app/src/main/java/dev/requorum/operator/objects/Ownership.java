package dev.requorum.operator.objects;

import dev.requorum.fabric8.internal.ClaimAnnotations;
import dev.requorum.fabric8.internal.JsonPatch;
import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells which cluster an object belongs to, by its owner reference and its labels. */
public final class Ownership {

  // the labels by which the objects of a cluster are selected
  public static final String APP = "app";
  public static final String CONTROLLER = "controller";

  static final Set<String> LABELS = Set.of(APP, CONTROLLER);

  private Ownership() {}

  public static Map<String, String> selector(EtcdCluster cluster) {
    return Map.of(APP, cluster.name(), CONTROLLER, cluster.name());
  }

  /** The metadata of an object of the cluster. Kubernetes deletes the object with the cluster. */
  public static ObjectMeta metadata(EtcdCluster cluster, String name) {
    return new ObjectMetaBuilder()
        .withNamespace(cluster.namespace())
        .withName(name)
        .withLabels(selector(cluster))
        .withOwnerReferences(reference(cluster))
        .build();
  }

  /** The owner reference of an object that another controller writes. */
  public static OwnerReference dependence(EtcdCluster cluster) {
    return new OwnerReferenceBuilder()
        .withApiVersion(cluster.getApiVersion())
        .withKind(cluster.getKind())
        .withName(cluster.name())
        .withUid(cluster.uid())
        .build();
  }

  private static OwnerReference reference(EtcdCluster cluster) {
    return dependence(cluster).edit().withController(true).withBlockOwnerDeletion(true).build();
  }

  /** Whether the cluster is the controller of the object. */
  public static boolean isOwned(EtcdCluster cluster, HasMetadata object) {
    return controller(object).filter(owner -> owner.getUid().equals(cluster.uid())).isPresent();
  }

  /**
   * Whether the object has the labels of the cluster but no controller, because a human removed the
   * owner reference. If the cluster never lived, the labels alone prove nothing.
   */
  static boolean isOrphan(EtcdCluster cluster, HasMetadata object) {
    return controller(object).isEmpty() && isLabelled(cluster, object);
  }

  /** Whether the object has the labels of the cluster. */
  static boolean isLabelled(EtcdCluster cluster, HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels != null && labels.entrySet().containsAll(selector(cluster).entrySet());
  }

  /** Whether the claim is annotated with the uid of the cluster. */
  static boolean hasDataOf(EtcdCluster cluster, PersistentVolumeClaim claim) {
    return ClaimAnnotations.of(claim).cluster().equals(Optional.of(cluster.uid()));
  }

  /** Restores lost owner references, and returns whether there were any. */
  static boolean adopt(ClusterApi api, Stream<HasMetadata> objects) {
    List<HasMetadata> orphans = objects.filter(object -> !isOwned(api.cluster(), object)).toList();
    for (HasMetadata orphan : orphans) {
      List<OwnerReference> owners = new ArrayList<>(orphan.getMetadata().getOwnerReferences());
      owners.removeIf(owner -> owner.getUid().equals(api.cluster().uid()));
      owners.add(reference(api.cluster()));
      api.patch(orphan, new JsonPatch().set("/metadata/ownerReferences", owners));
    }
    return !orphans.isEmpty();
  }

  /** That an object of another owner has a name that the cluster needs, and what to do. */
  public static String nameTaken(HasMetadata object) {
    String owner =
        controller(object)
            .map(one -> "%s %s (uid %s)".formatted(one.getKind(), one.getName(), one.getUid()))
            .orElse("no controller");
    return "%s belongs to %s, but the cluster needs that name. Delete that object, or rename the EtcdCluster"
        .formatted(describe(object), owner);
  }

  public static String describe(HasMetadata object) {
    ObjectMeta metadata = object.getMetadata();
    return "%s %s/%s".formatted(object.getKind(), metadata.getNamespace(), metadata.getName());
  }

  private static Optional<OwnerReference> controller(HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }
}
