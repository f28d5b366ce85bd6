package dev.requorum.fabric8.internal;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.VolumeView;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Describes the PersistentVolumeClaims of members in the terms of the ports. */
final class Claims {

  private Claims() {}

  /** Returns the member that a claim of this name belongs to; empty if it is not a member's. */
  static Optional<String> member(ClusterRef cluster, String claim) {
    String prefix = ClusterReader.claimName("");
    String member = claim.startsWith(prefix) ? claim.substring(prefix.length()) : "";
    return cluster.ordinalOf(member).isPresent() ? Optional.of(member) : Optional.empty();
  }

  /** Returns the name of its PersistentVolume; empty if it is not bound. */
  static Optional<String> volumeName(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getSpec().getVolumeName()).filter(name -> !name.isEmpty());
  }

  static VolumeView view(String member, PersistentVolumeClaim claim, boolean youngerThanSet) {
    return new VolumeView(
        claim.getMetadata().getName(),
        member,
        claim.getMetadata().getUid(),
        claim.getStatus() != null && "Bound".equals(claim.getStatus().getPhase()),
        claim.isMarkedForDeletion(),
        youngerThanSet,
        claim.getStatus() == null ? OptionalLong.empty() : capacity(claim),
        ClaimAnnotations.of(claim),
        Optional.empty(),
        ClaimAnnotations.isUnwanted(claim));
  }

  /** What it has, or will have once a pod mounts it: some file systems only grow then. */
  private static OptionalLong capacity(PersistentVolumeClaim claim) {
    boolean grows =
        claim.getStatus().getConditions().stream()
            .filter(condition -> "FileSystemResizePending".equals(condition.getType()))
            .anyMatch(condition -> "True".equals(condition.getStatus()));
    var sizes =
        grows ? claim.getSpec().getResources().getRequests() : claim.getStatus().getCapacity();
    return Stream.ofNullable(sizes.get("storage"))
        .mapToLong(size -> size.getNumericalAmount().longValue())
        .findAny();
  }
}
