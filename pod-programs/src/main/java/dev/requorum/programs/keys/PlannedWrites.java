package dev.requorum.programs.keys;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import com.google.common.hash.Hashing;
import com.google.common.io.Closer;
import dev.requorum.core.keys.Batches;
import dev.requorum.core.keys.KeyVerdict;
import dev.requorum.jetcd.MemberPrefix;
import dev.requorum.jetcd.StoredKey;
import dev.requorum.ports.keys.KeyMode;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.programs.compare.SortedRows;
import dev.requorum.programs.pod.BackupFailure;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Compares the former keys of a prefix with the present ones, and keeps the writes that follow,
 * each with a number. All of it is in scratch files. Half of its SHA-256 stands for the name of a
 * key.
 *
 * <p>Add the former keys, then the present ones, and then compare.
 */
final class PlannedWrites implements Closeable {
  /** A row of the index has the two halves of a name, a position in the file, and a condition. */
  private static final int ROW = 4;

  /** Java maps up to 2 GiB of the index. */
  private static final int MOST_WRITES = 60_000_000;

  private final Closer files = Closer.create();
  private final KeyFile keys;
  private final SortedRows byName;
  private final SortedRows inOrder;
  private final FileChannel indexFile;
  private LongBuffer index = LongBuffer.allocate(0);
  private long formerKeys;
  private long endOfFormer;
  private long bytes;

  PlannedWrites(Path scratch) throws IOException {
    keys = files.register(new KeyFile(scratch));
    byName = files.register(new SortedRows(scratch));
    inOrder = files.register(new SortedRows(scratch));
    indexFile = files.register(KeyFile.scratchFile(scratch));
  }

  /** With the name under which it is written. */
  void addFormer(StoredKey key, ByteBuffer name) throws IOException {
    add(key, name, key.value());
    formerKeys++;
    endOfFormer = keys.size();
  }

  void addPresent(StoredKey key) throws IOException {
    add(key, key.name(), digest(key.value()));
  }

  private void add(StoredKey key, ByteBuffer name, ByteBuffer value) throws IOException {
    ByteBuffer hash = digest(name);
    byName.add(hash.getLong(), hash.getLong(), keys.size());
    keys.add(new StoredKey(name, value, key.revision(), key.version(), key.leased()));
  }

  KeyPlan.Counts compare(KeyMode mode, Batches batches) throws IOException {
    Multiset<KeyVerdict> verdicts = EnumMultiset.create(KeyVerdict.class);
    var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(indexFile)));
    int writes = 0;
    while (byName.hasNext()) {
      SortedRows.Row row = byName.next();
      StoredKey key = keys.at(row.third());
      Optional<StoredKey> then = Optional.of(key).filter(any -> row.third() < endOfFormer);
      Optional<StoredKey> now =
          byName.nextIs(next -> next.first() == row.first() && next.second() == row.second())
              ? Optional.of(keys.at(byName.next().third()))
              : Optional.of(key).filter(any -> then.isEmpty());
      int valueBytes = then.map(one -> one.value().remaining()).orElse(0);
      KeyVerdict verdict =
          KeyVerdict.of(
              mode,
              then.map(one -> new KeyVerdict.Version<>(digest(one.value()), one.leased())),
              now.map(one -> new KeyVerdict.Version<>(one.value(), one.leased())),
              batches.takes(1, Batches.weight(key.name().remaining(), valueBytes)));
      verdicts.add(verdict);
      if (verdict.writes()) {
        out.writeLong(row.first());
        out.writeLong(row.second());
        out.writeLong(row.third());
        out.writeLong(now.map(StoredKey::revision).orElse(0L));
        inOrder.add(row.third(), writes++, 0);
        bytes += key.name().remaining() + valueBytes;
      }
    }
    if (writes > MOST_WRITES) {
      throw new BackupFailure(
          "more than %d keys differ. Name a longer prefix".formatted(MOST_WRITES));
    }
    out.flush();
    index = indexFile.map(FileChannel.MapMode.READ_ONLY, 0, indexFile.size()).asLongBuffer();
    return KeyVerdict.counts(formerKeys, verdicts::count);
  }

  /** Of the keys and values that are written. */
  long bytes() {
    return bytes;
  }

  /**
   * Takes each number once: those of puts in the order of their former revisions, then those of
   * deletions.
   */
  OptionalInt next() throws IOException {
    return inOrder.hasNext() ? OptionalInt.of((int) inOrder.next().second()) : OptionalInt.empty();
  }

  MemberPrefix.Write get(int number) throws IOException {
    long position = index.get(number * ROW + 2);
    StoredKey key = keys.at(position);
    return new MemberPrefix.Write(
        key.name(),
        Optional.of(key.value()).filter(any -> position < endOfFormer),
        index.get(number * ROW + 3));
  }

  /** Empty if this key is not written. */
  OptionalInt numberOf(ByteBuffer name) {
    ByteBuffer hash = digest(name);
    var wanted = new SortedRows.Row(hash.getLong(), hash.getLong(), 0);
    int low = 0;
    int high = index.limit() / ROW;
    while (low < high) {
      int middle = (low + high) / 2;
      int order =
          new SortedRows.Row(index.get(middle * ROW), index.get(middle * ROW + 1), 0)
              .compareTo(wanted);
      if (order == 0) {
        return OptionalInt.of(middle);
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return OptionalInt.empty();
  }

  private static ByteBuffer digest(ByteBuffer content) {
    return ByteBuffer.wrap(Hashing.sha256().hashBytes(content.duplicate()).asBytes());
  }

  @Override
  public void close() throws IOException {
    files.close();
  }
}
