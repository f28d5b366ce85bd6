package dev.requorum.ports.restore;

import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RestoreRequest;
import java.time.Instant;
import java.util.Optional;

/**
 * The data that a request asks for, as a check has found it. The check has fetched the backup and
 * replayed its log, as the restore will.
 *
 * @param backup with the last revision that is replayed, and the time of that revision
 * @param whyNoLater why the data may end before the moment that was asked for
 * @param node where the check ran, so that the backup can be read there
 * @param check the uid of that check
 */
public record RestorePoint(
    RestoreRequest request,
    Backup backup,
    Optional<String> whyNoLater,
    Optional<String> node,
    String check,
    Instant checkedAt) {}
