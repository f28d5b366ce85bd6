package dev.requorum.programs.log;

import static java.nio.file.StandardOpenOption.APPEND;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dev.requorum.jetcd.Revision;
import dev.requorum.ports.record.Replayed;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.BoltWriter;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.disk.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Makes a snapshot of a later revision from a snapshot and the log. It writes a new database that
 * has the log's changes after those of the snapshot, just as etcd stored them. No etcd runs, so no
 * lease expires, and no limit on requests applies. It keeps one segment in memory.
 */
public final class Replay {
  private static final String CHANGES = "key";
  private static final String LEASES = "lease";

  private final Segments log;
  private final Predicate<Revision> wanted;
  private final long base;
  private final List<ByteBuffer> lastChanges = new ArrayList<>();
  private final SortedMap<Long, ByteBuffer> leases = new TreeMap<>(Long::compareUnsigned);
  private Replayed result;

  private Replay(Segments log, Predicate<Revision> wanted, long base) {
    this.log = log;
    this.wanted = wanted;
    this.base = base;
    result = new Replayed(base, Optional.empty(), Optional.empty());
  }

  /**
   * Writes the new snapshot, with its SHA-256 at the end. It ends before the first revision that is
   * not wanted, missing or damaged, and gets nothing of a log that differs from the snapshot in a
   * revision that both have.
   */
  public static Replayed onto(Path snapshot, Segments log, Predicate<Revision> wanted, Path target)
      throws IOException {
    Replay replay;
    try (BoltFile from = BoltFile.open(snapshot);
        BoltWriter to = new BoltWriter(target)) {
      replay = new Replay(log, wanted, new SnapshotData(from).revision());
      replay.write(from, to);
    }
    Files.write(target, MoreFiles.asByteSource(target).hash(Hashing.sha256()).asBytes(), APPEND);
    return replay.result;
  }

  /** Passes on the changes that {@link #onto} would write, and writes nothing. */
  public static Replayed changes(
      BoltFile snapshot, StoredLog log, Predicate<Revision> wanted, BoltFile.Entries out)
      throws IOException {
    Replay replay = new Replay(log, wanted, new SnapshotData(snapshot).revision());
    replay.changes(snapshot, out);
    return replay.result;
  }

  private void write(BoltFile from, BoltWriter to) throws IOException {
    from.forEach(LEASES, (id, lease) -> leases.put(number(id), lease));
    to.bucket(CHANGES, out -> changes(from, out));
    to.bucket(
        LEASES,
        out -> {
          for (var lease : leases.entrySet()) {
            out.accept(
                ByteBuffer.allocate(Long.BYTES).putLong(0, lease.getKey()), lease.getValue());
          }
        });
    for (String other : from.buckets()) {
      if (!other.equals(CHANGES) && !other.equals(LEASES)) {
        to.bucket(other, out -> from.forEach(other, out));
      }
    }
    to.finish();
  }

  private void changes(BoltFile from, BoltFile.Entries out) throws IOException {
    from.forEach(
        CHANGES,
        (position, stored) -> {
          out.accept(position, stored);
          // A restore raises the revision with an empty change.
          if (number(position) == base && stored.hasRemaining()) {
            lastChanges.add(stored);
          }
        });
    Optional<String> stoppedBy = log.readFrom(base, segment -> add(segment, out));
    result =
        new Replayed(
            result.revision(), result.receivedAt(), result.stoppedBy().or(() -> stoppedBy));
  }

  private boolean add(Segment segment, BoltFile.Entries out) throws IOException {
    boolean whole = addRevisions(segment, out);
    if (result.stoppedBy().isEmpty() && result.revision() >= segment.first()) {
      // A lease without keys belongs to no revision.
      segment.leases().keySet().stream()
          .filter(id -> !leases.containsKey(id))
          .forEach(id -> grant(id, segment));
    }
    return whole;
  }

  private boolean addRevisions(Segment segment, BoltFile.Entries out) throws IOException {
    for (Revision revision : segment.revisions()) {
      if (revision.number() == base && !isSame(revision)) {
        result =
            new Replayed(
                result.revision(),
                result.receivedAt(),
                Optional.of("log and backup differ in revision " + base));
        return false;
      }
      if (revision.number() <= result.revision()) {
        continue;
      }
      if (!wanted.test(revision)) {
        return false;
      }
      long index = 0;
      for (Revision.Change change : revision.changes()) {
        out.accept(position(revision.number(), index++, change.deletes()), change.stored());
      }
      result =
          new Replayed(revision.number(), Optional.of(revision.receivedAt()), Optional.empty());
      revision.changes().stream()
          .map(Revision.Change::lease)
          .filter(id -> id != 0)
          .forEach(id -> grant(id, segment));
    }
    return true;
  }

  /** A compaction may have removed changes from the snapshot, but none can be there alone. */
  private boolean isSame(Revision logged) {
    Set<ByteBuffer> stored =
        logged.changes().stream().map(Revision.Change::stored).collect(Collectors.toSet());
    return stored.containsAll(lastChanges);
  }

  /**
   * Without its lease, a key would stay for ever. One that had ended comes back without keys, and
   * expires.
   */
  private void grant(long id, Segment segment) {
    long ttl = segment.leases().getOrDefault(id, 0L);
    if (ttl > 0 || !leases.containsKey(id)) {
      leases.put(id, ByteBuffer.wrap(Message.encode(List.of(id, ttl), new byte[0])));
    }
  }

  /** The key of a change in etcd's database. */
  private static ByteBuffer position(long revision, long index, boolean deletes) {
    ByteBuffer key =
        ByteBuffer.allocate(2 * Long.BYTES + 2).putLong(revision).put((byte) '_').putLong(index);
    return (deletes ? key.put((byte) 't') : key).flip();
  }

  private static long number(ByteBuffer key) {
    return key.duplicate().order(ByteOrder.BIG_ENDIAN).getLong(0);
  }
}
