package dev.requorum.programs.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import dev.requorum.jetcd.ChangeCollector;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.disk.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Reads the revision of a snapshot, and computes the hash that a member with the same data answers
 * to {@code HashKV}. No etcd runs on the file, so no lease expires in it.
 *
 * <p>The bucket {@code key} has one entry for each change of a key, in the order of the revisions.
 * Methods throw {@link IOException} if the file is damaged.
 */
public final class SnapshotData {

  public static final String CHANGES = "key";

  /** A compaction is recorded when it begins, and again when it has ended. */
  public static final Set<String> COMPACTIONS = Set.of("scheduledCompactRev", "finishedCompactRev");

  /** Two numbers with a separator. The entry of a deletion has one byte more. */
  private static final int REVISION_BYTES = 17;

  /** Bounds the heap: a snapshot with more changes is read several times. */
  private static final int CHANGES_AT_ONCE = 400_000;

  private static final int LEASE_FIELD = 6;

  private interface Changes {
    void accept(int index, long revision, ByteBuffer entry, ByteBuffer value) throws IOException;
  }

  private final BoltFile file;
  private long compacted = -1;
  private final long lastChange;

  public SnapshotData(BoltFile file) throws IOException {
    this.file = file;
    file.forEach(
        "meta",
        (name, value) -> {
          if (COMPACTIONS.contains(UTF_8.decode(name).toString())) {
            compacted = Math.max(compacted, revisionOf(value));
          }
        });
    Optional<ByteBuffer> last = file.lastKey(CHANGES);
    lastChange = last.isPresent() ? revisionOf(last.get()) : 1;
  }

  /** The revision with which etcd starts on it. A compaction can remove the last change. */
  public long revision() {
    return Math.max(lastChange, compacted);
  }

  /** It may lack changes up to this revision; -1 if it was never compacted. */
  public long compacted() {
    return compacted;
  }

  /** What it has of this revision, without the empty change by which a restore raises it. */
  public List<Revision.Change> changesOf(long revision) throws IOException {
    try (ChangeCollector changes = new ChangeCollector()) {
      file.forEach(
          CHANGES,
          Longs.toByteArray(revision),
          (entry, value) -> {
            if (value.hasRemaining()) {
              changes.add(new Revision.Change(deletes(entry), value, leaseOf(value)));
            }
          });
      return changes.toList();
    }
  }

  /** The hash of all that it has. */
  public DataHash hash() throws IOException {
    return hash(compacted).orElseThrow();
  }

  /**
   * The hash at its revision, as if it were compacted up to this one. Empty if it has compacted
   * more already.
   */
  Optional<DataHash> hash(long asCompacted) throws IOException {
    if (asCompacted < compacted) {
      return Optional.empty();
    }
    int changes = file.count(CHANGES);
    BitSet outdated = asCompacted > 0 ? outdatedAt(revision(), changes) : new BitSet();
    // etcd skips the old values that are outdated now. Without any key, it skips none that it has.
    BitSet skipped = outdated.cardinality() < changes ? outdated : outdatedAt(asCompacted, changes);
    CRC32C crc = new CRC32C();
    crc.update(CHANGES.getBytes(UTF_8));
    forEachChange(
        (index, revision, entry, value) -> {
          if (revision > asCompacted || !skipped.get(index)) {
            crc.update(entry);
            crc.update(value);
          }
        });
    return Optional.of(new DataHash(asCompacted, revision(), crc.getValue()));
  }

  /** The changes that are not the value of a key at this revision: deletions, and former values. */
  private BitSet outdatedAt(long last, int changes) throws IOException {
    BitSet outdated = new BitSet(changes);
    int parts = changes / CHANGES_AT_ONCE + 1;
    for (int next = 0; next < parts; next++) {
      int part = next;
      Map<Long, Integer> latest = new HashMap<>();
      forEachChange(
          (index, revision, entry, value) -> {
            long key = keyHash(value);
            if (revision <= last && Math.floorMod(key, parts) == part) {
              Optional.ofNullable(latest.put(key, index)).ifPresent(outdated::set);
              outdated.set(index, deletes(entry));
            }
          });
    }
    return outdated;
  }

  private void forEachChange(Changes each) throws IOException {
    int[] index = {0};
    file.forEach(
        CHANGES, (entry, value) -> each.accept(index[0]++, revisionOf(entry), entry, value));
  }

  /** The key of a change in the database. */
  public static ByteBuffer position(long revision, long index, boolean deletes) {
    ByteBuffer key =
        ByteBuffer.allocate(REVISION_BYTES + 1).putLong(revision).put((byte) '_').putLong(index);
    return (deletes ? key.put((byte) 't') : key).flip();
  }

  /** 0 for none. */
  public static long leaseOf(ByteBuffer value) throws IOException {
    return Message.parse(value)
        .orElseThrow(() -> new IOException("it has a change that is not understood"))
        .number(LEASE_FIELD);
  }

  public static long revisionOf(ByteBuffer entry) throws IOException {
    if (entry.limit() < REVISION_BYTES) {
      throw new IOException("it has an entry without a revision");
    }
    return entry.duplicate().order(ByteOrder.BIG_ENDIAN).getLong(0);
  }

  public static boolean deletes(ByteBuffer entry) {
    return entry.limit() > REVISION_BYTES;
  }

  /** Stands for the key of a change. */
  static long keyHash(ByteBuffer value) throws IOException {
    return Hashing.murmur3_128().hashBytes(keyOf(value)).asLong();
  }

  /**
   * The first field of a {@code KeyValue} of protobuf: a tag, a length, and the key. The change
   * with which a restore raises the revision is empty, and counts as the value of an empty key.
   */
  public static ByteBuffer keyOf(ByteBuffer value) throws IOException {
    if (value.limit() == 0) {
      return value.duplicate();
    }
    long length = 0;
    for (int at = 1; at < Math.min(value.limit(), Long.BYTES); at++) {
      length |= (value.get(at) & 0x7fL) << (7 * (at - 1));
      if (value.get(at) >= 0 && length < value.limit() - at) {
        return value.slice(at + 1, (int) length);
      }
    }
    throw new IOException("it has an entry without a key");
  }
}
