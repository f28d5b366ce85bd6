package dev.requorum.resources.objects;

import dev.requorum.core.release.EtcdRelease;
import dev.requorum.core.release.UpgradePath;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.resources.api.EtcdClusterStatus;
import dev.requorum.resources.validation.ClusterRequest;
import dev.requorum.resources.validation.RemovedOptions;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How {@code spec.version} gets into the pod template. Usually it is written there with the rest of
 * the manifest. For a downgrade the StatefulSet gets a mark instead, and the {@link
 * dev.requorum.core.downgrade.DowngradeEngine} sets the version.
 */
record VersionChange(ClusterRequest request, Optional<StatefulSet> set) {

  /** Why the members cannot be brought to that version, and what to do. */
  Optional<String> refusal() {
    Optional<EtcdRelease> from = downgradeFrom();
    if (from.isPresent()) {
      return UpgradePath.downgradeRefusal(request.version(), from.get())
          .or(() -> optionUnknownTo(from.get()));
    }
    return tag().flatMap(EtcdRelease::parse).equals(Optional.of(request.version()))
        ? Optional.empty()
        : UpgradePath.refusal(request.version(), versions(request.cluster().getStatus()));
  }

  /** The newer version of the downgrade that is under way or is asked for. */
  Optional<EtcdRelease> downgradeFrom() {
    return newerTag().flatMap(EtcdRelease::parse);
  }

  /** What the pod template is to be made from. */
  ClusterRequest forTemplate() {
    return request.keeping(newerTag().map(tag()::orElse));
  }

  /** These annotations of a StatefulSet with the mark; empty unless a downgrade begins now. */
  Optional<Map<String, String>> marking(Map<String, String> annotations, Instant now) {
    return newerTag()
        .filter(any -> markedTag().isEmpty())
        .map(
            from -> {
              Map<String, String> marked = new TreeMap<>(annotations);
              marked.put(
                  StatefulSets.DOWNGRADE,
                  StatefulSets.downgrading(DowngradeMark.beginning(from, now)));
              return marked;
            });
  }

  private Optional<String> newerTag() {
    return markedTag()
        .or(
            () ->
                UpgradePath.downgradeFrom(
                        request.version(), versions(request.cluster().getStatus()))
                    .flatMap(this::tagOf));
  }

  /** Empty if the template is of another minor version than the members. */
  private Optional<String> tagOf(EtcdRelease running) {
    String tag = tag().orElse(ClusterRequest.tagOf(running));
    return EtcdRelease.parse(tag).filter(one -> one.minor() == running.minor()).map(any -> tag);
  }

  private Optional<String> markedTag() {
    return set.flatMap(StatefulSets::downgrade)
        .map(DowngradeMark::from)
        .filter(from -> EtcdRelease.parse(from).isPresent());
  }

  private Optional<String> tag() {
    return set.map(EtcdContainer::of).flatMap(EtcdContainer::imageTag);
  }

  private Optional<String> optionUnknownTo(EtcdRelease newer) {
    return Stream.ofNullable(request.cluster().getSpec().etcdOptions)
        .flatMap(List::stream)
        .filter(option -> RemovedOptions.refusal(option, newer).isPresent())
        .findFirst()
        .map(
            option ->
                "spec.etcdOptions must not set %s during a downgrade, because etcd %s does not have it. Add it afterwards"
                    .formatted(option, newer));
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
}
