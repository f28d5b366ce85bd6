package dev.requorum.resources.objects;

import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.ports.Reason;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells which cluster an object belongs to, by its owner reference and its labels. */
public final class Ownership {

  // the labels by which the objects of a cluster are selected
  public static final String APP = "app";
  public static final String CONTROLLER = "controller";

  /**
   * Names the cluster that an object was made for. Unlike an owner reference, it survives a backup
   * of the namespace, and unlike the labels above, no other program sets it.
   */
  static final String CLUSTER = "operator.etcd.io/cluster";

  /** Tells a copy of another namespace's object. */
  private static final String NAMESPACE = "operator.etcd.io/cluster-namespace";

  private Ownership() {}

  public static Map<String, String> selector(EtcdCluster cluster) {
    return Map.of(APP, cluster.name(), CONTROLLER, cluster.name());
  }

  /** The labels by which the cluster recognizes an object that has lost its owner. */
  static Map<String, String> origin(EtcdCluster cluster) {
    return Map.of(CLUSTER, cluster.name(), NAMESPACE, cluster.namespace());
  }

  /** The metadata of an object of the cluster. Kubernetes deletes the object with the cluster. */
  public static ObjectMeta metadata(EtcdCluster cluster, String name) {
    return new ObjectMetaBuilder()
        .withNamespace(cluster.namespace())
        .withName(name)
        .withLabels(selector(cluster))
        .addToLabels(origin(cluster))
        .withOwnerReferences(Owners.controlledBy(cluster))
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

  /** Whether the cluster is the controller of the object. */
  public static boolean isOwned(EtcdCluster cluster, HasMetadata object) {
    return Owners.isControlledBy(cluster.uid(), object);
  }

  /** Whether the object {@link #isLeft}, or has the selector's labels but no controller. */
  public static boolean isOrphan(EtcdCluster cluster, HasMetadata object) {
    return isLeft(cluster, object)
        || (Owners.controller(object).isEmpty() && isLabelled(cluster, object));
  }

  /** Whether the object was made for a cluster of this name and namespace, and has no owner now. */
  public static boolean isLeft(EtcdCluster cluster, HasMetadata object) {
    return cluster.name().equals(object.getMetadata().getLabels().get(CLUSTER))
        && otherNamespace(object).isEmpty()
        && isFreeFor(cluster, object);
  }

  /**
   * Whether the object has no controller. A Secret may also have a predecessor of the owner: the
   * garbage collector is about to delete it then, and nobody can make its key again.
   */
  private static boolean isFreeFor(HasMetadata owner, HasMetadata object) {
    return !object.isMarkedForDeletion()
        && Owners.controller(object).stream()
            .allMatch(one -> object instanceof Secret && isPredecessor(one, owner));
  }

  private static boolean isPredecessor(OwnerReference one, HasMetadata owner) {
    return hasNameOf(one, owner) && !one.getUid().equals(owner.getMetadata().getUid());
  }

  private static boolean hasNameOf(OwnerReference one, HasMetadata owner) {
    return one.getApiVersion().equals(owner.getApiVersion())
        && one.getKind().equals(owner.getKind())
        && one.getName().equals(owner.getMetadata().getName());
  }

  /** The owners of an object with this one as its controller, in the place of a predecessor. */
  public static List<OwnerReference> ownersWith(HasMetadata owner, HasMetadata object) {
    return Stream.concat(
            object.getMetadata().getOwnerReferences().stream()
                .filter(one -> !hasNameOf(one, owner)),
            Stream.of(Owners.controlledBy(owner)))
        .toList();
  }

  private static Optional<String> otherNamespace(HasMetadata object) {
    ObjectMeta its = object.getMetadata();
    return Optional.ofNullable(its.getLabels().get(NAMESPACE))
        .filter(named -> !named.equals(its.getNamespace()));
  }

  static boolean isLabelled(EtcdCluster cluster, HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels != null && labels.entrySet().containsAll(selector(cluster).entrySet());
  }

  /** Whether the claim is annotated with the uid of the cluster. */
  static boolean hasDataOf(EtcdCluster cluster, PersistentVolumeClaim claim) {
    return ClaimAnnotations.of(claim).cluster().equals(Optional.of(cluster.uid()));
  }

  /** Returns the object if the cluster owns it. Throws {@link NotWrittenException} otherwise. */
  public static <T extends HasMetadata> T requireOwned(EtcdCluster cluster, T object) {
    if (!isOwned(cluster, object)) {
      throw new NotWrittenException(nameRefused(object));
    }
    return object;
  }

  /** The same, but also returns an object that {@link #isLeft}. */
  public static <T extends HasMetadata> T requireOwnedOrLeft(EtcdCluster cluster, T object) {
    return isLeft(cluster, object) ? object : requireOwned(cluster, object);
  }

  public static Ensured nameRefused(HasMetadata foreign) {
    return new Ensured.Refusal(Reason.NAME_TAKEN, nameTaken(foreign));
  }

  /**
   * That an object of another owner has a name that the cluster needs, and what to do. It never
   * advises deleting the object, which may have the only copy of a key or of data.
   */
  public static String nameTaken(HasMetadata object) {
    Optional<OwnerReference> controller = Owners.controller(object);
    String owner =
        controller
            .map(one -> "%s %s (uid %s)".formatted(one.getKind(), one.getName(), one.getUid()))
            .or(() -> otherNamespace(object).map("a cluster in namespace "::concat))
            .orElse("no controller");
    boolean mayBeOurs =
        controller.isEmpty() && otherNamespace(object).isEmpty() && !(object instanceof Pod);
    return "%s belongs to %s, but the cluster needs that name. %s"
        .formatted(
            Owners.describe(object),
            owner,
            mayBeOurs
                ? "If it is this cluster's, label it %s=<cluster>; otherwise use another name for the EtcdCluster"
                    .formatted(CLUSTER)
                : "Use another name for the EtcdCluster, or for that object");
  }
}
