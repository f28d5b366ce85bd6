package dev.requorum.programs.log;

import com.google.common.primitives.Longs;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SortedRows;
import dev.requorum.programs.disk.Message;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Finds the leases that a replay keeps. It keeps each that has a key, because the key would stay
 * for ever without it. Of the others, it keeps the last {@value #MOST_WITHOUT_KEYS} that are not
 * known to have ended.
 */
final class LiveLeases implements Closeable {
  static final int MOST_WITHOUT_KEYS = 10_000;

  /** Takes the place of the number of a mention. */
  private static final long HAS_KEY = 0;

  private record Lease(long id, long ttl, long lastMention, boolean hasKey, boolean ended) {}

  private final Path scratch;

  /** The id of a lease, the number of the mention, and the TTL. */
  private final SortedRows mentions;

  private long count;

  LiveLeases(Path scratch) throws IOException {
    this.scratch = scratch;
    mentions = new SortedRows(scratch);
  }

  /** Notes the TTL in seconds; 0 if the lease has ended. A later call counts more. */
  void mention(long id, long ttl) throws IOException {
    mentions.add(id, ++count, ttl);
  }

  void noteKey(long id) throws IOException {
    mentions.add(id, HAS_KEY, 0);
  }

  /** Writes the entries of etcd's bucket, once. */
  void writeTo(BoltFile.Entries out) throws IOException {
    Queue<Lease> keyless = new PriorityQueue<>(Comparator.comparingLong(Lease::lastMention));
    try (SortedRows kept = new SortedRows(scratch)) {
      while (mentions.hasNext()) {
        Lease lease = next();
        if (lease.hasKey()) {
          kept.add(lease.id(), lease.ttl(), 0);
        } else if (!lease.ended()) {
          keyless.add(lease);
          if (keyless.size() > MOST_WITHOUT_KEYS) {
            keyless.remove();
          }
        }
      }
      for (Lease lease : keyless) {
        kept.add(lease.id(), lease.ttl(), 0);
      }
      while (kept.hasNext()) {
        SortedRows.Row lease = kept.next();
        out.accept(
            ByteBuffer.wrap(Longs.toByteArray(lease.first())),
            ByteBuffer.wrap(Message.encode(List.of(lease.first(), lease.second()), new byte[0])));
      }
    }
  }

  private Lease next() throws IOException {
    SortedRows.Row first = mentions.next();
    SortedRows.Row last = first;
    long ttl = first.third();
    while (mentions.nextIs(row -> row.first() == first.first())) {
      last = mentions.next();
      ttl = last.third() > 0 ? last.third() : ttl;
    }
    return new Lease(
        first.first(), ttl, last.second(), first.second() == HAS_KEY, last.third() <= 0);
  }

  @Override
  public void close() throws IOException {
    mentions.close();
  }
}
