package dev.requorum.core.sim;

import dev.requorum.core.backup.BackupTurn;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.backup.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Set;
import java.util.stream.LongStream;

final class BackupsAreTrue implements Invariant {
  static final String PROMISE =
      "A healthy cluster gets its backups, and what the status says of backups and the log is true";

  /** For the pause after a failure, a silent node to be noticed, and the next try. */
  private static final Duration PATIENCE = Upkeep.EVERY.multipliedBy(3);

  private static final int TURNS_OF_PATIENCE = 30;

  /** Since when nothing has stood in the way of a backup, and none was recorded. */
  private Instant since;

  private int turns;

  /** What the status says. */
  boolean backedUp;

  private final World world;

  BackupsAreTrue(World world) {
    this.world = world;
    since = world.now();
  }

  @Override
  public World world() {
    return world;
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
    forbid(overdue, "no backup was made although the cluster is healthy and its bucket works");
    for (StoredBackup one : turn.record().backups()) {
      forbid(
          !world.buckets.wasStoredAsRecorded(one),
          "the record names a place for a backup in which it was never stored");
    }
    if (backedUp && clocksAgree) {
      Instant oldest =
          cluster.observation().at().minus(Upkeep.EVERY.multipliedBy(2)).minusSeconds(1);
      boolean recent =
          turn.record().newest().filter(one -> one.backup().takenAt().isAfter(oldest)).isPresent();
      forbid(!recent, "BackedUp is True without a recent backup");
    }
  }

  /** A rebuild in between may have lost some of them. */
  void answers(BitSet acknowledgedBefore, StoredBackup backup) {
    DataDir content = world.buckets.content.get(backup.backup().name());
    BitSet missing = (BitSet) acknowledgedBefore.clone();
    missing.and(content.epoch.required);
    missing.andNot(content.flushedWrites());
    forbid(!missing.isEmpty(), "answered a request with a backup that lacks an earlier write");
  }

  void recordsLog(LogRecord.Chain chain, Set<Long> everStored) {
    LongStream.rangeClosed(chain.after() + 1, chain.revision())
        .filter(revision -> !everStored.contains(revision))
        .max()
        .ifPresent(
            revision ->
                broken(
                    "the record of the log claims revision %d, which was never stored", revision));
  }
}
