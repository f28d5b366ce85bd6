package dev.requorum.programs.disk;

import static dev.requorum.programs.disk.Samples.database;
import static dev.requorum.programs.disk.Samples.overwrite;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Damages a copy of a data directory, at places that are drawn by lot. */
final class Harm {
  enum Kind {
    STALE_PAGE,
    STALE_CONTENT,
    SWAPPED_PAGES,
    REPEATED_PAGE,
    TORN_PAGE,
    BIT_IN_DATABASE,
    BIT_IN_PAGE_HEADER,
    BIT_IN_ELEMENT,
    BIT_IN_LIST_OF_BUCKETS,
    CUT_DATABASE,
    OLDER_DATABASE,
    DATABASE_FROM_THE_LEADER,
    BIT_IN_WAL,
    BIT_IN_RECORD_HEADER,
    ZEROS_IN_WAL,
    CUT_WAL,
    BIT_IN_SNAPSHOT,
    OLDER_SNAPSHOT,
    CUT_FILE,
    MISSING_FILE
  }

  static final int PAGE = 4096;
  private static final int SECTOR = 512;

  private final Path directory;
  private final Path db;
  private final Path older;
  private final Random random;
  private final byte[] before;

  Harm(LivedIn sample, Path copy, Random random) throws IOException {
    this.random = random;
    directory = copy;
    db = database(copy);
    older = database(any(sample.earlier()));
    before = Files.readAllBytes(db);
  }

  /** Returns what it did. */
  String inflict(Kind kind) throws IOException {
    int page = random.nextInt(5) == 0 ? rootPage(before) : random.nextInt(pages(before));
    int other = random.nextInt(pages(before));
    return switch (kind) {
      case STALE_PAGE -> write(db, page * PAGE, page(Files.readAllBytes(older), page), 0, PAGE);
      case STALE_CONTENT -> write(db, page * PAGE, page(before, other), Long.BYTES, PAGE);
      case REPEATED_PAGE -> write(db, page * PAGE, page(before, other), 0, PAGE);
      case SWAPPED_PAGES ->
          write(db, page * PAGE, page(before, other), 0, PAGE)
              + ", "
              + write(db, other * PAGE, page(before, page), 0, PAGE);
      case TORN_PAGE -> tear(page);
      case BIT_IN_DATABASE -> flip(db, page * PAGE + random.nextInt(PAGE));
      case BIT_IN_PAGE_HEADER -> flip(db, page * PAGE + random.nextInt(16));
      case BIT_IN_ELEMENT -> flip(db, page * PAGE + 16 + random.nextInt(160));
      case BIT_IN_LIST_OF_BUCKETS -> flip(db, rootPage(before) * PAGE + random.nextInt(1400));
      case CUT_DATABASE -> cut(db, (pages(before) - random.nextInt(6)) * PAGE - sectors());
      case OLDER_DATABASE -> replace(db, older);
      case DATABASE_FROM_THE_LEADER -> fromTheLeader(page);
      case BIT_IN_WAL -> flip(any(records()).file(), -1);
      case BIT_IN_RECORD_HEADER -> inRecord(any(records()), false);
      case ZEROS_IN_WAL -> inRecord(late(records()), true);
      case CUT_WAL -> cutAt(late(records()));
      case BIT_IN_SNAPSHOT -> flip(late(snapshots()), -1);
      case OLDER_SNAPSHOT -> replace(late(snapshots()), any(snapshots()));
      case CUT_FILE -> cutAnywhere(anyFile());
      case MISSING_FILE -> delete(anyFile());
    };
  }

  private String tear(int page) throws IOException {
    byte[] former = random.nextBoolean() ? page(Files.readAllBytes(older), page) : new byte[PAGE];
    int from = sectors();
    return write(db, page * PAGE, former, from, random.nextBoolean() ? PAGE : from + SECTOR);
  }

