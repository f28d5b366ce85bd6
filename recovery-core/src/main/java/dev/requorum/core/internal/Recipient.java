package dev.requorum.core.internal;

import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Survivor;

/** The member whose claim gets the new directory. {@link PlannedData} says what is in that. */
public record Recipient(MemberId id, String name, int ordinal) {

  public static Recipient of(RecoveryPlan plan) {
    Survivor stored = plan.survivor();
    return new Recipient(stored.id(), stored.name(), stored.ordinal());
  }

  /**
   * The form in which the record and the hash of a plan name the recipient of a backup. No decision
   * reads its figures.
   */
  public Survivor storedWith(Backup backup) {
    return new Survivor(id, name, ordinal, 0, 0, backup.revision());
  }
}
