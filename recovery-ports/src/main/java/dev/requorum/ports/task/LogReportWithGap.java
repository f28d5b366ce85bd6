package dev.requorum.ports.task;

import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogProgress;
import java.time.Instant;
import java.util.Optional;

/**
 * A {@link LogReport} with one more field. A release that does not know the field sees a log that
 * stands before its first gap.
 *
 * @param gap the last one; empty if there is none
 */
public record LogReportWithGap(Instant at, LogProgress progress, Optional<LogGap> gap) {}
