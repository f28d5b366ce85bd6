package dev.requorum.core.internal.rebuild;

import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a rebuild ends the leases that are sessions. A lost write may have taken or given
 * up a lock, so the leases that are left say nothing about who holds it.
 */
final class Sessions {

  private Sessions() {}

  /** The greatest TTL of the leases that this try is to end; empty if it keeps all. */
  static Optional<Duration> toEnd(RebuildContext context, RestoreTry tried) {
    return longest(context).filter(any -> context.mayLoseWrites(tried));
  }

  /**
   * Whether a try that has succeeded must be repeated. Later tries were ordered to end the
   * sessions, so another one would not do better.
   */
  static boolean wereKeptWrongly(RebuildContext context, RestoreTry result) {
    return longest(context).isPresent()
        && result.number() == 1
        && result.endedSessions().isEmpty()
        && !result.kept().equals(Optional.of(Kept.ALL_ACKNOWLEDGED));
  }

  private static Optional<Duration> longest(RebuildContext context) {
    return context.now.seen().goal().recovery().longestSession();
  }
}
