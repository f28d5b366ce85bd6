package dev.requorum.backup;

import dev.requorum.ports.ClusterRef;
import java.time.Instant;
import java.util.Optional;

/**
 * Which snapshot to fetch: a file, or the newest proven backup of a cluster.
 *
 * @param file its path in the destination; empty for a backup
 * @param cluster whose backup it is; empty for a file
 * @param before backups that were taken later do not count
 * @param etcdVersion the version that restores it
 */
public record FetchOrder(
    Destination destination,
    Optional<String> file,
    Optional<ClusterRef> cluster,
    Optional<Instant> before,
    String etcdVersion) {}
