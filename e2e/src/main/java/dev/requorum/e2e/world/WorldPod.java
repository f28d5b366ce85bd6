package dev.requorum.e2e.world;

import com.google.common.collect.Lists;
import dev.requorum.fabric8.controlplane.Binaries;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Acts on a pod without telling Kubernetes. It goes by name, so it outlives the pod. If two pods of
 * that name run, it means the later one. Calls that need a running pod throw a WorldException.
 */
public record WorldPod(World world, Party party) {

  /** The process of its container, if that runs now. */
  public Optional<WorldProcess> process() {
    return latest().flatMap(PodWorker::process);
  }

  /** Its node starts the process again. */
  public void kill() {
    process().ifPresent(WorldProcess::kill);
  }

  /** Its sockets stay open, and go on taking in data. */
  public void pause() {
    process().ifPresent(process -> Command.shell("kill -STOP " + process.pid()));
  }

  public void resume() {
    process().ifPresent(process -> Command.shell("kill -CONT " + process.pid()));
  }

  public Optional<SlowDisk> slowDisk(Duration delay) {
    return process().map(process -> new SlowDisk(process, delay));
  }

  /** Kills its processes, and lets no pod of this name start one until {@link #release}. */
  public void hold() {
    world.held.add(party);
    world.workersOf(party).forEach(PodWorker::killProcesses);
  }

  public void release() {
    world.held.remove(party);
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
    long pid = process().orElseThrow(this::notRunning).pid();
    Stream<String> enter =
        Stream.of("nsenter", "--target=" + pid, "--mount", "--root", "--wd=/", "--");
    return Command.run(Stream.concat(enter, command.stream()).toList());
  }

  /** Asks only this member, even if it is cut off. Over TLS, it uses the member's certificate. */
  public String etcdctl(String... arguments) {
    Optional<Path> tls = sandbox().volumes.directory("server-secret");
    List<String> command = Lists.newArrayList(Binaries.path("etcdctl").toString());
    command.add(
        "--endpoints=%s://%s:2379".formatted(tls.isPresent() ? "https" : "http", address()));
    if (tls.isPresent()) {
      command.add("--insecure-skip-tls-verify");
      command.add("--cert=" + tls.get().resolve("tls.crt"));
      command.add("--key=" + tls.get().resolve("tls.key"));
    }
    command.addAll(List.of(arguments));
    return Command.run(command);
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
