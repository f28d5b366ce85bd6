package dev.requorum.ports.task;

import dev.requorum.ports.record.Replayed;
import java.util.Optional;

/**
 * What the termination message of {@value TaskCommands#FETCH_BACKUP} has beside the fields of the
 * backup's description, and all of that of {@value TaskCommands#TOP_UP}.
 */
public record FetchResult(Optional<Replayed> replayed) {}
