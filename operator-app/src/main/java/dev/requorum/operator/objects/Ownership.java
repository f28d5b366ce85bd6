package dev.requorum.operator.objects;

import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tells which cluster an object belongs to, by its owner reference and its labels. */
public final class Ownership {

  /**
   * Together with {@link #CONTROLLER}, the label by which the objects of a cluster are selected.
   */
  public static final String APP = "app";

  /** See {@link #APP}. */
  public static final String CONTROLLER = "controller";

  static final Set<String> LABELS = Set.of(APP, CONTROLLER);

  private Ownership() {}

  public static Map<String, String> selector(EtcdCluster cluster) {
    String name = cluster.getMetadata().getName();
    return Map.of(APP, name, CONTROLLER, name);
  }

  /** The metadata of an object of the cluster. Kubernetes deletes the object with the cluster. */
  public static ObjectMeta metadata(EtcdCluster cluster, String name) {
    return new ObjectMetaBuilder()
        .withNamespace(cluster.getMetadata().getNamespace())
        .withName(name)
        .withLabels(selector(cluster))
        .withOwnerReferences(reference(cluster))
        .build();
  }

  /** The owner reference of an object that another controller writes. */
  public static OwnerReference dependence(EtcdCluster cluster) {
    return new OwnerReferenceBuilder(reference(cluster))
        .withController(null)
        .withBlockOwnerDeletion(null)
        .build();
  }

  private static OwnerReference reference(EtcdCluster cluster) {
    return new OwnerReferenceBuilder()
        .withApiVersion(cluster.getApiVersion())
        .withKind(cluster.getKind())
        .withName(cluster.getMetadata().getName())
        .withUid(cluster.getMetadata().getUid())
        .withController(true)
        .withBlockOwnerDeletion(true)
        .build();
  }

  /** Whether the cluster is the controller of the object. */
  public static boolean isOwned(EtcdCluster cluster, HasMetadata object) {
    return controller(object)
        .filter(owner -> owner.getUid().equals(cluster.getMetadata().getUid()))
        .isPresent();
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

  /** A JSON merge patch that restores the owner reference on this version of the object. */
  static String adoption(EtcdCluster cluster, HasMetadata object) {
    OwnerReference ours = reference(cluster);
    List<OwnerReference> owners = new ArrayList<>(object.getMetadata().getOwnerReferences());
    owners.removeIf(owner -> owner.getUid().equals(ours.getUid()));
    owners.add(ours);
    return Serialization.asJson(
        Map.of(
            "metadata",
            Map.of(
                "resourceVersion",
                object.getMetadata().getResourceVersion(),
                "ownerReferences",
                owners)));
  }

  /** That an object of another owner has a name that the cluster needs, and what to do. */
  public static String nameTaken(HasMetadata object) {
    return "%s %s, but the cluster needs that name. Delete that object, or rename the EtcdCluster"
        .formatted(describe(object), ownerOf(object));
  }

  public static String describe(HasMetadata object) {
    return "%s %s/%s"
        .formatted(
            object.getKind(), object.getMetadata().getNamespace(), object.getMetadata().getName());
  }

  /** Who owns the object, in words. */
  private static String ownerOf(HasMetadata object) {
    return controller(object)
        .map(
            owner ->
                "belongs to %s %s (uid %s)"
                    .formatted(owner.getKind(), owner.getName(), owner.getUid()))
        .orElse("belongs to no controller");
  }

  private static Optional<OwnerReference> controller(HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }
}
