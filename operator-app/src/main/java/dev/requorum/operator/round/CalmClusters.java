package dev.requorum.operator.round;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.incident.LastKnownUpdate;
import dev.requorum.fabric8.status.RecoveryStatusMapper;
import dev.requorum.fabric8.status.UnreadableStatusException;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.status.StatusReport;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers the clusters in which the last round found nothing to do. As long as no watch reports a
 * change, it asks only their members, and no round is needed.
 *
 * <p>It keeps the members' revisions in memory, and stores those of one cluster a second, and those
 * of a cluster that is no longer calm. If the operator dies, the stored ones are all that is known.
 */
final class CalmClusters {

  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);

  /** The last look, and what the watches knew then of the objects and the status. */
  private record Calm(Set<String> versions, Turn turn, RecoveryPolicy policy, Stored stored) {}

  /** What the watches know of an EtcdCluster's status. */
  private record Stored(String version, RecoveryRecord record) {}

  private final Wiring wiring;
  private final Cache<ClusterRef, Calm> clusters =
      CacheBuilder.newBuilder().expireAfterWrite(FORGOTTEN_AFTER).build();

  CalmClusters(Wiring wiring) {
    this.wiring = wiring;
  }

  /** Remembers a cluster, with the versions that its objects had before the round. */
  void remember(Set<String> versions, Turn turn, RecoveryPolicy policy) {
    clusters.put(
        turn.observation().goal().cluster(),
        new Calm(versions, turn, policy, new Stored("", RecoveryRecord.empty())));
  }

  /**
   * Looks at a cluster, if it was calm and nothing has changed. If its revisions cannot be stored,
   * they are kept for the next look.
   *
   * @return when to look again; empty if a round is due
   */
  Optional<Duration> look(EtcdCluster cluster, Set<String> versions) {
    ClusterRef ref = cluster.ref();
    Calm last = clusters.getIfPresent(ref);
    if (last == null) {
      return Optional.empty();
    }
    Stored stored = stored(cluster, last.stored());
    if (!LastKnownUpdate.isProgress(stored.record(), last.turn().record())) {
      clusters.invalidate(ref);
      return Optional.empty();
    }
    boolean due = wiring.certificates.areDue(ref) || wiring.backups.isDue(cluster);
    Optional<Turn> now = Optional.empty();
    if (!due && last.versions().equals(versions)) {
      now = wiring.engine.glance(last.turn(), last.policy());
      now = now.filter(turn -> !wiring.databases.isDue(cluster, turn));
    }
    RecoveryRecord record = now.orElse(last.turn()).record();
    if (!record.equals(stored.record()) && (now.isEmpty() || isDue(stored.record(), record))) {
      wiring.ports.records().store(ref, record, stored.version());
    }
    if (now.isEmpty()) {
      clusters.invalidate(ref);
      return Optional.empty();
    }
    if (!stored.equals(last.stored()) || !said(now.get()).equals(said(last.turn()))) {
      wiring.status.write(cluster, StatusReport.of(now.get()));
    }
    clusters.put(ref, new Calm(versions, now.get(), last.policy(), stored));
    return now.map(Turn::recheckAfter);
  }

  /** What the status tells of the members. */
  private static List<Object> said(Turn turn) {
    return turn.assessment().voters().stream()
        .flatMap(voter -> voter.status().stream())
        .<Object>map(one -> List.of(one.id(), one.leader(), one.version(), one.errors()))
        .toList();
  }

  private boolean isDue(RecoveryRecord stored, RecoveryRecord record) {
    Duration interval = Duration.ofSeconds(clusters.size());
    return Duration.between(lastSeen(stored), lastSeen(record)).compareTo(interval) >= 0;
  }

  private static Instant lastSeen(RecoveryRecord record) {
    return record.lastKnown().members().stream()
        .flatMap(member -> member.seenAt().stream())
        .max(Instant::compareTo)
        .orElse(Instant.EPOCH);
  }

  /** An empty record if it cannot be understood. A round says so. */
  private static Stored stored(EtcdCluster cluster, Stored before) {
    String version = cluster.getMetadata().getResourceVersion();
    if (version.equals(before.version())) {
      return before;
    }
    try {
      var recovery = Optional.ofNullable(cluster.getStatus()).map(status -> status.recovery);
      return new Stored(version, RecoveryStatusMapper.toRecord(recovery));
    } catch (UnreadableStatusException e) {
      return new Stored(version, RecoveryRecord.empty());
    }
  }
}
