package dev.requorum.fabric8.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.Optional;

/** Tells which resource an object belongs to, by its owner references. */
public final class Owners {

  private Owners() {}

  public static Optional<OwnerReference> controller(HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }

  public static boolean isControlledBy(String uid, HasMetadata object) {
    return controller(object).filter(owner -> owner.getUid().equals(uid)).isPresent();
  }

  /** The reference by which a resource is the controller of an object. */
  public static OwnerReference controlledBy(HasMetadata owner) {
    var metadata = owner.getMetadata();
    return new OwnerReference(
        owner.getApiVersion(), true, true, owner.getKind(), metadata.getName(), metadata.getUid());
  }

  /**
   * That an object of another owner has a name that a cluster of this kind needs, and what to do.
   */
  public static String nameTaken(HasMetadata object, String kind) {
    String owner =
        controller(object)
            .map(one -> "%s %s (uid %s)".formatted(one.getKind(), one.getName(), one.getUid()))
            .orElse("no controller");
    return "%s belongs to %s, but the cluster needs that name. Use another name for the %s, or for that object"
        .formatted(describe(object), owner, kind);
  }

  public static String describe(HasMetadata object) {
    ObjectMeta metadata = object.getMetadata();
    return "%s %s/%s".formatted(object.getKind(), metadata.getNamespace(), metadata.getName());
  }
}
