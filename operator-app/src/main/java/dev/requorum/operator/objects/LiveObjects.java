package dev.requorum.operator.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects of a cluster as the API server has them.
 *
 * @param service empty also if it was not looked for
 * @param state without its content, if a watch knows it
 */
record LiveObjects(
    Optional<Service> service, Optional<HasMetadata> state, Optional<StatefulSet> statefulSet) {

  Stream<HasMetadata> all() {
    return Stream.of(service, state, statefulSet).flatMap(Optional::stream);
  }
}
