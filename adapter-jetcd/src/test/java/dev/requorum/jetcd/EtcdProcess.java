package dev.requorum.jetcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** One member on loopback: {@code $REQUORUM_BIN/etcd-$REQUORUM_ETCD_VERSION}. */
final class EtcdProcess {

  /** The input closes with this JVM, however that ends, and etcd is killed then. */
  private static final String UNTIL_INPUT_ENDS = "\"$@\" >>\"$0\" 2>&1 & cat; kill -9 $!; wait";

  private static final AtomicInteger ADDRESSES_USED = new AtomicInteger();

  private final String address = unusedAddress();
  final URI clientUrl = URI.create("http://" + address + ":2379");
  final URI peerUrl = URI.create("http://" + address + ":2380");
  private Process shell;

  void start(String name, Path directory, List<String> options) {
    String version = System.getenv().getOrDefault("REQUORUM_ETCD_VERSION", "3.6.16");
    Path etcd = Path.of(System.getenv().getOrDefault("REQUORUM_BIN", ""), "etcd-" + version);
    assertThat(etcd).as("etcd in $REQUORUM_BIN").isExecutable();
    Stream<String> command =
        Stream.of(
            "sh",
            "-c",
            UNTIL_INPUT_ENDS,
            directory.resolve("log").toString(),
            etcd.toString(),
            "--name=" + name,
            "--data-dir=" + directory.resolve(name),
            "--listen-client-urls=" + clientUrl,
            "--advertise-client-urls=" + clientUrl,
            "--listen-peer-urls=" + peerUrl,
            "--initial-advertise-peer-urls=" + peerUrl,
            "--unsafe-no-fsync",
            "--log-level=warn");
    var launch = new ProcessBuilder(Stream.concat(command, options.stream()).toList());
    shell = assertDoesNotThrow(launch::start);
  }

  /** Ends it with SIGKILL, and returns when it has ended. */
  void kill() {
    if (shell != null) {
      assertDoesNotThrow(shell.getOutputStream()::close);
      assertThat(shell.onExit()).succeedsWithin(Duration.ofSeconds(10));
    }
  }

  /** Stops it with SIGSTOP, until it is killed. */
  void hang() {
    var etcd = shell.children().filter(one -> one.info().command().orElse("").contains("/etcd-"));
    var stop = new ProcessBuilder("kill", "-STOP", "" + etcd.findFirst().orElseThrow().pid());
    assertThat(assertDoesNotThrow(() -> stop.start().waitFor())).isZero();
  }

  /**
   * A loopback address that no other process uses. A free port of 127.0.0.1 could be taken before
   * etcd listens on it, by any connection that another member opens.
   */
  private static String unusedAddress() {
    int number = ADDRESSES_USED.getAndIncrement();
    return "127.%d.%d.%d"
        .formatted(1 + ProcessHandle.current().pid() % 254, number / 254, 1 + number % 254);
  }
}
