package dev.requorum.programs.log;

import dev.requorum.jetcd.Revision;
import dev.requorum.ports.record.Replayed;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.compare.SnapshotData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * Finds the keys that one prefix had at a later revision than a snapshot. It writes no database.
 */
public record PrefixReplay(ByteBuffer prefix, BoltFile.Entries out) {

  /**
   * Goes as far as {@link Replay#onto}, and passes the keys on in the order of their last changes.
   * It deletes the snapshot before, to make room.
   */
  public Replayed onto(Path snapshot, Segments log, Predicate<Revision> wanted) throws IOException {
    Watchdog watchdog = new Watchdog(Replay.PATIENCE);
    return watchdog.run(() -> onto(snapshot, log, wanted, watchdog::noteProgress));
  }

  private Replayed onto(Path snapshot, Segments log, Predicate<Revision> wanted, Runnable progress)
      throws IOException {
    try (LastChanges changes =
        new LastChanges(snapshot.resolveSibling("."), LastChanges.SMALL_FILE, progress)) {
      Replayed result;
      try (BoltFile file = BoltFile.open(snapshot)) {
        result =
            Replay.changes(
                file,
                log,
                wanted,
                (position, stored) -> {
                  progress.run();
                  if (begins(SnapshotData.keyOf(stored), prefix)) {
                    changes.accept(position, stored);
                  }
                });
      }
      Files.delete(snapshot);
      changes.forEach(
          (position, stored) -> {
            if (!SnapshotData.deletes(position)) {
              out.accept(position, stored);
            }
          });
      return result;
    }
  }

  public static boolean begins(ByteBuffer key, ByteBuffer prefix) {
    int differs = key.mismatch(prefix);
    return differs < 0 || differs == prefix.remaining();
  }
}
