package dev.requorum.programs.disk;

import static dev.requorum.programs.disk.Comparison.Verdict.DAMAGED;
import static dev.requorum.programs.disk.Comparison.Verdict.UNKNOWN;
import static dev.requorum.programs.disk.Comparison.Verdict.WHOLE;
import static dev.requorum.programs.disk.Harm.PAGE;
import static dev.requorum.programs.disk.Samples.cut;
import static dev.requorum.programs.disk.Samples.database;
import static dev.requorum.programs.disk.Samples.overwrite;
import static dev.requorum.programs.disk.Samples.wal;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import dev.requorum.programs.bolt.BoltFile;
import dev.requorum.programs.bolt.BoltWriter;
import dev.requorum.programs.disk.Comparison.Verdict;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One fixed case for each kind of damage that the reader has misjudged. */
@Tag("D01")
@DisplayName("A thorough reading says what etcd does")
class DisagreementsTest {
  private interface Damage {
    void to(Path directory) throws IOException;
  }

  // Where the samples have their pages. The four before the last leaf of the keys are leaves, too.
  private static final int LAST_LEAF = 8 * PAGE;
  private static final int LEAF = 5 * PAGE;
  private static final int BRANCH = 9 * PAGE;
  private static final int BUCKETS = 10 * PAGE;
  private static final int SNAPSHOT_INDEX = 0x34;

  @TempDir private Path directory;

  static Stream<Arguments> pages() {
    return Stream.of(
        row("a page has older keys", DAMAGED, in -> copy(in, LEAF - PAGE + 8, LEAF + 8, PAGE - 8)),
        row("a page overflows into one in use", DAMAGED, in -> flip(in, LAST_LEAF + 12, 1)),
        row("a branch has a key that is too great", DAMAGED, in -> flip(in, branchKey(in), 0x40)),
        row("a key is marked as a bucket", DAMAGED, in -> flip(in, LEAF + 16, 1)),
        row("a bucket is not marked as one", DAMAGED, in -> flip(in, BUCKETS + 16, 1)),
        row("the buckets are out of order", DAMAGED, in -> replace(in, "alarm", "clarm")),
        row("the last page overflows into nothing", UNKNOWN, in -> flip(in, BUCKETS + 12, 1)),
        row("a small bucket is out of order", UNKNOWN, in -> replace(in, "confState", "gonfState")),
        row(
            "a number ends after its small bucket",
            UNKNOWN,
            in -> replace(in, "\b\0\0\0confState", "\t\0\0\0confState")),
        row("only unused bytes are cut off", WHOLE, in -> cut(database(in), BUCKETS + 2048)));
  }

  static Stream<Arguments> entries() {
    return Stream.of(
        row("a revision lacks its underscore", DAMAGED, in -> flip(in, firstKey(in) + 8, 0x20)),
        row("a key is a number", DAMAGED, in -> setBucket(in, "key", revision(), "0801")),
        row("a lease is no message", DAMAGED, in -> setBucket(in, "lease", "01", "08")),
        row("a user is no message", DAMAGED, in -> setBucket(in, "authUsers", "01", "0801")),
        row(
            "a permission is no message",
            DAMAGED,
            in -> setBucket(in, "authRoles", "01", "120108")),
        row("a member has no id", DAMAGED, in -> replace(in, "64e67b71a", "64e67b71q")),
        row("a member has two ids", DAMAGED, in -> replace(in, "\"id\":72", "\"id\":73")),
        row("a peer has no URL", DAMAGED, in -> replace(in, "http://", "htup://")),
        row("the members are lost", DAMAGED, in -> replace(in, "members\0", "memberr\0")),
        row("the cluster has no version", DAMAGED, in -> replace(in, "rVersion3.", "rVersion3/")),
        row("the cluster is newer", UNKNOWN, in -> replace(in, "rVersion3.6", "rVersion3.7")),
        Arguments.of(
            "3.5.36",
            Named.<Damage>of("a member is no JSON", in -> replace(in, "{\"id\"", "z\"id\"")),
            UNKNOWN));
  }

