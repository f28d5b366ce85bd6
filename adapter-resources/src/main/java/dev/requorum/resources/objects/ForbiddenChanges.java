package dev.requorum.resources.objects;

import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.validation.ClusterRequest;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;

/** What a valid manifest asks for that the existing cluster cannot become. */
record ForbiddenChanges(ClusterRequest request, Optional<StatefulSet> set) {

  /** Members without volumes are restarted only if two others have their data. */
  private static final int SMALLEST_TO_RESTART = 3;

  /** Names the first one, and what to do. */
  Optional<Ensured> first() {
    return ofVersion()
        .or(() -> set.map(EtcdContainer::of).map(EtcdContainer::serving).flatMap(this::ofTls))
        .map(why -> new Ensured.Refusal(Reason.INVALID_SPEC, why));
  }

  private Optional<String> ofVersion() {
    VersionChange change = new VersionChange(request, set);
    return change
        .refusal()
        .or(
            () ->
                change
                    .downgradeFrom()
                    .filter(from -> request.version().minor() < from.minor() && !canRestart())
                    .map(
                        from ->
                            "spec.version cannot go back in a cluster of fewer than %d members without spec.storageSpec, because they would lose their data when they restart. Undo the change, and set spec.size to %1$d first"
                                .formatted(SMALLEST_TO_RESTART)));
  }

  private boolean canRestart() {
    var asked = request.cluster().getSpec();
    return asked.storageSpec != null || asked.size >= SMALLEST_TO_RESTART;
  }

  /** The definition refuses to remove it, too, but it may be that of etcd-operator. */
  private Optional<String> ofTls(Serving now) {
    var asked = request.cluster().getSpec();
    if (asked.tls == null && now != Serving.PLAIN_TEXT) {
      return Optional.of(
          "spec.tls cannot be removed, because then anybody could read and change the data. Undo the change, or create a new cluster and copy the data");
    }
    boolean added = asked.tls != null && now == Serving.PLAIN_TEXT;
    if (added && !canRestart()) {
      return Optional.of(
          "spec.tls cannot be added to a cluster of fewer than %d members without spec.storageSpec, because they would lose their data when they restart. Undo the change, or set spec.size to %1$d first"
              .formatted(SMALLEST_TO_RESTART));
    }
    return Optional.empty();
  }
}
