package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.task.TaskCommands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("D05")
@DisplayName("Draining")
class DrainTest {
  @TempDir private Path directory;
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.5.36", "3.6.16"})
  @DisplayName("makes etcd apply the whole log of a copy. The original stays as it is")
  void appliesAll(String version) throws IOException, InterruptedException {
    Path original = Samples.of(version, directory.resolve("original"));
    Path copy = directory.resolve("copy");
    byte[] database = Files.readAllBytes(Samples.database(original));
    byte[] wal = Files.readAllBytes(Samples.wal(original));

    assertThat(run("prepare-drain", original.toString(), copy.toString())).isZero();
    Path drained = Files.createDirectories(directory.resolve("drained/member/snap")).resolve("db");
    Process etcd =
        new ProcessBuilder(
                Path.of(System.getenv().getOrDefault("REQUORUM_BIN", ""), "etcd-" + version)
                    .toString(),
                "--data-dir=" + copy,
                "--listen-client-urls=http://localhost:0",
                "--advertise-client-urls=http://127.0.0.1:0",
                "--listen-peer-urls=http://127.0.0.1:0")
            .redirectError(directory.resolve("log").toFile())
            .start();
    try {
      assertThat(run("finish-drain", copy.toString(), drained.toString()))
          .as(said::toString)
          .isZero();
    } finally {
      etcd.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
    }

    assertThat(
            StoredDatabase.read(directory.resolve("drained/member"), true)
                .orElseThrow()
                .content()
                .revision())
        .isEqualTo(Samples.REVISION + Samples.UNCONFIRMED_WRITES);
    assertThat(Samples.database(original)).hasBinaryContent(database);
    assertThat(Samples.wal(original)).hasBinaryContent(wal);
  }

  @ParameterizedTest(name = "etcd {0}")
  @MethodSource("dev.requorum.programs.disk.Samples#installed")
  @DisplayName("copies only the WAL files from the last snapshot on, and still applies each write")
  void skipsOldFiles(String version) throws IOException {
    Path original = LivedIn.busy(version, directory, new Random(1)).directory();
    Samples.beginNextWalFile(original);
    DiskContent before = DataDirectory.read(original, false);
    Path copy = directory.resolve(LivedIn.NAME);
    Path drained = directory.resolve("db");

    Drain.prepare(original, copy);

    assertThat(Wal.files(original.resolve("member"))).hasSize(4);
    assertThat(Wal.files(copy.resolve("member"))).hasSize(2);
    EtcdProcess etcd = new EtcdProcess(version, copy);
    try (etcd) {
      Drain.finish(copy, drained, Drain.PATIENCE);
    }
    assertThat(StoredDatabase.readFile(drained, true).orElseThrow().content().revision())
        .isEqualTo(before.highestRevision().orElseThrow());
  }

  @Test
  @DisplayName("fails if etcd does not apply the log")
  void notApplied() throws IOException {
    Path copy = directory.resolve("copy");
    Drain.prepare(Samples.of("3.6.16", directory.resolve("original")), copy);

    assertThatThrownBy(() -> Drain.finish(copy, directory.resolve("db"), Duration.ofMillis(200)))
        .hasMessageStartingWith("etcd applied the log only up to index");
    assertThat(directory.resolve("db")).doesNotExist();
  }

  @Test
  @DisplayName("is refused for a damaged log, with the reason")
  void damaged() throws IOException {
    Samples.cut(Samples.wal(Samples.of("3.6.16", directory)), 2000);

    assertThat(run("prepare-drain", directory.toString(), directory.resolve("copy").toString()))
        .isEqualTo(TaskCommands.NOT_DRAINED);
    assertThat(said.toString(UTF_8)).startsWith("WAL: it ends at index");
    assertThat(directory.resolve("copy")).doesNotExist();
  }

  @Test
  @DisplayName("for --force-new-cluster is refused if the end of the log changes the membership")
  void changesMembership() throws IOException {
    Drain.mustBeCommittable(Samples.of("3.6.16", directory));
    Drain.prepare(directory, directory.resolve("copy"));

    assertThatThrownBy(() -> Drain.mustBeCommittable(directory.resolve("copy")))
        .hasMessageContaining("changes the membership");
  }

  private int run(String... words) {
    PrintStream out = new PrintStream(said, true, UTF_8);
    return new DiskCommands(directory.resolve("message"), out, out).run(List.of(words));
  }
}
