package dev.requorum.programs.topup;

import dev.requorum.jetcd.Revision;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.log.Segments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;

/**
 * Compares a member's database with a log, in the revisions that both have.
 *
 * @param lastOfLog 0 if the log has no segment
 * @param differsAt the first revision with other changes; empty if all are the same
 */
record CommonRevisions(long lastOfDatabase, long lastOfLog, OptionalLong differsAt) {

  /** Compares from this revision on. */
  static CommonRevisions of(Path database, Segments log, long from) throws IOException {
    try (BoltFile file = BoltFile.open(database)) {
      return of(new SnapshotData(file), log, from);
    }
  }

  private static CommonRevisions of(SnapshotData data, Segments log, long from) throws IOException {
    long last = data.revision();
    LongSummaryStatistics logged = new LongSummaryStatistics();
    LongSummaryStatistics differing = new LongSummaryStatistics();
    log.readFrom(
        from,
        segment -> {
          logged.accept(segment.last().number());
          for (Revision one : segment.revisions()) {
            if (one.number() >= from && one.number() <= last && !isSame(one, data)) {
              differing.accept(one.number());
            }
          }
          return true;
        });
    return new CommonRevisions(
        last,
        Math.max(0, logged.getMax()),
        differing.getCount() == 0 ? OptionalLong.empty() : OptionalLong.of(differing.getMin()));
  }

  private static boolean isSame(Revision logged, SnapshotData data) throws IOException {
    List<Revision.Change> stored = data.changesOf(logged.number());
    return logged.includes(stored)
        && (logged.number() <= data.compacted() || stored.size() == logged.changes().size());
  }
}
