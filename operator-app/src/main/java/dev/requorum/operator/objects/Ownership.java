package dev.requorum.operator.objects;

import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.ports.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Map;
import java.util.Optional;

/** Tells which cluster an object belongs to, by its owner reference and its labels. */
public final class Ownership {

  // the labels by which the objects of a cluster are selected
  public static final String APP = "app";
  public static final String CONTROLLER = "controller";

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

  /** Whether the object has the labels of the cluster but no controller. */
  public static boolean isOrphan(EtcdCluster cluster, HasMetadata object) {
    return Owners.controller(object).isEmpty() && isLabelled(cluster, object);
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

  public static Ensured nameRefused(HasMetadata foreign) {
    return new Ensured.Refusal(Reason.NAME_TAKEN, nameTaken(foreign));
  }

  /** That an object of another owner has a name that the cluster needs, and what to do. */
  public static String nameTaken(HasMetadata object) {
    return Owners.nameTaken(object, HasMetadata.getKind(EtcdCluster.class));
  }
}
