package dev.requorum.programs.compare;

import com.google.common.primitives.Longs;
import dev.requorum.programs.bolt.BoltFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Hashes the changes of a database as they pass by, so that the result is the same wherever it was
 * compacted up to a given revision. etcd's own hash needs all changes in a file, and a replayed log
 * may be many times as large as the database.
 *
 * <p>It needs 24 bytes of scratch space for each change.
 */
public final class ChangeHash implements BoltFile.Entries, Closeable {
  /** No CRC has this value. */
  private static final long DELETED = -1;

  /**
   * Both cover the keys, values, revisions, versions and leases.
   *
   * @param keys of the last change of each key that exists
   * @param history of all changes that no compaction has touched
   */
  public record Value(long keys, long history) {}

  private final long compacted;
  private final SortedRows notes;
  private final CRC32C history = new CRC32C();
  private long changes;

  public ChangeHash(long compacted, Path scratch) throws IOException {
    this.compacted = compacted;
    notes = new SortedRows(scratch);
  }

  @Override
  public void accept(ByteBuffer position, ByteBuffer stored) throws IOException {
    if (!stored.hasRemaining()) {
      return; // A restore raises the revision with an empty change.
    }
    CRC32C change = new CRC32C();
    change.update(position.duplicate());
    change.update(stored.duplicate());
    if (SnapshotData.revisionOf(position) > compacted) {
      history.update(Longs.toByteArray(change.getValue()));
    }
    notes.add(
        SnapshotData.keyHash(stored),
        changes++,
        SnapshotData.deletes(position) ? DELETED : change.getValue());
  }

  /** To be called once, after the last change. */
  public Value value() throws IOException {
    long keys = 0;
    while (notes.hasNext()) {
      SortedRows.Row change = notes.next();
      if (change.third() != DELETED && !notes.nextIs(later -> later.first() == change.first())) {
        keys += change.third() + 1;
      }
    }
    return new Value(keys, history.getValue());
  }

  @Override
  public void close() throws IOException {
    notes.close();
  }
}
