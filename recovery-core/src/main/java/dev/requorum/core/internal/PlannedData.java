package dev.requorum.core.internal;

import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Survivor;
import java.util.Optional;

/** What a plan knows of the data that the cluster is rebuilt from. */
public record PlannedData(RecoveryPlan plan) {

  /** The voter whose data it is; empty for a backup, which has neither a term nor an index. */
  public Optional<Survivor> survivor() {
    return switch (Origin.of(plan)) {
      case OWN_DISK -> Optional.of(plan.survivor());
      case LAST_BACKUP, REQUEST -> Optional.empty();
    };
  }

  /** The newest revision; a lower bound unless it {@link #isExact}. */
  public long revision() {
    return survivor()
        .map(Survivor::revision)
        .orElseGet(() -> plan.backup().orElseThrow().revision());
  }

  public boolean isExact() {
    return survivor().map(Survivor::answered).orElse(true);
  }
}
