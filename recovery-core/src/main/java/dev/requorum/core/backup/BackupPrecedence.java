package dev.requorum.core.backup;

import java.util.Optional;

/**
 * Lets a backup go before the upkeep of the members. A backup keeps a member's database file open,
 * so a defragmentation would not free its space.
 */
public final class BackupPrecedence {

  private BackupPrecedence() {}

  /**
   * Whether a defragmentation or a move of the leadership may begin: not while a try exists or
   * begins. A turn whose call failed holds up nothing. That call may fail for hours, and a full
   * database accepts no writes until it is defragmented.
   *
   * @param backups the turn that was just taken; empty if there was none
   */
  public static boolean allowsUpkeep(Optional<BackupTurn> backups) {
    return backups
        .filter(turn -> turn.failure().isEmpty() && turn.decision().isUnderWay())
        .isEmpty();
  }
}
