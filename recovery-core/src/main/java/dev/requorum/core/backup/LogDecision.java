package dev.requorum.core.backup;

import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogRecord;
import java.util.Optional;

/**
 * The next step of a continuous log.
 *
 * @param next the record to store; empty if there is nothing to remember
 * @param backups their record, with an earlier time for the next one if the log needs it
 * @param start the order for a new pod
 * @param discard the uid of the pod to remove, before a new one starts
 */
public record LogDecision(
    Optional<LogRecord> next,
    BackupRecord backups,
    Optional<LogOrder> start,
    Optional<String> discard) {}
