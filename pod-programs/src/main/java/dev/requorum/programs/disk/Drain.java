package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Stopwatch;
import com.google.common.io.MoreFiles;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.bolt.DamagedFile;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes etcd apply the entries that only its log has. That is done on a copy, and only while no
 * member of the cluster can run: the copy has the identity of the member. Each method throws {@link
 * IOException} if the log cannot be applied.
 */
public final class Drain {
  private static final long ADD_VOTER = 0;
  private static final Duration POLL = Duration.ofMillis(50);

  /** The file with the index that etcd has to reach. It saves another pass over the WAL. */
  private static final String LAST_INDEX = "last-index";

  /** The first two pages, which name the last transaction, lie within so many bytes. */
  private static final int FIRST_PAGES = 2 << 16;

  /** How long etcd may apply nothing, for each GiB of the database or part of one. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private Drain() {}

  /**
   * Makes a copy on which etcd applies everything and never leads, so that no lease expires. For
   * that, its log ends with a new voter that does not exist.
   */
  static void prepare(Path original, Path copy) throws IOException {
    Wal wal = DataDirectory.wholeWal(original);
    MemberId member = wal.owner().orElseThrow().member();
    copy(wal, original.resolve("member"), copy.resolve("member"));
    Files.writeString(copy.resolve(LAST_INDEX), Long.toString(wal.last().index() + 1));
    long absent = (member.bits() >>> 1 ^ 0x5eed) | 1;
    String description = "{\"id\":%d,\"peerURLs\":[\"http://127.0.0.1:1\"]}".formatted(absent);
    wal.commitAll(
        Wal.CHANGE_OF_MEMBERSHIP,
        List.of(Message.encode(List.of(1L, ADD_VOTER, absent), description.getBytes(UTF_8))));
  }

  /** Waits until the etcd that runs on the copy has applied its log, and copies the database. */
  static void finish(Path copy, Path result, Duration patience) throws IOException {
    Path database = copy.resolve("member/snap/db");
    long last = Long.parseLong(Files.readString(copy.resolve(LAST_INDEX)));
    Duration limit = patience.multipliedBy(1 + (Files.size(database) >> 30));
    Stopwatch unchanged = Stopwatch.createStarted();
    long applied = 0;
    while (applied < last || !copyIfUnchanged(database, result)) {
      if (unchanged.elapsed().compareTo(limit) > 0) {
        throw new IOException(
            "etcd applied the log only up to index %d of %d".formatted(applied, last));
      }
      Uninterruptibles.sleepUninterruptibly(POLL);
      long now = applied(copy);
      if (now > applied) {
        applied = now;
        unchanged.reset().start();
      }
    }
  }

  /** A database that is being written may look damaged. */
  private static long applied(Path copy) throws IOException {
    try {
      return StoredDatabase.read(copy.resolve("member"), false)
          .map(stored -> stored.content().applied().index())
          .orElse(0L);
    } catch (DamagedFile | NotUnderstood e) {
      return 0;
    }
  }

  /** etcd may still be compacting. A copy is sound if no transaction ended while it was made. */
  private static boolean copyIfUnchanged(Path database, Path result) throws IOException {
    byte[] before = firstPages(database);
    Files.copy(database, result, StandardCopyOption.REPLACE_EXISTING);
    return Arrays.equals(before, firstPages(database));
  }

  private static byte[] firstPages(Path database) throws IOException {
    try (InputStream in = Files.newInputStream(database)) {
      return in.readNBytes(FIRST_PAGES);
    }
  }

  /** Checks that {@code --force-new-cluster} can take the whole log of this directory. */
  public static void mustBeCommittable(Path original) throws IOException {
    if (DataDirectory.wholeWal(original).changesMembershipAfter(applied(original))) {
      throw new IOException("the end of the log changes the membership");
    }
  }

  /** Marks the whole log as committed, so that {@code --force-new-cluster} drops nothing of it. */
  public static void commit(Path copy) throws IOException {
    Wal.read(copy.resolve("member"))
        .orElseThrow(() -> new IOException("there is no WAL"))
        .commitAll(Wal.CHANGE_OF_MEMBERSHIP, List.of());
  }

  /**
   * With the second copy of the database, it takes at most half of the free space: a node whose
   * disk fills up evicts its pods.
   */
  private static void copy(Wal wal, Path from, Path to) throws IOException {

    List<Path> files =
        MoreFiles.listFiles(from.resolve("snap")).stream()
            .filter(file -> file.getFileName().toString().matches("db|.*\\.snap(\\.db)?"))
            .toList();
    long bytes =
        Files.size(from.resolve("snap/db"))
            + Stream.concat(wal.neededFiles().stream(), files.stream())
                .mapToLong(file -> file.toFile().length())
                .sum();
    DiskContent.Space space = DataDirectory.space(Files.createDirectories(to));
    if (space.hasLessThan(2 * bytes)) {
      throw new IOException(
          "draining takes %d MiB, and the node has %d MiB free"
              .formatted(bytes >> 20, space.free() >> 20));
    }
    wal.continueIn(to);
    for (Path file : files) {
      Path target = to.resolve(from.relativize(file));
      MoreFiles.createParentDirectories(target);
      Files.copy(file, target);
    }
  }
}