  static Stream<Arguments> files() {
    return Stream.of(
        row(
            "the snapshots of a purged WAL have a wrong byte",
            DAMAGED,
            DisagreementsTest::spoilSnapshots),
        row(
            "keys replace the buckets, and the WAL has no snapshot",
            UNKNOWN,
            in -> {
              cut(wal(in), 2000);
              copy(in, LEAF + 8, BUCKETS + 8, PAGE - 8);
            }),
        row("the leader's database is whole", WHOLE, in -> receive(in, 0)),
        row("the leader's database is damaged", DAMAGED, in -> receive(in, 1)),
        row(
            "a WAL without snapshots has lost its database",
            UNKNOWN,
            DisagreementsTest::keepOnlyFirstEntries),
        row(
            "a record has the type of the owner",
            UNKNOWN,
            in -> append(in, WalRecords.IDS, 2L, 3L)),
        row(
            "a record has the type of an entry",
            UNKNOWN,
            in -> append(in, WalRecords.ENTRY, 2L, 3L, 69L)));
  }

  private static Arguments row(String name, Verdict verdict, Damage damage) {
    return Arguments.of("3.6.16", Named.of(name, damage), verdict);
  }

  @ParameterizedTest(name = "etcd {0}: if {1}, it is {2}")
  @MethodSource({"pages", "entries", "files"})
  @DisplayName("for each kind of damage")
  void verdict(String version, Damage damage, Verdict verdict) throws IOException {
    damage.to(Samples.of(version, directory));

    Comparison.Reading reading = Comparison.Reading.of(directory);

    assertThat(reading.verdict()).as(reading.why()).isEqualTo(verdict);
  }

  private static void spoilSnapshots(Path in) throws IOException {
    Files.move(wal(in), wal(in).resolveSibling("%016x-%016x.wal".formatted(1, 5)));
    for (Path file : MoreFiles.listFiles(database(in).getParent())) {
      if (!file.endsWith("db")) {
        overwrite(file, 100, new byte[1]);
      }
    }
  }

  /** Puts the database beside one that is older than the snapshot. */
  private static void receive(Path in, int bitsInALeaf) throws IOException {
    flip(in, LEAF, bitsInALeaf);
    Files.copy(
        database(in), database(in).resolveSibling("%016x.snap.db".formatted(SNAPSHOT_INDEX)));
    flip(in, LEAF, bitsInALeaf);
    replace(in, "index\0\0\0\0\0\0\0B", "index\0\0\0\0\0\0\0\5");
  }

  private static void keepOnlyFirstEntries(Path in) throws IOException {
    cut(wal(in), 2000);
    Files.delete(database(in));
  }

  private static void append(Path in, long type, Long... fields) throws IOException {
    WalRecords.append(Samples.end(in), type, List.of(Message.encode(List.of(fields), new byte[0])));
  }

  private static String revision() {
    return "00".repeat(7) + "025f" + "00".repeat(8);
  }

  /** Leaves one entry in this bucket, which is given in hexadecimal. */
  private static void setBucket(Path in, String bucket, String key, String value)
      throws IOException {
    Path former = Files.move(database(in), in.resolve("former"));
    try (BoltFile from = BoltFile.open(former);
        BoltWriter to = new BoltWriter(database(in))) {
      for (String name : from.buckets()) {
        to.bucket(
            name,
            name.equals(bucket)
                ? out -> out.accept(bytes(key), bytes(value))
                : out -> from.forEach(name, out));
      }
      to.finish();
    }
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
  }

  /** That of its second element. */
  private static int branchKey(Path in) throws IOException {
    return BRANCH + 32 + Harm.numbers(Files.readAllBytes(database(in))).getInt(BRANCH + 32);
  }

  private static int firstKey(Path in) throws IOException {
    return LEAF + 16 + Harm.numbers(Files.readAllBytes(database(in))).getInt(LEAF + 20);
  }

  private static void copy(Path in, int from, int to, int length) throws IOException {
    byte[] all = Files.readAllBytes(database(in));
    overwrite(database(in), to, Arrays.copyOfRange(all, from, from + length));
  }

  private static void flip(Path in, int at, int bits) throws IOException {
    overwrite(database(in), at, new byte[] {(byte) (Files.readAllBytes(database(in))[at] ^ bits)});
  }

  private static void replace(Path in, String text, String other) throws IOException {
    String all = Files.readString(database(in), ISO_8859_1);
    assertThat(all.indexOf(text)).as(text).isPositive();
    Files.writeString(database(in), all.replace(text, other), ISO_8859_1);
  }
}
