package dev.requorum.resources.database;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.requorum.core.Messages;
import dev.requorum.core.database.DiskSpeed;
import dev.requorum.core.database.DiskSpeeds;
import dev.requorum.core.database.DiskWatch;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskMetrics;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the {@link DiskWatch} of each cluster with its status and its metrics. */
public final class DiskHealth {
  private static final Logger LOG = LoggerFactory.getLogger(DiskHealth.class);

  /** Only the round of its cluster changes it. */
  private static final class Disks {
    private final DiskWatch watch;
    private volatile Map<String, DiskSpeed> byMember = Map.of();
    private Optional<List<String>> reportedSlow = Optional.empty();

    Disks(DiskWatch watch) {
      this.watch = watch;
    }

    DiskSpeeds measure(Turn turn) {
      DiskSpeeds known = watch.measure(turn);
      Map<String, DiskSpeed> named = new TreeMap<>();
      known
          .speeds()
          .forEach(
              (id, speed) ->
                  turn.assessment().voter(id).ifPresent(voter -> named.put(voter.name(), speed)));
      byMember = named;
      return known;
    }

    List<String> slow() {
      return byMember.entrySet().stream()
          .filter(one -> one.getValue().isSlow())
          .map(Map.Entry::getKey)
          .toList();
    }
  }

  private final LoadingCache<String, Disks> byUid;

  /** The members of each cluster are asked once in each interval. */
  public DiskHealth(
      DiskMetrics metrics, Membership membership, Duration interval, InstantSource clock) {
    byUid =
        CacheBuilder.newBuilder()
            .expireAfterAccess(Duration.ofHours(1))
            .build(
                CacheLoader.from(
                    () ->
                        new Disks(new DiskWatch(metrics, membership, interval, clock.instant()))));
  }

  /**
   * Takes note of a look at a calm cluster, and tells whether {@link #reconcile} has something to
   * do.
   */
  public boolean isDue(EtcdCluster cluster, Turn glance) {
    Disks disks = byUid.getUnchecked(cluster.uid());
    return disks.measure(glance).successor(glance).isPresent()
        || (!disks.byMember.isEmpty() && !disks.reportedSlow.equals(Optional.of(disks.slow())));
  }

  /**
   * Says whether a disk is slow, once there is a measurement.
   *
   * @param mayMove whether the leadership may be moved away from such a disk
   * @throws PortFailure if that fails
   */
  public void reconcile(EtcdCluster cluster, Turn turn, boolean mayMove, StatusReport report) {
    Disks disks = byUid.getUnchecked(cluster.uid());
    disks.measure(turn);
    if (!disks.byMember.isEmpty()) {
      List<String> slow = disks.slow();
      disks.reportedSlow = Optional.of(slow);
      report.set(finding(slow));
    }
    if (mayMove) {
      disks
          .watch
          .moveLeader(turn)
          .flatMap(turn.assessment()::voter)
          .ifPresent(
              successor -> {
                String message =
                    "The leader has a slow disk, so %s leads now".formatted(successor.name());
                LOG.atInfo()
                    .addKeyValue("cluster", cluster.ref().toString())
                    .log("act: {}", message);
                report.warn(
                    "slow-leader-" + turn.observation().at().getEpochSecond(),
                    Reason.DISK_SLOW,
                    message);
                report.busy();
              });
    }
  }

  private static Finding finding(List<String> slow) {
    return slow.isEmpty()
        ? Finding.Type.DISKS_FAST.is(
            true, Reason.DISKS_FAST, "No member reports that its disk is slow.")
        : Finding.Type.DISKS_FAST.is(
            false,
            Reason.DISK_SLOW,
            "The disk of %s is slow: a tenth of the writes take over %d ms, or a tenth of the commits over %d ms."
                .formatted(
                    Messages.names(slow),
                    millis(DiskSpeed.SLOW.fsync()),
                    millis(DiskSpeed.SLOW.commit())));
  }

  private static long millis(double seconds) {
    return Math.round(seconds * 1000);
  }

  /** The last speeds that were measured, by the names of the members. */
  public Map<String, DiskSpeed> speeds(EtcdCluster cluster) {
    Disks disks = byUid.getIfPresent(cluster.uid());
    return disks == null ? Map.of() : disks.byMember;
  }
}
