package dev.requorum.resources.database;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.requorum.core.database.ComparisonSchedule;
import dev.requorum.core.database.DatabaseUpkeep;
import dev.requorum.core.database.Limits;
import dev.requorum.core.database.UpkeepGoal;
import dev.requorum.core.database.UpkeepStep;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Defragmenter;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.StatusReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the {@link DatabaseUpkeep} of each cluster with its manifest and its status. */
public final class Databases {

  private static final Logger LOG = LoggerFactory.getLogger(Databases.class);

  /** Only the round of its cluster uses it. */
  private record Database(DatabaseUpkeep upkeep, SpaceLeft space) {

    /** Returns whether there is something new to report. */
    boolean note(UpkeepGoal goal, Turn turn) {
      return space.note(new Limits(goal, turn), upkeep.trouble(turn.observation().at()));
    }
  }

  private final LoadingCache<String, Database> byUid;

  public Databases(MemberProbe probe, Membership membership, Defragmenter defragmenter) {
    byUid =
        CacheBuilder.newBuilder()
            .expireAfterAccess(Duration.ofHours(1))
            .build(
                CacheLoader.from(
                    () ->
                        new Database(
                            new DatabaseUpkeep(probe, membership, defragmenter),
                            new SpaceLeft(probe))));
  }

  /**
   * Takes note of a look at a calm cluster, and tells whether {@link #reconcile} has something to
   * do.
   */
  public boolean isDue(EtcdCluster cluster, Turn glance) {
    Database database = byUid.getUnchecked(cluster.uid());
    UpkeepGoal goal = UpkeepAsked.by(cluster);
    return database.note(goal, glance) || database.upkeep().isDue(goal, glance);
  }

  /**
   * Does the next thing that is due, and reports it with the space that is left.
   *
   * @param mayBegin false while something else needs the members, such as a backup
   */
  public void reconcile(EtcdCluster cluster, Turn turn, boolean mayBegin, StatusReport report) {
    Database database = byUid.getUnchecked(cluster.uid());
    UpkeepGoal goal = UpkeepAsked.by(cluster);
    database.note(goal, turn);
    boolean wasBusy = database.upkeep().isBusy();
    Optional<String> work = database.upkeep().advance(goal, turn, mayBegin).map(UpkeepStep::words);
    work.ifPresent(words -> report.working(Reason.DEFRAGMENTING, words));
    if (work.isPresent() && !wasBusy) {
      LOG.atInfo().addKeyValue("cluster", cluster.ref().toString()).log("act: {}", work.get());
    }
    database.space().report(report, turn.observation().at());
  }

  /** The member that is being defragmented, or with which {@link #reconcile} would begin. */
  public Optional<String> resting(EtcdCluster cluster, Turn turn, boolean mayBegin) {
    return byUid
        .getUnchecked(cluster.uid())
        .upkeep()
        .resting(UpkeepAsked.by(cluster), turn, mayBegin);
  }

  /** Since when the voters of this cluster are to have been compared; empty if that is not due. */
  public static Optional<Instant> compareAfter(EtcdCluster cluster, Instant now) {
    Instant created = Instant.parse(cluster.getMetadata().getCreationTimestamp());
    return ComparisonSchedule.due(created, cluster.backupRecord(), now);
  }
}
