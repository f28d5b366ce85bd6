package dev.requorum.e2e.world;

import com.google.common.collect.Lists;
import com.google.common.net.HostAndPort;
import dev.requorum.fabric8.controlplane.Binaries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Acts on a pod without telling Kubernetes. It goes by name, so it outlives the pod. If two pods of
 * that name run, it means the later one. Calls that need a running pod throw a WorldException.
 */
public record WorldPod(World world, Party party) {
  /** A burst is one full packet and a bit. Packets that would wait longer are dropped. */
  private static final String BUCKET = "root tbf burst 2000 latency 3s rate ";

  /** Whether the kernel and tc have a token bucket filter. */
  public static boolean canSlowLink() {
    return Command.succeeds("unshare -n tc qdisc add dev lo " + BUCKET + "1mbit");
  }

  /** Whether strace is there, and may attach itself to a process. */
  public static boolean canSlowDisk() {
    return Command.succeeds("strace -f -qq -o /dev/null --inject=fdatasync:delay_enter=1 true");
  }

  /** The process of its container, if that runs now. */
  public Optional<WorldProcess> process() {
    return latest().flatMap(PodWorker::process);
  }

  /** The same for any container, such as an init container. */
  public Optional<WorldProcess> process(String container) {
    return latest().flatMap(worker -> worker.process(container));
  }

  /** Its node starts the process again. */
  public void kill() {
    process().ifPresent(WorldProcess::kill);
  }

  /** Its sockets stay open, and go on taking in data. */
  public void pause() {
    process().ifPresent(WorldProcess::freeze);
  }

  /** Stops these pods with one signal. */
  public static void pauseTogether(List<WorldPod> pods) {
    Command.shell(
        pods.stream()
            .map(pod -> " " + pod.pid())
            .collect(Collectors.joining("", "kill -STOP", "")));
  }

  public void resume() {
    process().ifPresent(WorldProcess::wake);
  }

  /** Lets so many kilobits pass in a second, each way, until the pod ends or the result is run. */
  public Runnable slowLink(int kilobits) {
    String atBothEnds = "tc qdisc %2$s dev %1$s %3$s; tc -n %1$s qdisc %2$s dev eth0 %3$s";
    String host = sandbox().host().name();
    Command.shell(atBothEnds.formatted(host, "replace", BUCKET + kilobits + "kbit"));
    return () -> Command.succeeds(atBothEnds.formatted(host, "del", "root"));
  }

  /** Delays each fsync and fdatasync, until the process ends or the result is run. */
  public Runnable slowDisk(Duration delay) {
    String command =
        "strace -f -o /dev/null --trace=%1$s --inject=%1$s:delay_enter=%2$d --attach=%3$d"
            .formatted("fsync,fdatasync", delay.toNanos() / 1_000, pid());
    Path log = Layout.LOGS.resolve("strace.log");
    return new WorldProcess(List.of(command.split(" ")), Map.of(), log)::stop;
  }

  /**
   * Kills its processes, and lets no pod of this name start one until {@link #release}. Nor can its
   * disk be read.
   */
  public void hold() {
    world.held.add(party);
    world.workersOf(party).forEach(PodWorker::killProcesses);
  }

  public void release() {
    world.held.remove(party);
  }

  /** From now on it waits as long after a crash as on a real node, so that its disk can be read. */
  public void restartLate() {
    world.slowToRestart.add(party);
  }

  public String address() {
    return sandbox().host().address();
  }

  /** The memory of all its processes, without the page cache. */
  public long anonymousBytes() {
    return world
        .workersOf(party)
        .flatMap(PodWorker::processes)
        .mapToLong(WorldProcess::anonymousBytes)
        .sum();
  }

  /** Runs a command with the files of the container, but outside of its network. */
  public String runInContainer(List<String> command) {
    Stream<String> enter =
        Stream.of("nsenter", "--target=" + pid(), "--mount", "--root", "--wd=/", "--");
    return Command.run(Stream.concat(enter, command.stream()).toList());
  }

  /** Asks only this member, even if it is cut off. Over TLS, it uses the member's certificate. */
  public String etcdctl(String... arguments) {
    Optional<Path> tls = sandbox().volumes.directory("server-secret");
    List<String> command = Lists.newArrayList(Binaries.path("etcdctl").toString());
    command.add(
        "--endpoints=%s://%s"
            .formatted(tls.isPresent() ? "https" : "http", HostAndPort.fromParts(address(), 2379)));
    if (tls.isPresent()) {
      command.add("--insecure-skip-tls-verify");
      command.add("--cert=" + tls.get().resolve("tls.crt"));
      command.add("--key=" + tls.get().resolve("tls.key"));
    }
    sandbox()
        .volumes
        .directory("token-key")
        .ifPresent(
            login ->
                command.add(
                    "--user=%s:%s"
                        .formatted(
                            Layout.read(login.resolve("username")),
                            Layout.read(login.resolve("password")))));
    command.addAll(List.of(arguments));
    return Command.run(command);
  }

  private long pid() {
    return process().orElseThrow(this::notRunning).pid();
  }

  private Optional<PodWorker> latest() {
    return world.workersOf(party).max(Comparator.comparing(worker -> worker.startTime));
  }

  private PodSandbox sandbox() {
    return latest().orElseThrow(this::notRunning).sandbox;
  }

  private WorldException notRunning() {
    return new WorldException("pod " + party.name() + " does not run");
  }
}
