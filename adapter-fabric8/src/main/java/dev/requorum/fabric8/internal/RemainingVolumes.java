package dev.requorum.fabric8.internal;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.record.Backup;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the PersistentVolumes that the members of a cluster have or had. */
public final class RemainingVolumes {

  private RemainingVolumes() {}

  /** A volume from which the claim was removed may be of any cluster. */
  public static Remains beside(Backup backup, ClusterRef cluster, List<PersistentVolume> all) {
    Map<String, String> volumes = new HashMap<>();
    Set<String> usedSince = new HashSet<>();
    for (PersistentVolume volume : all) {
      String name = volume.getMetadata().getName();
      ObjectReference claim = volume.getSpec().getClaimRef();
      if (claim != null && !cluster.namespace().equals(claim.getNamespace())) {
        continue;
      }
      PersistentVolumeView.firstClaim(name).ifPresent(uid -> volumes.put(uid, name));
      if (claim != null && isOfMember(cluster, claim)) {
        volumes.put(claim.getUid(), name);
        if (releasedAt(volume).filter(backup.takenAt()::isAfter).isEmpty()) {
          usedSince.add(claim.getUid());
        }
      }
    }
    return new Remains(Optional.of(backup), volumes, usedSince);
  }

  private static boolean isOfMember(ClusterRef cluster, ObjectReference claim) {
    return claim.getUid() != null && Claims.member(cluster, claim.getName()).isPresent();
  }

  private static Optional<Instant> releasedAt(PersistentVolume volume) {
    return Optional.ofNullable(volume.getStatus())
        .filter(status -> "Released".equals(status.getPhase()))
        .map(PersistentVolumeStatus::getLastPhaseTransitionTime)
        .map(Instant::parse);
  }
}
