package dev.requorum.programs.log;

import dev.requorum.jetcd.Revision;
import dev.requorum.ports.record.Replayed;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SnapshotData;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Makes a snapshot of a later revision from a snapshot and the log. No etcd runs, so no lease
 * expires, and no limit on requests applies. It reads the log once, and its memory depends on
 * neither the number of changes nor that of leases.
 */
public final class Replay {
  /** For one segment, or the checksum of the result. */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  /** Gets what the log has after the snapshot, in its order. */
  interface Receiver {
    /** Gets an entry as etcd has it in its database. */
    void change(ByteBuffer position, ByteBuffer stored) throws IOException;

    /** Gets a TTL in seconds; 0 if the lease has ended. */
    default void lease(long id, long ttl) throws IOException {}
  }

  private final SnapshotData base;
  private final Predicate<Revision> wanted;
  private final Receiver out;
  private Replayed result;

  private Replay(BoltFile snapshot, Predicate<Revision> wanted, Receiver out) throws IOException {
    this.base = new SnapshotData(snapshot);
    this.wanted = wanted;
    this.out = out;
    result = new Replayed(base.revision(), Optional.empty(), Optional.empty());
  }

  /**
   * Writes the new snapshot as a {@link LiveDatabase}, with scratch files beside it. It ends before
   * the first revision that is not wanted, missing or damaged, and gets nothing of a log that
   * differs from the snapshot in a revision that both have.
   *
   * @throws BackupFailure if it hangs, after five to ten minutes
   */
  public static Replayed onto(Path snapshot, Segments log, Predicate<Revision> wanted, Path target)
      throws IOException {
    return onto(snapshot, log, wanted, target, new Watchdog(PATIENCE));
  }

  static Replayed onto(
      Path snapshot, Segments log, Predicate<Revision> wanted, Path target, Watchdog watchdog)
      throws IOException {
    Path scratch = target.resolveSibling(".");
    return watchdog.run(
        () -> {
          try (BoltFile from = BoltFile.open(snapshot);
              LiveDatabase live = new LiveDatabase(from, scratch, watchdog::noteProgress)) {
            Replayed result = new Replay(from, wanted, live).read(log);
            live.write(result.revision(), target);
            return result;
          }
        });
  }

  /** Passes on all changes of the snapshot, and those of the log as far as {@link #onto} goes. */
  public static Replayed changes(
      BoltFile snapshot, Segments log, Predicate<Revision> wanted, BoltFile.Entries out)
      throws IOException {
    snapshot.forEach(SnapshotData.CHANGES, out);
    return new Replay(snapshot, wanted, out::accept).read(log);
  }

  private Replayed read(Segments log) throws IOException {
    Optional<String> stoppedBy = log.readFrom(base.revision(), this::add);
    return new Replayed(
        result.revision(), result.receivedAt(), result.stoppedBy().or(() -> stoppedBy));
  }

  private boolean add(Segment segment) throws IOException {
    boolean whole = addRevisions(segment);
    if (result.stoppedBy().isEmpty() && result.revision() >= segment.first()) {
      for (var lease : segment.leases().entrySet()) {
        out.lease(lease.getKey(), lease.getValue());
      }
    }
    return whole;
  }

  private boolean addRevisions(Segment segment) throws IOException {
    for (Revision revision : segment.revisions()) {
      long number = revision.number();
      if (number == base.revision() && !revision.includes(base.changesOf(number))) {
        result =
            new Replayed(
                result.revision(),
                result.receivedAt(),
                Optional.of("log and backup differ in revision " + number));
        return false;
      }
      if (number <= result.revision()) {
        continue;
      }
      if (!wanted.test(revision)) {
        return false;
      }
      long index = 0;
      for (Revision.Change change : revision.changes()) {
        out.change(SnapshotData.position(number, index++, change.deletes()), change.stored());
      }
      result = new Replayed(number, Optional.of(revision.receivedAt()), Optional.empty());
    }
    return true;
  }
}
