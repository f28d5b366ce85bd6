package dev.requorum.e2e.scenario.move;

import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.install.HostProgram;
import dev.requorum.e2e.move.OldEtcd;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.fabric8.controlplane.Binaries;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Bare processes on a host beside the nodes. Their peers use etcd's automatic TLS. */
final class OldMachines implements OldEtcd, Closeable {
  private static final Pattern STOP = Pattern.compile("Stop the old member old-(\\d)");

  /** Tests run side by side on one host. */
  private static final AtomicInteger PORTS = new AtomicInteger(23_000);

  /** Whether clients use the new members. */
  private volatile boolean clientsMoved;

  private final TestCluster target;
  private final Path home;
  private final String host;
  private final int firstPort = PORTS.getAndAdd(10);
  private final Map<Integer, HostProgram> running = new ConcurrentHashMap<>();

  OldMachines(TestCluster target, Path home) throws IOException {
    this.target = target;
    this.home = home;
    host =
        Site.isCluster()
            ? OwnCluster.run("host.sh", "--address").strip()
            : target.site().world().address();
    String all =
        IntStream.range(0, 3)
            .mapToObj(one -> "old-" + one + "=" + peerUrl(one))
            .collect(Collectors.joining(","));
    for (int number = 0; number < 3; number++) {
      start(number, all, "new");
    }
    target.await("the old members serve", () -> !etcdctl("put first key").isEmpty());
  }

  /** Adds a member that has left again, with an empty disk. */
  void addAgain(int number) throws IOException {
    StringBuilder said = new StringBuilder();
    target.await(
        "etcd adds the member",
        () ->
            !said.append(
                    etcdctl("member add old-%d --peer-urls=%s".formatted(number, peerUrl(number))))
                .isEmpty());
    start(
        number,
        said.toString().replaceFirst("(?s).*ETCD_INITIAL_CLUSTER=\"([^\"]+).*", "$1"),
        "existing");
  }

  private void start(int number, String members, String state) throws IOException {
    Path directory = Files.createTempDirectory(home, "old-" + number);
    ProcessBuilder etcd =
        new ProcessBuilder(
            Binaries.path("etcd-" + VERSION).toString(),
            "--name=old-" + number,
            "--data-dir=" + directory.resolve("data"),
            "--listen-client-urls=http://" + address(number),
            "--advertise-client-urls=http://" + address(number),
            "--listen-peer-urls=" + peerUrl(number),
            "--initial-advertise-peer-urls=" + peerUrl(number),
            "--initial-cluster=" + members,
            "--initial-cluster-state=" + state,
            "--peer-auto-tls",
            "--enable-v2");
    if (Site.isCluster()) {
      etcd.command().add(0, Path.of("cluster/host.sh").toAbsolutePath().toString());
    }
    running.put(number, new HostProgram(etcd, directory.resolve("log")));
  }

  @Override
  public void follow(String message) {
    if (message.contains("Point all clients")) {
      clientsMoved = !message.contains("back");
    }
    STOP.matcher(message)
        .results()
        .flatMap(found -> Stream.ofNullable(running.remove(Integer.valueOf(found.group(1)))))
        .forEach(HostProgram::close);
  }

  @Override
  public String endpoint() {
    return "http://" + address(0);
  }

  @Override
  public List<String> addresses() {
    return clientsMoved
        ? OldEtcd.behind(target.client(), target.name() + "-client")
        : running.keySet().stream().sorted().map(this::address).toList();
  }

  @Override
  public Map<String, String> login() {
    return Map.of();
  }

  private String address(int number) {
    return host + ":" + (firstPort + 2 * number);
  }

  private String peerUrl(int number) {
    return "https://" + host + ":" + (firstPort + 2 * number + 1);
  }

  @Override
  public void close() {
    running.values().forEach(HostProgram::close);
  }
}
