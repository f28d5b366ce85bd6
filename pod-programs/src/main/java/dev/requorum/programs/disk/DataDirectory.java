package dev.requorum.programs.disk;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.bolt.DamagedFile;
import dev.requorum.programs.bolt.NotUnderstood;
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
  private final boolean thorough;
  private final Optional<Wal> wal;
  private Optional<StoredDatabase> database = Optional.empty();
  private Optional<String> databaseDamage = Optional.empty();
  private Optional<String> walDamage;
  private Optional<String> doubt = Optional.empty();

  /** The database comes first: if etcd runs, it is then never ahead of the log. */
  private DataDirectory(Path directory, boolean thorough) throws IOException {
    member = directory.resolve("member");
    this.thorough = thorough;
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
   * @param thorough whether it must tell if etcd can start. If the files do not decide that, they
   *     are not understood
   * @throws IOException if a file cannot be read, or is not understood. Damage is a result
   */
  public static DiskContent read(Path directory, boolean thorough) throws IOException {
    DataDirectory data = new DataDirectory(directory, thorough);
    data.compare();
    if (thorough
        && data.doubt.isPresent()
        && data.walDamage.isEmpty()
        && data.databaseDamage.isEmpty()) {
      throw new NotUnderstood("etcd may or may not start on the database: " + data.doubt.get());
    }
    return data.content(
        space(Files.exists(directory) ? directory : directory.resolve("..").normalize()));
  }

  /**
   * The WAL of a directory in which a quick reading finds no damage.
   *
   * @throws IOException if it finds some
   */
  static Wal wholeWal(Path directory) throws IOException {
    DataDirectory data = new DataDirectory(directory, false);
    data.compare();
    if (!data.damage().isEmpty()) {
      throw new IOException(data.damage());
    }
    return data.wal.orElseThrow(() -> new IOException("there is no WAL"));
  }

  /** The last term of its member, and the index up to which its WAL is marked as committed. */
  public record HardState(long term, long commit) {}

  /** Both are 0 without a WAL. */
  public static HardState hardState(Path directory) throws IOException {
    return Wal.read(directory.resolve("member"))
        .map(log -> new HardState(log.term(), log.commit()))
        .orElse(new HardState(0, 0));
  }

  static DiskContent.Space space(Path directory) throws IOException {
    FileStore store = Files.getFileStore(directory);
    return new DiskContent.Space(store.getTotalSpace(), store.getUsableSpace());
  }

  private void compare() throws IOException {
    if (wal.isEmpty()) {
      boolean hadData = database.isPresent() || databaseDamage.isPresent();
      walDamage = Optional.of("it is missing").filter(any -> hadData);
    } else if (database.isPresent()) {
      if (walDamage.isEmpty()) {
        compare(wal.get(), database.get());
      }
    } else if (thorough
        && databaseDamage.isEmpty()
        && walDamage.isEmpty()
        && canDoWithoutDatabase(wal.get())) {
      doubt = Optional.of("it is missing or empty, but the other files can replace it");
    } else {
      databaseDamage = databaseDamage.or(() -> Optional.of("it is missing or empty"));
    }
  }

  /** Before its first snapshot, etcd applies the whole log to a new database. */
  private boolean canDoWithoutDatabase(Wal log) {
    long start = log.start(false);
    return start == 0 ? log.reachesBackTo(0) : Files.exists(fromLeader(start));
  }

  private void compare(Wal log, StoredDatabase stored) throws IOException {
    long applied = stored.applied();
    long start = log.start(stored.needsSnapshotFiles());
    if (log.last().index() < applied) {
      walDamage =
          Optional.of(
              "it ends at index %d, and the database at %d".formatted(log.last().index(), applied));
    } else if (!log.reachesBackTo(start)) {
      walDamage = Optional.of("the snapshot that it follows is missing");
    } else if (applied >= start) {
      checkMembers(log, stored);
    } else if (Files.notExists(fromLeader(start))) {
      databaseDamage =
          Optional.of("it ends at index %d, before the snapshot at %d".formatted(applied, start));
    } else if (thorough) {
      checkFromLeader(log, start);
    }
  }

  /** etcd puts this file in place of a database that is older than the snapshot. */
  private Path fromLeader(long index) {
    return member.resolve("snap/%016x.snap.db".formatted(index));
  }

  private void checkFromLeader(Wal log, long start) throws IOException {
    try {
      checkMembers(
          log,
          StoredDatabase.readFile(fromLeader(start), true)
              .filter(received -> received.applied() >= start)
              .orElseThrow(() -> new DamagedFile("it ends before the snapshot")));
    } catch (DamagedFile e) {
      walDamage = Optional.of("the snapshot that it follows is damaged: " + e.getMessage());
    }
  }

  /**
   * etcd panics when it announces a member that its database does not have. A young database of 3.6
   * looks like one of 3.5.
   */
  private void checkMembers(Wal log, StoredDatabase stored) {
    MemberId own = log.owner().orElseThrow().member();
    doubt = stored.doubt();
    if (!stored.members().contains(own)
        && log.votersAt(stored.applied()).filter(voters -> voters.contains(own)).isPresent()) {
      Optional<String> fault = Optional.of("its list of members lacks this member");
      if (stored.decidesMembers()) {
        databaseDamage = fault;
      } else {
        doubt = fault;
      }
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
        damage(),
        space);
  }

  private String damage() {
    return Stream.of(walDamage.map("WAL: "::concat), databaseDamage.map("database: "::concat))
        .flatMap(Optional::stream)
        .collect(Collectors.joining("; "));
  }
}
