package dev.requorum.operator.round;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.database.Databases;
import dev.requorum.resources.status.StatusReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The clusters whose last round found nothing to do. As long as no watch reports a change, only
 * their members are asked. The revisions of the members are kept in memory. Each second, the
 * operator stores the revisions of one calm cluster. When a cluster is no longer calm, its
 * revisions are stored at once. Revisions that were not stored are lost if the operator dies.
 */
final class CalmClusters {

  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);

  /** The last look, and what the watches knew then of the objects and the status. */
  private record Calm(Set<Object> versions, Turn turn, RecoveryPolicy policy, Stored stored) {}

  /** The record in one version of an EtcdCluster. It is read once for each version. */
  private record Stored(String version, RecoveryRecord record) {
    static final Stored UNREAD = new Stored("", RecoveryRecord.empty());
  }

  private final Wiring wiring;
  private final Cache<ClusterRef, Calm> calm =
      CacheBuilder.newBuilder().expireAfterWrite(FORGOTTEN_AFTER).build();

  CalmClusters(Wiring wiring) {
    this.wiring = wiring;
  }

  void add(ClusterRef cluster, Set<Object> versions, Turn turn, RecoveryPolicy policy) {
    calm.put(cluster, new Calm(versions, turn, policy, Stored.UNREAD));
  }

  void remove(ClusterRef cluster) {
    calm.invalidate(cluster);
  }

  /**
   * Returns when to look again; empty if a round is due. If the revisions cannot be stored, they
   * are kept for the next look.
   */
  Optional<Duration> glance(EtcdCluster cluster, Set<Object> versions) {
    return Optional.ofNullable(calm.getIfPresent(cluster.ref()))
        .flatMap(last -> glance(cluster, versions, last));
  }

  private Optional<Duration> glance(EtcdCluster cluster, Set<Object> versions, Calm last) {
    ClusterRef ref = cluster.ref();
    String version = cluster.getMetadata().getResourceVersion();
    boolean sameStatus = version.equals(last.stored().version());
    Stored stored = sameStatus ? last.stored() : new Stored(version, cluster.recordOrEmpty());
    if (!last.turn().onlyAdvances(stored.record())) {
      return Optional.empty();
    }
    Optional<Instant> compareAfter =
        Databases.compareAfter(cluster, wiring.ports.clock().instant());
    boolean due =
        wiring.certificates.areDue(ref)
            || wiring.backups.isDue(cluster)
            || wiring.restores.isDue(cluster)
            || wiring.keyRestores.isDue(cluster)
            || wiring.access.isDue(cluster)
            || wiring.clientServices.isDue(cluster)
            || wiring.networkPolicies.isDue(cluster)
            || !compareAfter.equals(last.turn().observation().goal().compareAfter());
    Optional<Turn> now = Optional.empty();
    if (!due && last.versions().equals(versions)) {
      now = wiring.engine.glance(last.turn(), last.policy());
      now =
          now.filter(
              turn -> !wiring.databases.isDue(cluster, turn) && !wiring.disks.isDue(cluster, turn));
    }
    RecoveryRecord record = now.orElse(last.turn()).record();
    if (!record.equals(stored.record()) && (now.isEmpty() || isDue(stored.record(), record))) {
      wiring.ports.records().store(ref, record, version);
    }
    if (now.isPresent()) {
      if (!sameStatus || !said(now.get()).equals(said(last.turn()))) {
        wiring.status.write(cluster, StatusReport.of(now.get()));
      }
      calm.put(ref, new Calm(versions, now.get(), last.policy(), stored));
      wiring.firstRounds.remember(cluster);
    }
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
    return !lastSeen(record).isBefore(lastSeen(stored).plusSeconds(calm.size()));
  }

  private static Instant lastSeen(RecoveryRecord record) {
    return record.lastKnown().members().stream()
        .flatMap(member -> member.seenAt().stream())
        .max(Instant::compareTo)
        .orElse(Instant.EPOCH);
  }
}
