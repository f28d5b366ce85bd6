package dev.requorum.jetcd;

import com.google.common.collect.Iterators;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;

/**
 * All that one revision of etcd changed.
 *
 * @param receivedAt when the log got it. It was written before then
 * @param changes in their order; at least one. They may be too many for the heap: see {@link
 *     ChangeCollector}
 */
public record Revision(long number, Instant receivedAt, List<Change> changes) {
  /**
   * A key that was put or deleted.
   *
   * @param stored the {@code KeyValue} of protobuf as etcd has it in its database. That of a
   *     deletion has only the key
   * @param lease 0 for none
   */
  public record Change(boolean deletes, ByteBuffer stored, long lease) {
    public Change {
      stored = stored.slice().asReadOnlyBuffer();
    }

    @Override
    public ByteBuffer stored() {
      return stored.duplicate();
    }
  }

  public Revision {
    changes = changes instanceof ChangeCollector.InFile ? changes : List.copyOf(changes);
    if (changes.isEmpty()) {
      throw new IllegalArgumentException("revision %d has no change".formatted(number));
    }
  }

  /** Whether it has all of these in this order. A compaction removes changes, but adds none. */
  public boolean includes(List<Change> some) {
    Iterator<Change> own = changes.iterator();
    return some.stream().allMatch(one -> Iterators.contains(own, one));
  }

  /** The size of its keys and values. */
  public long bytes() {
    return changes.stream().mapToLong(one -> one.stored().remaining()).sum();
  }
}
