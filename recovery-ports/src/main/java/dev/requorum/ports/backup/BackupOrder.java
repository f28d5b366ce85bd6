package dev.requorum.ports.backup;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a try to make a backup is to do.
 *
 * @param at a time before its snapshot, which becomes that of the backup
 * @param retention it deletes older backups of the same cluster
 * @param limit how long it may take
 * @param voters the names of all voters
 * @param sources the client URLs of those that answer, by their names, the preferred one first
 * @param databaseBytes the size of the largest database among those
 * @param requests the ids of the requests that it serves
 * @param timeline names the history that the members have now. Only a log of the same one continues
 *     the backup
 * @param logCheck empty if it is not to prove the log
 */
public record BackupOrder(
    Instant at,
    BackupPlace place,
    Duration retention,
    Duration limit,
    List<String> voters,
    Map<String, URI> sources,
    long databaseBytes,
    List<String> requests,
    Optional<String> timeline,
    Optional<LogCheck> logCheck) {
  /** Creates an order for a backup that does not prove the log. */
  public BackupOrder(
      Instant at,
      BackupPlace place,
      Duration retention,
      Duration limit,
      List<String> voters,
      Map<String, URI> sources,
      long databaseBytes,
      List<String> requests,
      Optional<String> timeline) {
    this(
        at,
        place,
        retention,
        limit,
        voters,
        sources,
        databaseBytes,
        requests,
        timeline,
        Optional.empty());
  }

  /** Creates an order for a backup that no log continues. */
  public BackupOrder(
      Instant at,
      BackupPlace place,
      Duration retention,
      Duration limit,
      List<String> voters,
      Map<String, URI> sources,
      long databaseBytes,
      List<String> requests) {
    this(at, place, retention, limit, voters, sources, databaseBytes, requests, Optional.empty());
  }

  public BackupOrder {
    voters = List.copyOf(voters);
    sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
    requests = List.copyOf(requests);
    if (sources.isEmpty()) {
      throw new IllegalArgumentException("a backup needs at least one source");
    }
  }

  /** The member that the snapshot is taken from first, and whose etcd restores it. */
  public String preferred() {
    return sources.keySet().iterator().next();
  }
}
