package dev.requorum.programs.volumes;

import static dev.requorum.ports.task.TaskCommands.CHECK_DATA;
import static dev.requorum.ports.task.TaskCommands.COPY_DIRECTORY;
import static dev.requorum.ports.task.TaskCommands.REMOVE_DIRECTORY;
import static dev.requorum.ports.task.TaskCommands.REMOVE_EARLIER_TRIES;
import static dev.requorum.programs.volumes.VolumeCommands.DONE;
import static dev.requorum.programs.volumes.VolumeCommands.FAILED;
import static dev.requorum.programs.volumes.VolumeCommands.REFUSED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.programs.pod.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The commands on a volume")
class VolumeCommandsTest {

  private final ByteArrayOutputStream said = new ByteArrayOutputStream();
  @TempDir private Path volume;
  private Path mount;
  private Path message;

  @BeforeEach
  void placeMessage(@TempDir Path outside) {
    message = outside.resolve("message");
  }

  /** Each file has its own path as content. */
  @BeforeEach
  void data() throws IOException {
    mount = volume.resolve("mount");
    for (String file :
        List.of(
            "member/snap/db",
            "member/wal/0.wal",
            "old/member/snap/db",
            "new/member/snap/db",
            "notes",
            "../beside/precious")) {
      Files.createDirectories(mount.resolve(file).normalize().getParent());
      Files.writeString(mount.resolve(file), file);
    }
    Files.createSymbolicLink(mount.resolve("link"), volume.resolve("beside"));
    Files.createSymbolicLink(mount.resolve("old/member/link"), volume.resolve("beside"));
  }

  @Test
  @DisplayName("copy what is etcd's with its permissions, and leave the original as it is")
  void copy() throws IOException {
    var permissions = PosixFilePermissions.fromString("rwx------");
    Files.setPosixFilePermissions(mount.resolve("member"), permissions);

    assertThat(run(COPY_DIRECTORY, ".", "first")).isEqualTo(DONE);
    assertThat(run(COPY_DIRECTORY, "first", "second")).isEqualTo(DONE);

    for (String directory : List.of(".", "first", "second")) {
      assertThat(mount.resolve(directory + "/member/snap/db")).hasContent("member/snap/db");
      assertThat(mount.resolve(directory + "/member/wal/0.wal")).hasContent("member/wal/0.wal");
    }
    assertThat(Files.getPosixFilePermissions(mount.resolve("first"))).isEqualTo(permissions);
    assertThat(mount.resolve("first/notes")).doesNotExist();
    assertThat(run(COPY_DIRECTORY, "old", "third")).isEqualTo(FAILED);
    assertThat(said.toString(UTF_8)).contains("link is not a regular file");
  }

  @ParameterizedTest
  @CsvSource({"old, old", "., member"})
  @DisplayName("remove a former directory and nothing else, follow no link, and can be repeated")
  void remove(String directory, String removed) throws IOException {
    var left = files().stream().filter(file -> !file.startsWith(mount.resolve(removed))).toList();

    assertThat(run(REMOVE_DIRECTORY, directory, "new")).isEqualTo(DONE);
    assertThat(files()).isEqualTo(left);
    assertThat(run(REMOVE_DIRECTORY, directory, "new")).isEqualTo(DONE);
    assertThat(said.toString(UTF_8)).contains("does not exist");
  }

  @ParameterizedTest
  @CsvSource({
    "copy-directory,   .,      new,  new exists already. Nothing was copied",
    "copy-directory,   none,   next, does not exist",
    "remove-directory, new,    new,  is in use. Nothing was removed",
    "remove-directory, .,      .,    is in use",
    "remove-directory, member, .,    is in use",
    "remove-directory, notes,  new,  is not a directory",
    "remove-directory, link,   new,  is not a directory",
  })
  @DisplayName("never write to an existing directory, nor remove the data in use, a file or a link")
  void refused(String command, String first, String second, String why) throws IOException {
    List<Path> before = files();

    assertThat(run(command, first, second)).isEqualTo(REFUSED);
    assertThat(said.toString(UTF_8)).contains(why);
    assertThat(files()).isEqualTo(before);
  }

  /** None of them leads out of the test's own directory, should a command take one. */
  @ParameterizedTest
  @ValueSource(strings = {"..", "../beside", "{volume}/beside", "member/snap", "", " ", "a.b", "A"})
  @DisplayName("refuse what is not the name of a directory in the mount")
  void noName(String word) throws IOException {
    String directory = word.replace("{volume}", volume.toString());
    for (String command : List.of(COPY_DIRECTORY, REMOVE_DIRECTORY)) {
      refused(command, directory, "next", "must be names of directories");
      refused(command, "old", directory, "must be names of directories");
    }
    assertThat(run(CHECK_DATA, directory, "drill", "demo")).isEqualTo(REFUSED);
  }

