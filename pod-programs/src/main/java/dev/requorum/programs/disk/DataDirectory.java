package dev.requorum.programs.disk;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.programs.bolt.DamagedFile;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a data directory of etcd, and judges its WAL and its database, alone and against each
 * other.
 */
public final class DataDirectory {
  private final Path member;
  private final Optional<Wal> wal;
  private Optional<StoredDatabase> database = Optional.empty();
  private Optional<String> databaseDamage = Optional.empty();
  private Optional<String> walDamage;

  /** The database comes first: if etcd runs, it is then never ahead of the log. */
  private DataDirectory(Path directory, boolean thorough) throws IOException {
    member = directory.resolve("member");
    try {
      database = StoredDatabase.read(member, thorough);
    } catch (DamagedFile e) {
      databaseDamage = Optional.of(String.valueOf(e.getMessage()));
    }
    wal = Wal.read(member);
    walDamage = wal.flatMap(Wal::damage);
  }

  /**
   * Only reads. A directory that does not exist is empty.
   *
   * @throws IOException if a file cannot be read, or is not understood. Damage is a result
   */
  public static DiskContent read(Path directory, boolean thorough) throws IOException {
    DataDirectory data = new DataDirectory(directory, thorough);
    data.compare();
    return data.content(
        space(Files.exists(directory) ? directory : directory.resolve("..").normalize()));
  }

  static DiskContent.Space space(Path directory) throws IOException {
    FileStore store = Files.getFileStore(directory);
    return new DiskContent.Space(store.getTotalSpace(), store.getUsableSpace());
  }

  private void compare() {
    if (wal.isEmpty()) {
      boolean hadData = database.isPresent() || databaseDamage.isPresent();
      walDamage = Optional.of("it is missing").filter(any -> hadData);
    } else if (database.isEmpty()) {
      databaseDamage = databaseDamage.or(() -> Optional.of("it is missing or empty"));
    } else if (walDamage.isEmpty()) {
      compare(wal.get(), database.get());
    }
  }

  private void compare(Wal log, StoredDatabase stored) {
    long applied = stored.content().applied().index();
    long start = log.start(stored.needsSnapshotFiles());
    if (log.last().index() < applied) {
      walDamage =
          Optional.of(
              "it ends at index %d, and the database at %d".formatted(log.last().index(), applied));
    } else if (!log.reachesBackTo(start)) {
      walDamage = Optional.of("the snapshot that it follows is missing");
    } else if (applied < start
        && Files.notExists(member.resolve("snap/%016x.snap.db".formatted(start)))) {
      databaseDamage =
          Optional.of("it ends at index %d, before the snapshot at %d".formatted(applied, start));
    }
  }

  private DiskContent content(DiskContent.Space space) {
    Optional<DiskContent.Database> whole =
        database.filter(any -> databaseDamage.isEmpty()).map(StoredDatabase::content);
    long applied = whole.map(own -> own.applied().index()).orElse(0L);
    return new DiskContent(
        wal.flatMap(Wal::owner),
        wal.filter(any -> walDamage.isEmpty())
            .map(
                log ->
                    new DiskContent.Log(
                        log.last(),
                        log.changesMembershipAfter(applied),
                        log.votersAt(log.last().index()))),
        whole,
        Stream.of(walDamage.map("WAL: "::concat), databaseDamage.map("database: "::concat))
            .flatMap(Optional::stream)
            .collect(Collectors.joining("; ")),
        space);
  }
}