  /** The member was killed before it put the leader's database in place of its own. */
  private String fromTheLeader(int page) throws IOException {
    long index = Wal.read(directory.resolve("member")).orElseThrow().start(false);
    Path received = Files.copy(db, db.resolveSibling("%016x.snap.db".formatted(index)));
    return replace(db, older) + ", " + flip(received, page * PAGE + random.nextInt(64));
  }

  private String inRecord(WalRecords.End record, boolean zeros) throws IOException {
    int at = (int) record.offset();
    return zeros
        ? write(record.file(), at / SECTOR * SECTOR + sectors(), new byte[SECTOR], 0, SECTOR)
        : flip(record.file(), at + random.nextInt(18));
  }

  private String cutAt(WalRecords.End record) throws IOException {
    return cut(record.file(), record.offset() + (random.nextBoolean() ? 0 : random.nextInt(40)));
  }

  private String cutAnywhere(Path file) throws IOException {
    return cut(file, random.nextInt(4) == 0 ? 0 : random.nextLong(Files.size(file)));
  }

  /** Where each record begins. */
  private List<WalRecords.End> records() throws IOException {
    List<WalRecords.End> records = new ArrayList<>();
    for (Path file : Wal.files(directory.resolve("member"))) {
      ByteBuffer bytes = numbers(Files.readAllBytes(file));
      for (int at = 0; at < bytes.limit() && bytes.getInt(at) != 0; ) {
        records.add(new WalRecords.End(file, at, 0));
        at += Long.BYTES + (bytes.getInt(at) + 7) / 8 * 8;
      }
    }
    return records;
  }

  /** The database stands in where there is none. */
  private List<Path> snapshots() throws IOException {
    List<Path> files =
        MoreFiles.listFiles(db.getParent()).stream()
            .filter(file -> file.toString().endsWith(".snap"))
            .sorted()
            .toList();
    return files.isEmpty() ? List.of(db) : files;
  }

  private Path anyFile() throws IOException {
    return any(List.of(db, late(snapshots()), any(Wal.files(directory.resolve("member")))));
  }

  private int sectors() {
    return random.nextInt(PAGE / SECTOR) * SECTOR;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Half of the time one of the last. */
  private <T> T late(List<T> all) {
    return any(random.nextBoolean() ? all : all.subList(all.size() * 9 / 10, all.size()));
  }

  /** Anywhere in the file if the place is negative. */
  private String flip(Path file, int place) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int at = place < 0 ? random.nextInt(bytes.length) : Math.min(place, bytes.length - 1);
    int bit = random.nextInt(Byte.SIZE);
    overwrite(file, at, new byte[] {(byte) (bytes[at] ^ 1 << bit)});
    return "flipped bit %d of byte %d in %s".formatted(bit, at, file.getFileName());
  }

  private static String write(Path file, int at, byte[] bytes, int from, int to)
      throws IOException {
    overwrite(file, (long) at + from, Arrays.copyOfRange(bytes, from, to));
    return "overwrote bytes %d to %d in %s".formatted(at + from, at + to, file.getFileName());
  }

  private static String cut(Path file, long length) throws IOException {
    Samples.cut(file, length);
    return "cut %s to %d bytes".formatted(file.getFileName(), length);
  }

  private static String replace(Path file, Path with) throws IOException {
    Files.copy(with, file, REPLACE_EXISTING);
    return "replaced %s with %s".formatted(file.getFileName(), with);
  }

  private static String delete(Path file) throws IOException {
    Files.delete(file);
    return "deleted " + file.getFileName();
  }

  private static byte[] page(byte[] file, int number) {
    int start = Math.min(file.length, number * PAGE);
    return Arrays.copyOfRange(file, start, start + PAGE);
  }

  /** The page with the list of buckets. */
  static int rootPage(byte[] database) {
    return numbers(database).getInt(lastMeta(database) + 32);
  }

  static int pages(byte[] database) {
    return numbers(database).getInt(lastMeta(database) + 56);
  }

  private static int lastMeta(byte[] database) {
    return numbers(database).getLong(64) > numbers(database).getLong(PAGE + 64) ? 0 : PAGE;
  }

  static ByteBuffer numbers(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
