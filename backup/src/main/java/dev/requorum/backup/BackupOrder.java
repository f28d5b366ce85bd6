package dev.requorum.backup;

import dev.requorum.ports.ClusterRef;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * A backup that is to be proven and stored.
 *
 * @param uid of the EtcdCluster
 * @param takenAt a time before the snapshot was taken
 * @param etcdVersion the version that restored it
 * @param retention how long backups are kept
 * @param members the client URLs of the members that it is compared with, by their names
 */
public record BackupOrder(
    ClusterRef cluster,
    String uid,
    Instant takenAt,
    String etcdVersion,
    Duration retention,
    Map<String, URI> members,
    Destination destination) {}
