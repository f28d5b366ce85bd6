package dev.requorum.ports.backup;

import java.time.Duration;

/**
 * Asks a backup to prove the log since a former one.
 *
 * @param stored the log is on record to have all revisions up to this one
 * @param every how often the log is stored
 */
public record LogCheck(StoredBackup former, long stored, Duration every) {}
