package dev.requorum.core.keys;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sums up the revisions of a prefix into rows, in the order of their first revisions. A row has
 * either small or large revisions, and either those that delete or those that do not. So the
 * revision before a row of deletions is the one to restore.
 */
public final class KeyHistory {
  /** A revision with so many changes stands out. */
  private static final int LARGE = 100;

  /** A longer pause ends a row of small revisions. */
  private static final Duration QUIET = Duration.ofMinutes(1);

  /** Large revisions share a row only if they follow each other so closely, as in an import. */
  private static final Duration BURST = Duration.ofSeconds(1);

  private static final Duration LONGEST_ROW = Duration.ofMinutes(10);

  private record Kind(boolean large, boolean deletes) {}

  private record Run(KeyChanges sum, Instant until) {
    boolean takes(KeyChanges next, boolean large) {
      return !next.at().isAfter(until.plus(large ? BURST : QUIET))
          && next.at().isBefore(sum.at().plus(LONGEST_ROW))
          && (!large || next.place().equals(sum.place()));
    }
  }

  private final Map<Kind, Run> open = new LinkedHashMap<>();

  /** Takes the next revision, and returns the rows that have ended before it. */
  public List<KeyChanges> add(KeyChanges revision) {
    Kind kind = new Kind(revision.count() >= LARGE, revision.deleted() > 0);
    Run run = open.get(kind);
    if (run != null && run.takes(revision, kind.large())) {
      open.put(kind, new Run(run.sum().and(revision), revision.at()));
      return List.of();
    }
    List<KeyChanges> ended = run != null || kind.large() ? end() : List.of();
    open.put(kind, new Run(revision, revision.at()));
    return ended;
  }

  /** Ends all rows, and returns them. */
  public List<KeyChanges> end() {
    List<KeyChanges> rows = open.values().stream().map(Run::sum).toList();
    open.clear();
    return rows;
  }
}
