package dev.requorum.resources.objects;

import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects of a cluster. Those that a watch knows may lack their content. */
record LiveObjects(
    Optional<HasMetadata> service, Optional<HasMetadata> state, Optional<StatefulSet> statefulSet) {

  /**
   * The first one of another owner. A human may have removed the owner reference of a cluster that
   * has lived. If it never did, the selector's labels alone prove nothing, and a state without its
   * StatefulSet would let members start on volumes that nobody has looked at.
   */
  Optional<HasMetadata> foreign(EtcdCluster cluster, boolean hasLived) {
    return Stream.of(service, state, statefulSet)
        .<HasMetadata>flatMap(Optional::stream)
        .filter(object -> !Ownership.isOwned(cluster, object))
        .filter(
            object ->
                hasLived
                    ? !Ownership.isOrphan(cluster, object)
                    : !Ownership.isLeft(cluster, object))
        .findFirst()
        .or(() -> leftState(cluster).filter(any -> !hasLived));
  }

  /**
   * Clears away what a restore of the namespace has brought back and a new cluster must not use.
   * Deletes the pods of former tasks, and leaves out a state without its StatefulSet, so that it is
   * written anew.
   */
  LiveObjects withoutLeftovers(ClusterApi api, boolean hasLived) {
    EtcdCluster cluster = api.cluster();
    if (hasLived || statefulSet.filter(set -> !Ownership.isLeft(cluster, set)).isPresent()) {
      return this;
    }
    new LeftTaskPods(api).delete(statefulSet.isPresent());
    return leftState(cluster).isPresent()
        ? new LiveObjects(service, Optional.empty(), statefulSet)
        : this;
  }

  private Optional<HasMetadata> leftState(EtcdCluster cluster) {
    return state.filter(found -> statefulSet.isEmpty() && Ownership.isLeft(cluster, found));
  }

  /** Restores lost owner references. */
  LiveObjects adopt(ClusterApi api) {
    return new LiveObjects(
        service.map(api::adopt), state.map(api::adopt), statefulSet.map(api::adopt));
  }
}
