package dev.requorum.programs.disk;

import static dev.requorum.programs.disk.Samples.cut;
import static dev.requorum.programs.disk.Samples.database;
import static dev.requorum.programs.disk.Samples.overwrite;
import static dev.requorum.programs.disk.Samples.wal;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskContent.State;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("D01")
@DisplayName("A data directory that is read")
class DataDirectoryTest {
  private interface Damage {
    void to(Path directory) throws IOException;
  }

  @TempDir private Path directory;

  static List<String> versions() {
    return Samples.VERSIONS;
  }

  @ParameterizedTest(name = "etcd {0}")
  @MethodSource("versions")
  @DisplayName("says whose it is, and where its log and its database end")
  void whole(String version) throws IOException {
    DiskContent disk = DataDirectory.read(Samples.of(version, directory), true);

    assertThat(disk.state()).isEqualTo(State.WHOLE);
    DiskContent.Database database = disk.database().orElseThrow();
    assertThat(database.revision()).isEqualTo(Samples.REVISION);
    assertThat(database.voters()).hasSize(2).contains(disk.owner().orElseThrow().member());
    LogPosition last =
        new LogPosition(
            database.applied().term(), database.applied().index() + Samples.UNCONFIRMED_WRITES);
    assertThat(disk.log())
        .contains(new DiskContent.Log(last, false, Optional.of(database.voters())));
    assertThat(disk.space().free()).isBetween(1L, disk.space().total());
    assertThat(DataDirectory.read(directory, false).database()).contains(database);
  }

  static Stream<Arguments> harms() {
    byte[] page = new byte[4096];
    return Stream.of(
            harm(
                "both first pages are zeros",
                State.DATABASE_DAMAGED,
                in -> overwrite(database(in), 0, new byte[8192])),
            harm(
                "the other pages are zeros",
                State.DATABASE_DAMAGED,
                in ->
                    overwrite(database(in), 8192, new byte[(int) Files.size(database(in)) - 8192])),
            harm(
                "the database is cut off",
                State.DATABASE_DAMAGED,
                in -> cut(database(in), 3 * 4096)),
            harm("the database is gone", State.DATABASE_DAMAGED, in -> Files.delete(database(in))),
            harm(
                "the WAL is cut off",
                State.WAL_DAMAGED,
                in -> cut(wal(in), Samples.end(in).offset() / 2)),
            harm(
                "a page of the WAL is zeros",
                State.WAL_DAMAGED,
                in -> overwrite(wal(in), 4096, page)),
            harm(
                "a value in the WAL is another one",
                State.WAL_DAMAGED,
                in ->
                    overwrite(
                        wal(in),
                        Files.readString(wal(in), ISO_8859_1).indexOf("value"),
                        new byte[] {'V'})),
            harm("the WAL is gone", State.WAL_DAMAGED, in -> Files.delete(wal(in))),
            harm(
                "both begin with zeros",
                State.BOTH_DAMAGED,
                in -> {
                  overwrite(wal(in), 0, page);
                  overwrite(database(in), 0, new byte[8192]);
                }),
            harm(
                "the last record is cut off",
                State.WHOLE,
                in -> cut(wal(in), Samples.end(in).offset() - 20)),
            harm(
                "the last record lacks a sector",
                State.WHOLE,
                in -> overwrite(wal(in), (Samples.end(in).offset() - 9) / 512 * 512, page)),
            harm(
                "nothing is left",
                State.EMPTY,
                in -> MoreFiles.deleteDirectoryContents(in, RecursiveDeleteOption.ALLOW_INSECURE)))
        .flatMap(Function.identity());
  }

  private static Stream<Arguments> harm(String name, State state, Damage harm) {
    return Samples.VERSIONS.stream()
        .map(version -> Arguments.of(version, Named.of(name, harm), state));
  }

  @ParameterizedTest(name = "etcd {0}: if {1}, it is {2}")
  @MethodSource("harms")
  @DisplayName("says which part is damaged. A last record that is torn is no damage")
  void damaged(String version, Damage harm, State state) throws IOException {
    harm.to(Samples.of(version, directory));

    DiskContent disk = DataDirectory.read(directory, true);

    assertThat(disk.state()).as(disk.damage()).isEqualTo(state);
  }

