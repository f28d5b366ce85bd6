package dev.requorum.core.restore;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.backup.LogRecord;
import dev.requorum.ports.record.RestoreRequest;
import dev.requorum.ports.restore.RestoreCheck;
import dev.requorum.ports.restore.RestorePoint;
import dev.requorum.ports.task.Moment;
import java.time.Instant;
import java.util.Optional;

/**
 * What one request is decided on.
 *
 * @param moment a time or a revision
 * @param clusterUid a backup of another cluster that had its name is refused
 * @param point what its last check has found, as it is stored
 * @param begun whether it is stored that its restore has begun
 * @param check the cluster's, which may be of another request
 */
public record RestoreObservation(
    RestoreRequest request,
    Moment moment,
    Instant createdAt,
    String clusterUid,
    Optional<RestorePoint> point,
    boolean begun,
    Optional<RestoreCheck> check,
    Optional<LogRecord> log,
    Turn turn) {}
