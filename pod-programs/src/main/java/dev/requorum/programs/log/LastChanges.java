package dev.requorum.programs.log;

import com.google.common.hash.Hashing;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.BoltWriter;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.compare.SortedRows;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds the last change of each key. It keeps the changes that it gets in a file, and removes the
 * outdated ones each time that the file has doubled.
 */
final class LastChanges implements BoltFile.Entries, Closeable {
  /** A smaller file is not worth the work. */
  static final long SMALL_FILE = 256 << 20;

  private static final int BUFFER = 1 << 16;

  private final Path scratch;
  private final Runnable onProgress;
  private Journal journal;
  private long mostBytes;

  /** Reports progress each time that it gets, reads or sorts a change. */
  LastChanges(Path scratch, long smallFile, Runnable onProgress) throws IOException {
    this.onProgress = onProgress;
    this.scratch = scratch;
    mostBytes = smallFile;
    journal = new Journal(scratch);
  }

  @Override
  public void accept(ByteBuffer position, ByteBuffer stored) throws IOException {
    onProgress.run();
    journal.add(position, stored);
    if (journal.bytes > mostBytes) {
      try (Journal full = journal) {
        journal = new Journal(scratch);
        select(full::forEach, journal::add);
      }
      mostBytes = Math.max(mostBytes, 2 * journal.bytes);
    }
  }

  /**
   * Passes them on in their order, also deletions. The changes of the snapshot count as earlier.
   */
  void forEach(BoltFile snapshot, BoltFile.Entries out) throws IOException {
    select(
        all -> {
          snapshot.forEach(SnapshotData.CHANGES, all);
          journal.forEach(all);
        },
        out);
  }

  /** The same without a snapshot. */
  void forEach(BoltFile.Entries out) throws IOException {
    select(journal::forEach, out);
  }

  /** Reads the changes twice. Half of its SHA-256 stands for a key. */
  private void select(BoltWriter.Content changes, BoltFile.Entries out) throws IOException {
    try (SortedRows byKey = new SortedRows(scratch);
        SortedRows last = new SortedRows(scratch)) {
      AtomicLong index = new AtomicLong();
      changes.writeTo(
          (position, stored) -> {
            onProgress.run();
            ByteBuffer key =
                ByteBuffer.wrap(Hashing.sha256().hashBytes(SnapshotData.keyOf(stored)).asBytes());
            byKey.add(key.getLong(), key.getLong(), index.getAndIncrement());
          });
      while (byKey.hasNext()) {
        onProgress.run();
        SortedRows.Row row = byKey.next();
        if (!byKey.nextIs(
            later -> later.first() == row.first() && later.second() == row.second())) {
          last.add(row.third(), 0, 0);
        }
      }
      index.set(0);
      changes.writeTo(
          (position, stored) -> {
            onProgress.run();
            long current = index.getAndIncrement();
            if (last.nextIs(row -> row.first() == current)) {
              last.next();
              out.accept(position, stored);
            }
          });
    }
  }

  @Override
  public void close() throws IOException {
    journal.close();
  }

  private static final class Journal implements Closeable {
    private final Path file;
    private final DataOutputStream out;
    private long entries;
    private long bytes;

    Journal(Path scratch) throws IOException {
      file = Files.createTempFile(scratch, "changes", "");
      out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER));
    }

    void add(ByteBuffer position, ByteBuffer stored) throws IOException {
      write(position);
      write(stored);
      entries++;
    }

    private void write(ByteBuffer part) throws IOException {
      byte[] content = new byte[part.remaining()];
      part.duplicate().get(content);
      out.writeInt(content.length);
      out.write(content);
      bytes += Integer.BYTES + content.length;
    }

    void forEach(BoltFile.Entries each) throws IOException {
      out.flush();
      try (var in =
          new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER))) {
        for (long left = entries; left > 0; left--) {
          each.accept(read(in), read(in));
        }
      }
    }

    private static ByteBuffer read(DataInputStream in) throws IOException {
      byte[] content = new byte[in.readInt()];
      in.readFully(content);
      return ByteBuffer.wrap(content);
    }

    @Override
    public void close() throws IOException {
      try (out) {
        Files.delete(file);
      }
    }
  }
}
