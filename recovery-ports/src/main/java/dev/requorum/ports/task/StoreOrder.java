package dev.requorum.ports.task;

import dev.requorum.ports.ClusterRef;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Orders that a snapshot is stored as a backup, and that old backups are deleted.
 *
 * @param uid of the resource that owns the cluster
 * @param takenAt a time before the snapshot was taken
 * @param etcdVersion the version that restored it
 * @param retention how long backups are kept
 * @param members the client URLs of the voters that run, by their names
 * @param key the Secret with the key of age; empty if the backup is not encrypted
 * @param timeline the directory of the log that continues it
 * @param proof empty if the log is not to be proven
 */
public record StoreOrder(
    ClusterRef cluster,
    String uid,
    Instant takenAt,
    String etcdVersion,
    Duration retention,
    Map<String, URI> members,
    Destination destination,
    Compression compression,
    Optional<Destination.MountedSecret> key,
    Optional<String> timeline,
    Optional<ProofOrder> proof) {

  public StoreOrder {
    // An earlier release names no compression.
    compression = Objects.requireNonNullElse(compression, Compression.GZIP);
  }

  /** For a backup that does not prove the log. */
  public StoreOrder(
      ClusterRef cluster,
      String uid,
      Instant takenAt,
      String etcdVersion,
      Duration retention,
      Map<String, URI> members,
      Destination destination,
      Compression compression,
      Optional<Destination.MountedSecret> key,
      Optional<String> timeline) {
    this(
        cluster,
        uid,
        takenAt,
        etcdVersion,
        retention,
        members,
        destination,
        compression,
        key,
        timeline,
        Optional.empty());
  }

  /** For gzip, without encryption and log. */
  public StoreOrder(
      ClusterRef cluster,
      String uid,
      Instant takenAt,
      String etcdVersion,
      Duration retention,
      Map<String, URI> members,
      Destination destination) {
    this(
        cluster,
        uid,
        takenAt,
        etcdVersion,
        retention,
        members,
        destination,
        Compression.GZIP,
        Optional.empty(),
        Optional.empty());
  }

  public SnapshotFormat format() {
    return new SnapshotFormat(compression, key.isPresent());
  }
}
