package dev.requorum.ports.task;

import dev.requorum.ports.ClusterRef;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Orders that a snapshot is stored as a backup, and that old backups are deleted.
 *
 * @param uid of the resource that owns the cluster
 * @param takenAt a time before the snapshot was taken
 * @param etcdVersion the version that restored it
 * @param retention how long backups are kept
 * @param members the client URLs of the voters that run, by their names
 */
public record StoreOrder(
    ClusterRef cluster,
    String uid,
    Instant takenAt,
    String etcdVersion,
    Duration retention,
    Map<String, URI> members,
    Destination destination) {}
