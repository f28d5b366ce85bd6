package dev.requorum.ports.task;

import dev.requorum.ports.ClusterRef;
import java.time.Instant;
import java.util.Optional;

/**
 * Orders that a snapshot is downloaded, unpacked and checked.
 *
 * @param file its path in the destination; empty for the newest proven backup of a cluster
 * @param cluster whose backup it is; empty for a file
 * @param before backups that were taken later do not count
 * @param etcdVersion the version that restores it
 * @param room a larger snapshot is refused
 */
public record FetchOrder(
    Destination destination,
    Optional<String> file,
    Optional<ClusterRef> cluster,
    Optional<Instant> before,
    String etcdVersion,
    Optional<ClaimRoom> room) {

  /** For a snapshot of any size. */
  public FetchOrder(
      Destination destination,
      Optional<String> file,
      Optional<ClusterRef> cluster,
      Optional<Instant> before,
      String etcdVersion) {
    this(destination, file, cluster, before, etcdVersion, Optional.empty());
  }
}
