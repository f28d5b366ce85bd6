package dev.requorum.operator.certificates;

import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.Ownership;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** An object with a name that the cluster needs belongs to another owner. */
final class NameTakenException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  NameTakenException(HasMetadata foreign) {
    super(Ownership.nameTaken(foreign));
  }

  /** Returns the object if the cluster owns it, and throws otherwise. */
  static <T extends HasMetadata> T unlessOwned(EtcdCluster cluster, T live) {
    if (!Ownership.isOwned(cluster, live)) {
      throw new NameTakenException(live);
    }
    return live;
  }
}
