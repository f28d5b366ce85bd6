package dev.requorum.fabric8.objects;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Backup;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Describes the claims of members, and their PersistentVolumes, in the terms of the ports. */
public final class Volumes {

  private Volumes() {}

  /** Returns the member that a claim of this name belongs to; empty if it is not a member's. */
  public static Optional<String> member(ClusterRef cluster, String claim) {
    String prefix = ClusterReader.claimName("");
    String member = claim.startsWith(prefix) ? claim.substring(prefix.length()) : "";
    return cluster.ordinalOf(member).isPresent() ? Optional.of(member) : Optional.empty();
  }

  /** Returns the name of its PersistentVolume; empty if it is not bound. */
  public static Optional<String> boundTo(PersistentVolumeClaim claim) {
    return Optional.ofNullable(claim.getSpec().getVolumeName()).filter(name -> !name.isEmpty());
  }

  public static VolumeView view(
      String member, PersistentVolumeClaim claim, boolean youngerThanSet) {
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

  /**
   * Finds the PersistentVolumes that the members of a cluster have or had. One from which the claim
   * was removed may be of any cluster.
   */
  public static Remains remaining(Backup backup, ClusterRef cluster, List<PersistentVolume> all) {
    Map<String, String> volumes = new HashMap<>();
    Set<String> usedSince = new HashSet<>();
    Set<String> releasedDuringLog = new HashSet<>();
    for (PersistentVolume volume : all) {
      String name = volume.getMetadata().getName();
      var claim = volume.getSpec().getClaimRef();
      boolean givenUp = "true".equals(volume.getMetadata().getAnnotations().get(Remains.DATA_LOST));
      if (givenUp || (claim != null && !cluster.namespace().equals(claim.getNamespace()))) {
        continue;
      }
      PersistentVolumeView.firstClaim(name).ifPresent(uid -> volumes.put(uid, name));
      if (claim != null && claim.getUid() != null && member(cluster, claim.getName()).isPresent()) {
        volumes.put(claim.getUid(), name);
        if (!wasReleasedBefore(backup.takenAt(), volume.getStatus())) {
          usedSince.add(claim.getUid());
        } else if (!wasReleasedBefore(backup.withoutLog().takenAt(), volume.getStatus())) {
          releasedDuringLog.add(claim.getUid());
        }
      }
    }
    return new Remains(Optional.of(backup), volumes, usedSince)
        .withReleasedDuringLog(releasedDuringLog);
  }

  public static boolean isRetained(PersistentVolume volume) {
    return "Retain".equals(volume.getSpec().getPersistentVolumeReclaimPolicy());
  }

  /** Lets the PersistentVolume outlive its claim. Succeeds if there is none. */
  public static Outcome retain(ApiServer api, Optional<PersistentVolume> volume) {
    PersistentVolume live = volume.orElse(null);
    if (live == null || isRetained(live)) {
      return Outcome.done();
    }
    String name = "PersistentVolume " + live.getMetadata().getName();
    JsonPatch patch = new JsonPatch().set("/spec/persistentVolumeReclaimPolicy", "Retain");
    return api.patch("keep " + name, live, patch)
        ? Outcome.done()
        : Outcome.refused(name + " was changed meanwhile, and is not kept yet");
  }

  private static boolean wasReleasedBefore(Instant time, PersistentVolumeStatus status) {
    return status != null
        && "Released".equals(status.getPhase())
        && status.getLastPhaseTransitionTime() != null
        && Instant.parse(status.getLastPhaseTransitionTime()).isBefore(time);
  }
}
