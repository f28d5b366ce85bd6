package dev.requorum.ports.kubernetes;

import dev.requorum.ports.record.Backup;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is left of a cluster after all members lost their data.
 *
 * @param backup the newest one; empty if there is none
 * @param volumes the names of the PersistentVolumes that still exist, by the uids of the claims
 *     that had them first or have them now. A claim may have been deleted, or removed from its
 *     volume
 * @param usedSince the uids of the members' claims that had one of these volumes at any time since
 *     the backup was taken, or may have had it
 */
public record Remains(Optional<Backup> backup, Map<String, String> volumes, Set<String> usedSince) {

  public Remains {
    volumes = Map.copyOf(volumes);
    usedSince = Set.copyOf(usedSince);
  }

  public static Remains nothing() {
    return new Remains(Optional.empty(), Map.of(), Set.of());
  }
}
