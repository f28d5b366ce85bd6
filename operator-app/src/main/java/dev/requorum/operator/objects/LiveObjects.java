package dev.requorum.operator.objects;

import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects of a cluster. Those that a watch knows may lack their content. */
record LiveObjects(
    Optional<HasMetadata> service, Optional<HasMetadata> state, Optional<StatefulSet> statefulSet) {

  /**
   * The first one of another owner. A human may have removed the owner reference of a cluster that
   * has lived. If it never did, its labels alone prove nothing.
   */
  Optional<HasMetadata> foreign(EtcdCluster cluster, boolean hasLived) {
    return Stream.of(service, state, statefulSet)
        .<HasMetadata>flatMap(Optional::stream)
        .filter(object -> !Ownership.isOwned(cluster, object))
        .filter(object -> !(hasLived && Ownership.isOrphan(cluster, object)))
        .findFirst();
  }

  /** Restores lost owner references. */
  LiveObjects adopt(ClusterApi api) {
    return new LiveObjects(
        service.map(api::adopt), state.map(api::adopt), statefulSet.map(api::adopt));
  }
}
