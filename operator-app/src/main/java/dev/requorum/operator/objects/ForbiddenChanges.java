package dev.requorum.operator.objects;

import dev.requorum.core.release.EtcdRelease;
import dev.requorum.core.release.UpgradePath;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.operator.api.EtcdClusterStatus;
import dev.requorum.operator.spec.ClusterRequest;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Serving;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a valid manifest asks for that the existing cluster cannot become.
 *
 * @param etcd in the template of the StatefulSet
 */
record ForbiddenChanges(ClusterRequest request, Optional<EtcdContainer> etcd) {

  /** Members without volumes are restarted only if two others have their data. */
  private static final int SMALLEST_TO_RESTART = 3;

  /** Names the first one, and what to do. */
  Optional<Ensured> first() {
    return ofVersion()
        .or(() -> etcd.map(EtcdContainer::serving).flatMap(this::ofTls))
        .map(why -> new Ensured.Refusal(Reason.INVALID_SPEC, why));
  }

  /** The version that the StatefulSet already has is never refused. */
  private Optional<String> ofVersion() {
    Optional<EtcdRelease> now = etcd.flatMap(EtcdContainer::imageTag).flatMap(EtcdRelease::parse);
    return now.equals(Optional.of(request.version()))
        ? Optional.empty()
        : UpgradePath.refusal(request.version(), versions(request.cluster().getStatus()));
  }

  /** What the members run, or ran when they last answered. */
  private static List<String> versions(EtcdClusterStatus status) {
    if (status == null) {
      return List.of();
    }
    Stream<String> members =
        Stream.ofNullable(status.members).flatMap(List::stream).map(member -> member.version);
    return Stream.concat(members, Stream.of(status.currentVersion))
        .filter(Objects::nonNull)
        .toList();
  }

  /** The definition refuses to remove it, too, but it may be that of etcd-operator. */
  private Optional<String> ofTls(Serving now) {
    var asked = request.cluster().getSpec();
    if (asked.tls == null && now != Serving.PLAIN_TEXT) {
      return Optional.of(
          "spec.tls cannot be removed, because then anybody could read and change the data. Undo the change, or create a new cluster and copy the data");
    }
    boolean added = asked.tls != null && now == Serving.PLAIN_TEXT;
    if (added && asked.storageSpec == null && asked.size < SMALLEST_TO_RESTART) {
      return Optional.of(
          "spec.tls cannot be added to a cluster of fewer than %d members without spec.storageSpec, because they would lose their data when they restart. Undo the change, or set spec.size to %1$d first"
              .formatted(SMALLEST_TO_RESTART));
    }
    return Optional.empty();
  }
}
