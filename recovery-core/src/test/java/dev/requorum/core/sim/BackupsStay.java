package dev.requorum.core.sim;

import java.util.List;

record BackupsStay(World world) implements Invariant {
  static final String PROMISE =
      "Retention never deletes the last good backup, the log that continues a backup, or a backup of another cluster";

  void deletes(String file) {
    world.report.count("files of old backups deleted");
    forbid(Buckets.OF_OTHERS.contains(file), "deleted %s, the backup of another cluster", file);
  }

  void leaves(long goodBackups) {
    forbid(goodBackups == 0, "deleted the last good backup");
  }

  /** The lists have the revision up to which each backup can be restored. */
  void prunesLog(List<Long> before, List<Long> after) {
    world.report.count("deletions of old segments");
    forbid(!after.equals(before), "deleted a part of the log that continues a backup");
  }
}
