package dev.requorum.core.internal;

import dev.requorum.core.Messages;
import dev.requorum.core.Observation;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.LastKnown;
import java.util.List;
import java.util.Optional;

/**
 * The claims of members that somebody has deleted. Kubernetes keeps such a claim until its pod
 * ends, and then usually deletes the volume. The deletion cannot be taken back.
 */
public record DeletedClaims(Observation seen, LastKnown known) {

  /** Their volumes are to be kept, whatever else the turn does. */
  public List<VolumeView> all() {
    WorkloadView workload = seen.workload();
    return known.members().stream()
        .filter(
            one ->
                workload.usesClaims()
                    && MemberVolume.isThere(one.name(), Optional.of(one), workload))
        .flatMap(one -> workload.volume(one.name()).stream())
        .filter(VolumeView::terminating)
        .toList();
  }

  /** Those that a pod still holds. The operator deletes a claim only together with its pod. */
  public List<VolumeView> held() {
    return all().stream()
        .filter(
            claim ->
                seen.workload().pod(claim.member()).filter(pod -> !pod.terminating()).isPresent())
        .toList();
  }

  /** Says which members are in danger; empty if none is. */
  public Optional<String> warning() {
    List<VolumeView> held = held();
    if (held.isEmpty()) {
      return Optional.empty();
    }
    String volumes =
        held.stream().allMatch(claim -> seen.keptVolumes().contains(claim.uid()))
            ? "The volumes are kept"
            : "Set the reclaim policy of the PersistentVolumes to Retain";
    return Optional.of(
        "The claims of %s are deleted, and go when their pods end, so restart no pod. %s"
            .formatted(
                Messages.names(held.stream().map(VolumeView::member).sorted().toList()), volumes));
  }

  /** Names the volume of one claim, which nothing else leads to once the claim is gone. */
  public String warning(VolumeView claim) {
    String volume =
        claim
            .persistentVolume()
            .map(PersistentVolumeView::name)
            .map("PersistentVolume "::concat)
            .orElse("Its volume");
    return "Claim %s is deleted, and goes when pod %s ends. %s %s"
        .formatted(
            claim.claim(),
            claim.member(),
            volume,
            seen.keptVolumes().contains(claim.uid())
                ? "is kept"
                : "could not be kept: set its reclaim policy to Retain");
  }
}
