package dev.requorum.core.internal;

import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;

/** Where the data of a rebuild comes from. It is derived from the plan, and never stored. */
public enum Origin {
  /** The survivor's disk. */
  OWN_DISK,
  /** The newest usable backup, because no member has its data. */
  LAST_BACKUP,
  /** A backup to which a human takes a running cluster back. */
  REQUEST;

  public static Origin of(RecoveryPlan plan) {
    if (plan.request().isPresent()) {
      return REQUEST;
    }
    return plan.backup().isPresent() ? LAST_BACKUP : OWN_DISK;
  }

  /** Whether the incident began with a lost quorum. Only such an incident can lack a plan. */
  public static boolean isLoss(Incident incident) {
    return incident.plan().map(plan -> of(plan).followsLoss()).orElse(true);
  }

  private boolean followsLoss() {
    return switch (this) {
      case OWN_DISK, LAST_BACKUP -> true;
      case REQUEST -> false;
    };
  }

  /** Whether the member that starts first had data that could be used before the rebuild. */
  public boolean hasOriginal() {
    return switch (this) {
      case OWN_DISK, REQUEST -> true;
      case LAST_BACKUP -> false;
    };
  }
}
