package dev.requorum.programs.ship;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.ports.backup.LogGap;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.task.LogReportWithGap;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * What a pod has proven to be stored: before its first gap, and after its last one. Safe for use by
 * many threads.
 */
final class StoredRevisions {
  private Stretch first;
  private Stretch latest;
  private Optional<String> whyGap = Optional.empty();

  StoredRevisions(long after) {
    first = new Stretch(after);
    latest = first;
  }

  /** Notes that another pod has stored all up to this revision. Only before any other call. */
  synchronized void beginAfter(long revision) {
    first = new Stretch(revision);
    latest = first;
  }

  synchronized void leaveOutUpTo(long revision, String why) {
    latest = new Stretch(revision);
    whyGap = Optional.of(why);
  }

  /** Notes that no write that was acknowledged before this time has a later revision. */
  synchronized void confirm(long revision, Instant at) {
    latest.confirmed.put(revision, at);
    latest.settle();
  }

  synchronized void add(SegmentName segment) {
    Stretch its = segment.first() > latest.after ? latest : first;
    if (segment.first() == its.stored + 1) {
      its.stored = segment.last();
      its.settle();
    }
  }

  synchronized LogReportWithGap report(OptionalLong revisionOfUsers, Optional<String> trouble) {
    var before =
        new LogProgress(first.stored, first.completeAt, revisionOfUsers, whyGap.or(() -> trouble));
    var since = new LogProgress(latest.stored, latest.completeAt, revisionOfUsers, trouble);
    return new LogReportWithGap(
        Instant.now(), before, whyGap.map(why -> new LogGap(latest.after, why, since)));
  }

  /** Revisions that follow each other. */
  private static final class Stretch {
    /** The times at which a quorum had no later revision, by that revision. */
    private final NavigableMap<Long, Instant> confirmed = new TreeMap<>();

    private final long after;
    private long stored;
    private Optional<Instant> completeAt = Optional.empty();

    Stretch(long after) {
      this.after = after;
      stored = after;
    }

    void settle() {
      var proven = confirmed.headMap(stored, true);
      completeAt =
          Optional.ofNullable(proven.lastEntry()).map(Map.Entry::getValue).or(() -> completeAt);
      proven.clear();
    }
  }
}
