package dev.requorum.programs.compare;

import com.google.common.primitives.Longs;
import dev.requorum.programs.bolt.BoltFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Hashes the changes of a database as they pass by, so that the result is the same wherever it was
 * compacted up to a given revision. etcd's own hash needs all changes in a file, and a replayed log
 * may be many times as large as the database.
 *
 * <p>It needs 16 bytes of scratch space for each change.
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
  private final Path file;
  private final DataOutputStream notes;
  private final CRC32C history = new CRC32C();
  private long changes;

  /** It deletes the file when it is closed. */
  public ChangeHash(long compacted, Path file) throws IOException {
    this.compacted = compacted;
    this.file = file;
    notes = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 16));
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
    notes.writeLong(SnapshotData.keyHash(stored));
    notes.writeLong(SnapshotData.deletes(position) ? DELETED : change.getValue());
    changes++;
  }

  public Value value() throws IOException {
    notes.flush();
    long parts = changes / SnapshotData.CHANGES_AT_ONCE + 1;
    long keys = 0;
    for (long part = 0; part < parts; part++) {
      keys += sumOfKeys(part, parts);
    }
    return new Value(keys, history.getValue());
  }

  private long sumOfKeys(long part, long parts) throws IOException {
    Map<Long, Long> latest = new HashMap<>();
    try (var in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
      for (long left = changes; left > 0; left--) {
        long key = in.readLong();
        long change = in.readLong();
        if (Math.floorMod(key, parts) == part) {
          latest.put(key, change);
        }
      }
    }
    return latest.values().stream().mapToLong(change -> change == DELETED ? 0 : change + 1).sum();
  }

  @Override
  public void close() throws IOException {
    try (notes) {
      Files.delete(file);
    }
  }
}