  @Test
  @DisplayName("remove the earlier tries of a bootstrap, but not its own, a later or another one")
  void earlierTries() throws IOException {
    for (String kept : List.of("mine-10", "mine-11", "mine-100", "other-1")) {
      Files.createDirectories(mount.resolve(kept + "/member"));
    }
    List<Path> left = files();
    Files.createDirectories(mount.resolve("mine-1/member"));
    Files.createDirectories(mount.resolve("mine-9/member"));

    assertThat(run(REMOVE_EARLIER_TRIES, "mine-10")).isEqualTo(DONE);

    assertThat(files()).isEqualTo(left);
  }

  @Test
  @DisplayName("refuse a missing mount, rather than call everything removed")
  void noMount() throws IOException {
    mount = volume.resolve("none");
    refused(REMOVE_DIRECTORY, "old", "new", "none is not a directory");
  }

  @ParameterizedTest
  @ValueSource(strings = {COPY_DIRECTORY, REMOVE_DIRECTORY, REMOVE_EARLIER_TRIES, CHECK_DATA})
  @DisplayName("say how they are called")
  void usage(String command) {
    assertThat(run(command, "old")).isEqualTo(REFUSED);
    assertThat(said.toString(UTF_8)).startsWith("usage: " + command + " MOUNT ");
  }

  @ParameterizedTest(name = "{0} client URLs")
  @ValueSource(ints = {1, 100})
  @DisplayName("tell a copy from its original by the members in the database of a real etcd")
  void check(int clientUrls, @TempDir Path logs) throws IOException {
    mount = Files.createDirectory(volume.resolve("whole"));
    assertThat(listed("drill", "demo")).isEmpty();
    var urls = IntStream.rangeClosed(1, clientUrls).mapToObj(port -> "http://127.0.0.1:" + port);
    String peerUrl = "http://demo-0.demo.prod.svc.cluster.local:2380";
    List<String> arguments =
        List.of(
            "--name=demo-0",
            "--data-dir=" + mount.resolve("demo-0/real"),
            "--listen-client-urls=http://127.0.0.1:0",
            "--advertise-client-urls=" + String.join(",", urls.toList()),
            "--listen-peer-urls=http://127.0.0.1:0",
            "--initial-advertise-peer-urls=" + peerUrl,
            "--initial-cluster=demo-0=" + peerUrl);
    try (Daemon etcd = new Daemon(Binaries.path("etcd-3.6.16"), logs, arguments)) {
      BooleanSupplier copied =
          () ->
              run(CHECK_DATA, "real", "drill", "demo") == DONE
                  && said.toString(UTF_8).contains("\"original\"")
                  && said.toString(UTF_8).contains("\"term\":2,\"commit\"");
      Await.until("etcd stores its members", Duration.ofMinutes(1), copied, etcd::lastWords);
    }

    assertThat(listed("prod", "other").get(0).original()).contains(new ClusterRef("prod", "demo"));
    FoundData own = listed("prod", "demo").get(0);
    assertThat(own.original()).isEmpty();
    assertThat(own.path()).isEqualTo("demo-0/real");
    assertThat(own.members()).containsOnlyKeys("demo-0");
    assertThat(own.commit()).isGreaterThan(1);
  }

  @Test
  @DisplayName(
      "list as many directories as a termination message holds, the one that matters first")
  void manyDirectories() throws IOException {
    mount = Files.createDirectory(volume.resolve("whole"));
    for (int i = 100; i < 200; i++) {
      Files.createDirectories(mount.resolve("demo-0/x-%d/member/snap".formatted(i)));
    }
    Files.createDirectories(mount.resolve("demo-0/real/member/snap"));

    assertThat(listed("prod", "demo"))
        .map(FoundData::path)
        .startsWith("demo-0/real", "demo-0/x-199");
    assertThat(Files.size(message)).isLessThanOrEqualTo(4096);
  }

  @ParameterizedTest(name = "{0} bytes")
  @ValueSource(ints = {0, 100, 100_000})
  @DisplayName("list a file that is no database as none")
  void unreadable(int size) throws IOException {
    Files.write(mount.resolve("member/snap/db"), new byte[size]);

    assertThat(listed("drill", "demo"))
        .filteredOn(data -> data.path().equals("."))
        .singleElement()
        .matches(data -> data.content().orElseThrow().database().isEmpty());
  }

  private List<FoundData> listed(String namespace, String name) throws IOException {
    assertThat(run(CHECK_DATA, "real", namespace, name)).as("%s", said).isEqualTo(DONE);
    return List.of(Json.read(Files.readString(message), FoundData[].class));
  }

  private int run(String command, String... more) {
    said.reset();
    PrintStream out = new PrintStream(said, true, UTF_8);
    return new VolumeCommands(message, out, out).run(Lists.asList(command, mount.toString(), more));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(volume)) {
      return all.sorted().toList();
    }
  }
}
