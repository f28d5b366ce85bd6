package dev.requorum.programs.topup;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dev.requorum.jetcd.Revision;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.log.Segments;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Compares a member's database with a log, in the revisions that both have.
 *
 * @param lastOfLog 0 if the log has no segment
 * @param differsAt the first revision with other changes; empty if all are the same
 */
record CommonRevisions(long lastOfDatabase, long lastOfLog, OptionalLong differsAt) {

  /**
   * Compares from this revision on. It keeps a digest of each later change of the database in
   * memory.
   */
  static CommonRevisions of(Path database, Segments log, long from) throws IOException {
    ListMultimap<Long, HashCode> stored = ArrayListMultimap.create();
    long last;
    long compacted;
    try (BoltFile file = BoltFile.open(database)) {
      SnapshotData data = new SnapshotData(file);
      last = data.revision();
      compacted = data.compacted();
      file.forEach(
          "key",
          (position, change) -> {
            long revision = position.duplicate().order(ByteOrder.BIG_ENDIAN).getLong(0);
            // A restore raises the revision with an empty change.
            if (revision >= from && change.hasRemaining()) {
              stored.put(revision, digest(change));
            }
          });
    }
    LongSummaryStatistics logged = new LongSummaryStatistics();
    LongSummaryStatistics differing = new LongSummaryStatistics();
    log.readFrom(
        from,
        segment -> {
          logged.accept(segment.last().number());
          segment.revisions().stream()
              .filter(one -> one.number() >= from && one.number() <= last)
              .filter(one -> !isSame(one, stored.get(one.number()), one.number() <= compacted))
              .forEach(one -> differing.accept(one.number()));
          return true;
        });
    return new CommonRevisions(
        last,
        Math.max(0, logged.getMax()),
        differing.getCount() == 0 ? OptionalLong.empty() : OptionalLong.of(differing.getMin()));
  }

  /** A compaction removes changes, but adds none. */
  private static boolean isSame(Revision logged, List<HashCode> stored, boolean compacted) {
    List<HashCode> changes = logged.changes().stream().map(one -> digest(one.stored())).toList();
    return compacted ? Set.copyOf(changes).containsAll(stored) : changes.equals(stored);
  }

  private static HashCode digest(ByteBuffer change) {
    return Hashing.murmur3_128().hashBytes(change.duplicate());
  }
}
