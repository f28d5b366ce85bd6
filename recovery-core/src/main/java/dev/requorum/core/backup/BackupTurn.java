package dev.requorum.core.backup;

import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.BackupRecord;
import java.util.Optional;

/**
 * What one turn of the {@link BackupEngine} decided and did.
 *
 * @param condition as it is with the decision's record
 * @param failure the call that failed. The decision's record is still to be stored
 */
public record BackupTurn(
    BackupDecision decision, BackupCondition condition, Optional<PortFailure> failure) {

  /** The record to store. */
  public BackupRecord record() {
    return decision.next();
  }
}
