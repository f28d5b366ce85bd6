package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("A01")
@DisplayName("Ending the sessions")
class LeasesTest {

  private static final int BORDER = 600;

  @TempDir private Path directory;

  private final ByteArrayOutputStream said = new ByteArrayOutputStream();
  private final String url =
      "http://127.%d.0.1:".formatted(1 + ProcessHandle.current().pid() % 254);
  private String version = "3.6.16";
  private Process etcd;

  @AfterEach
  void stop() throws InterruptedException {
    if (etcd != null) {
      etcd.destroyForcibly().waitFor(1, TimeUnit.MINUTES);
    }
  }

  @ParameterizedTest(name = "etcd {0}, {1}")
  @CsvSource({"3.5.36, restored", "3.6.16, restored", "3.5.36, copied", "3.6.16, copied"})
  @DisplayName(
      "revokes short leases with their keys before etcd serves, also with authentication. Long ones stay")
  void revokes(String etcdVersion, String how) throws IOException, InterruptedException {
    version = etcdVersion;
    Path original = directory.resolve("original");
    start(original, "--backend-batch-interval=1h");
    String session = leased("session", BORDER);
    String event = leased("event", BORDER + 1);
    String revoked = leased("revoked", BORDER);
    for (String command :
        List.of("user add root:root", "user grant-role root root", "auth enable")) {
      etcdctl(command); // these write all to the database
    }
    etcdctl("lease revoke " + revoked);
    leased("only-in-the-log", BORDER);
    Path made = original;
    if (how.equals("restored")) {
      made = directory.resolve("restored");
      etcdctl("snapshot save " + directory.resolve("db"));
      run("etcdutl", "snapshot restore %s --data-dir=%s".formatted(directory.resolve("db"), made));
    }
    stop();

    assertThat(endSessions(made)).as(said::toString).isZero();

    assertThat(directory.resolve("message")).hasContent("2");
    start(made, how.equals("copied") ? "--force-new-cluster" : "--name=default");
    assertThat(etcdctl("get --consistency=s --prefix --keys-only lease/").strip())
        .isEqualTo("lease/event");
    assertThat(etcdctl("lease list")).contains("found 1 leases", event).doesNotContain(session);
  }

  @Test
  @DisplayName(
      "counts nothing, and does not fail, if the files are of an etcd that it does not know")
  void notUnderstood() throws IOException {
    WalRecords.append(Samples.end(Samples.of(version, directory)), 99, List.of(new byte[0]));

    assertThat(endSessions(directory)).isZero();

    assertThat(directory.resolve("message")).doesNotExist();
    assertThat(said.toString(UTF_8)).startsWith("revoked no lease");
  }

  @Test
  @DisplayName("fails if the log is damaged")
  void damaged() throws IOException {
    Samples.cut(Samples.wal(Samples.of(version, directory)), 0);

    assertThat(endSessions(directory)).isOne();
  }

  private int endSessions(Path data) {
    PrintStream out = new PrintStream(said, true, UTF_8);
    return new DiskCommands(directory.resolve("message"), out, out)
        .run(List.of("end-sessions", data.toString(), Integer.toString(BORDER)));
  }

  private String leased(String key, int ttl) throws IOException, InterruptedException {
    String id = etcdctl("lease grant " + ttl).replaceFirst("(?s)lease (\\w+) .*", "$1");
    etcdctl("put lease/%s value --lease=%s".formatted(key, id));
    return id;
  }

  /** The next call of etcdctl waits for it. */
  private void start(Path data, String option) throws IOException {
    etcd =
        new ProcessBuilder(
                program("etcd"),
                "--data-dir=" + data,
                "--listen-client-urls=" + url + 32379,
                "--advertise-client-urls=" + url + 32379,
                "--listen-peer-urls=" + url + 32380,
                "--bcrypt-cost=4",
                option)
            .redirectError(directory.resolve("log").toFile())
            .start();
  }

  private String etcdctl(String command) throws IOException, InterruptedException {
    return run(
        "etcdctl",
        "--endpoints=%s32379 --user=root:root --dial-timeout=60s --command-timeout=60s %s"
            .formatted(url, command));
  }

  private String run(String name, String words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program(name)));
    command.addAll(Splitter.on(' ').splitToList(words));
    Process process =
        new ProcessBuilder(command).redirectError(directory.resolve("errors").toFile()).start();
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor())
        .as("%s: %s", words, Files.readString(directory.resolve("errors")))
        .isZero();
    return out;
  }

  private String program(String name) {
    return Path.of(System.getenv().getOrDefault("REQUORUM_BIN", ""), name + "-" + version)
        .toString();
  }
}