  @ParameterizedTest(name = "etcd {0}: {1}")
  @CsvSource({"3.5.36, WAL_DAMAGED", "3.6.16, WAL_DAMAGED", "3.7.5, WHOLE"})
  @DisplayName("needs a snapshot file once the first entries are purged, before etcd 3.7")
  void snapshotFile(String version, State without) throws IOException {
    Path wal = wal(Samples.of(version, directory));
    Files.move(wal, wal.resolveSibling("%016x-%016x.wal".formatted(1, 5)));
    assertThat(DataDirectory.read(directory, true).state()).isEqualTo(State.WHOLE);

    for (Path file : MoreFiles.listFiles(database(directory).getParent())) {
      if (!file.endsWith("db")) {
        Files.delete(file);
      }
    }

    assertThat(DataDirectory.read(directory, true).state()).isEqualTo(without);
  }

  @Test
  @DisplayName(
      "ends with the entry that was written last, or with a committed snapshot from the leader")
  void lastEntry() throws IOException {
    LogPosition last =
        DataDirectory.read(Samples.of("3.7.5", directory), false).log().orElseThrow().last();
    append(WalRecords.ENTRY, 0L, last.term() + 1, last.index() - 2);
    assertThat(last()).isEqualTo(new LogPosition(last.term() + 1, last.index() - 2));

    append(WalRecords.SNAPSHOT, 500L, 9L);
    assertThat(last().index()).as("it is not committed yet").isEqualTo(last.index() - 2);
    append(WalRecords.HARD_STATE, 9L, 0L, 500L);
    assertThat(last()).isEqualTo(new LogPosition(9, 500));
    assertThat(DataDirectory.read(directory, false).damage())
        .contains("before the snapshot at 500");
  }

  @Test
  @DisplayName("is unknown if it has a record, or a version, that this release does not know")
  void unknown() throws IOException {
    Samples.of("3.6.16", directory);
    Path later = Samples.of("3.6.16", directory.resolve("later"));
    append(9, 1L);
    Files.writeString(
        database(later),
        Files.readString(database(later), ISO_8859_1)
            .replace("storageVersion3.6.0", "storageVersion3.9.0"),
        ISO_8859_1);

    assertThatThrownBy(() -> DataDirectory.read(directory, true))
        .isInstanceOf(NotUnderstood.class)
        .hasMessageContaining("type 9");
    assertThatThrownBy(() -> DataDirectory.read(later, true))
        .isInstanceOf(NotUnderstood.class)
        .hasMessageContaining("etcd 3.9.0");
  }

  @Test
  @DisplayName("takes no more memory for a long log: 96 MiB of it are read with a heap of 16 MiB")
  void longLog() throws IOException, InterruptedException {
    LogPosition last =
        DataDirectory.read(Samples.of("3.6.16", directory), false).log().orElseThrow().last();
    WalRecords.End end = Samples.end(directory);
    for (long index = last.index() + 1; index <= last.index() + 96; index++) {
      end =
          WalRecords.append(
              end,
              WalRecords.ENTRY,
              List.of(Message.encode(List.of(0L, last.term(), index), new byte[1 << 20])));
    }

    Process java =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx16m",
                "-cp",
                System.getProperty("java.class.path"),
                LastIndex.class.getName(),
                directory.toString())
            .start();

    assertThat(java.waitFor(2, TimeUnit.MINUTES)).isTrue();
    assertThat(java.getInputStream()).hasContent(Long.toString(last.index() + 96));
  }

  /** Prints the last index of the log in a directory. */
  static final class LastIndex {
    private LastIndex() {}

    public static void main(String[] arguments) throws IOException {
      System.out.print(
          DataDirectory.read(Path.of(arguments[0]), true).log().orElseThrow().last().index());
    }
  }

  private void append(long type, Long... fields) throws IOException {
    WalRecords.append(
        Samples.end(directory), type, List.of(Message.encode(List.of(fields), new byte[0])));
  }

  private LogPosition last() throws IOException {
    return DataDirectory.read(directory, false).log().orElseThrow().last();
  }
}
