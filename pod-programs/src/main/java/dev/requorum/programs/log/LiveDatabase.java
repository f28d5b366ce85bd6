package dev.requorum.programs.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.BoltWriter;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.disk.Message;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A snapshot with later changes and leases. It is written as if etcd had compacted and defragmented
 * it: with the keys that exist, and without history.
 */
final class LiveDatabase implements Replay.Receiver, Closeable {
  private static final String LEASES = "lease";
  private static final String META = "meta";
  private static final String ALARMS = "alarm";
  private static final long NOSPACE = 1;

  private final BoltFile snapshot;
  private final LastChanges changes;
  private final LiveLeases leases;

  LiveDatabase(BoltFile snapshot, Path scratch, Runnable onProgress) throws IOException {
    this.snapshot = snapshot;
    changes = new LastChanges(scratch, LastChanges.SMALL_FILE, onProgress);
    leases = new LiveLeases(scratch);
    snapshot.forEach(
        LEASES,
        (id, stored) -> {
          Message lease = parse(stored);
          leases.mention(lease.number(1), lease.number(2));
        });
  }

  @Override
  public void change(ByteBuffer position, ByteBuffer stored) throws IOException {
    changes.accept(position, stored);
  }

  @Override
  public void lease(long id, long ttl) throws IOException {
    leases.mention(id, ttl);
  }

  /** Writes a snapshot of this revision, with its SHA-256 at the end. */
  void write(long revision, Path target) throws IOException {
    try (BoltWriter to = new BoltWriter(target)) {
      to.bucket(SnapshotData.CHANGES, out -> writeKeys(revision, out));
      to.bucket(LEASES, leases::writeTo);
      to.bucket(META, out -> writeMeta(revision, out));
      to.bucket(ALARMS, this::writeAlarms);
      for (String other :
          Sets.difference(snapshot.buckets(), Set.of(SnapshotData.CHANGES, LEASES, META, ALARMS))) {
        to.bucket(other, out -> snapshot.forEach(other, out));
      }
      to.finish();
    }
    Files.write(
        target,
        MoreFiles.asByteSource(target).hash(Hashing.sha256()).asBytes(),
        StandardOpenOption.APPEND);
  }

  private void writeKeys(long revision, BoltFile.Entries out) throws IOException {
    AtomicLong last = new AtomicLong(1);
    changes.forEach(
        snapshot,
        (position, stored) -> {
          if (stored.hasRemaining() && !SnapshotData.deletes(position)) {
            long lease = SnapshotData.leaseOf(stored);
            if (lease != 0) {
              leases.noteKey(lease);
            }
            last.set(SnapshotData.revisionOf(position));
            out.accept(position, stored);
          }
        });
    // etcdutl raises the revision of the last change, and does that with such an empty one.
    if (last.get() < revision) {
      out.accept(SnapshotData.position(revision, 0, false), ByteBuffer.allocate(0));
    }
  }

  private void writeMeta(long revision, BoltFile.Entries out) throws IOException {
    Map<ByteBuffer, ByteBuffer> meta = new TreeMap<>();
    snapshot.forEach(META, meta::put);
    for (String name : SnapshotData.COMPACTIONS) {
      meta.put(UTF_8.encode(name), SnapshotData.position(revision, 0, false));
    }
    for (var entry : meta.entrySet()) {
      out.accept(entry.getKey(), entry.getValue());
    }
  }

  /** If the result is still too large, etcd raises NOSPACE again. */
  private void writeAlarms(BoltFile.Entries out) throws IOException {
    snapshot.forEach(
        ALARMS,
        (alarm, nothing) -> {
          if (parse(alarm).number(2) != NOSPACE) {
            out.accept(alarm, nothing);
          }
        });
  }

  private static Message parse(ByteBuffer stored) throws IOException {
    return Message.parse(stored)
        .orElseThrow(() -> new IOException("it has a lease or an alarm that is not understood"));
  }

  @Override
  public void close() throws IOException {
    try (leases) {
      changes.close();
    }
  }
}
