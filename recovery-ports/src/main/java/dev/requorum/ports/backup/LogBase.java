package dev.requorum.ports.backup;

import dev.requorum.ports.record.Backup;

/**
 * A backup as it was taken, onto which a restore replays a log.
 *
 * @param timeline the directory of that log, or of its last part if it leads through a rebuild;
 *     "unknown" if no record names it any more
 */
public record LogBase(Backup backup, String timeline) {}
