package dev.requorum.core.sim;

import dev.requorum.core.backup.BackupTurn;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import java.time.Duration;
import java.time.Instant;

/** Checks that backups get made, and that the operator says nothing false about them. */
final class BackupChecks {

  /** For the pause after a failure, a silent node to be noticed, and the next try. */
  private static final Duration PATIENCE = Upkeep.EVERY.multipliedBy(3);

  private static final int TURNS_OF_PATIENCE = 30;

  private final World world;

  /** Since when nothing has stood in the way of a backup, and none was recorded. */
  private Instant since;

  private int turns;

  /** What the status says. */
  boolean backedUp;

  BackupChecks(World world) {
    this.world = world;
    since = world.now();
  }

  /** Something happened that can cost a backup. A try on a dead node is hindered only once. */
  void hindered() {
    since = world.now();
    turns = 0;
  }

  /** The backup's node is silent, and the operator cannot read the nodes to find that out. */
  private boolean silenceIsHidden(Turn cluster) {
    return !cluster.observation().workload().nodes().isKnown()
        && world.tries.machine().filter(machine -> !machine.reports()).isPresent();
  }

  /** An operator has stored the record of this turn. */
  void stored(BackupRecord before, BackupTurn turn, Turn cluster) {
    boolean recorded =
        !turn.record()
            .newest()
            .map(StoredBackup::backup)
            .equals(before.newest().map(StoredBackup::backup));
    backedUp = turn.condition().backedUp();
    boolean clocksAgree = world.report.times("event CLOCK") == 0;
    if (recorded
        || !clocksAgree
        || !cluster.isCalm()
        || turn.failure().isPresent()
        || world.kube.refusesPods
        || silenceIsHidden(cluster)) {
      hindered();
    }
    boolean overdue = ++turns > TURNS_OF_PATIENCE && world.now().minus(PATIENCE).isAfter(since);
    world.forbid(
        overdue, "no backup was made although the cluster is healthy and its bucket works");
    for (StoredBackup one : turn.record().backups()) {
      world.forbid(
          !world.buckets.wasStoredAsRecorded(one),
          "the record names a place for a backup in which it was never stored");
    }
    if (backedUp && clocksAgree) {
      Instant oldest =
          cluster.observation().at().minus(Upkeep.EVERY.multipliedBy(2)).minusSeconds(1);
      boolean recent =
          turn.record().newest().filter(one -> one.backup().takenAt().isAfter(oldest)).isPresent();
      world.forbid(!recent, "BackedUp is True without a recent backup");
    }
  }
}
