package dev.requorum.e2e.move;

import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.Unchecked;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the Go client of {@code e2e/steady}, wherever the clients of an old etcd are led. */
public final class SteadyClient implements Closeable {
  private final Path addresses;
  private final Path output;
  private final Process process;
  private final Repeater service;

  /** Returns when it has written. */
  public SteadyClient(OldEtcd old, Path home) {
    addresses = home.resolve("addresses");
    output = home.resolve("steady.log");
    lead(old);
    service = new Repeater(Duration.ofMillis(250), () -> lead(old));
    ProcessBuilder builder =
        new ProcessBuilder(
            Binaries.path("steady").toString(), old.scheme() + "://old:2379", addresses.toString());
    builder.environment().putAll(old.login());
    process =
        Unchecked.call(builder.redirectErrorStream(true).redirectOutput(output.toFile())::start);
    Await.until(
        "the client writes",
        TestCluster.LIMIT,
        () -> lines().stream().anyMatch(line -> line.startsWith("event")),
        this::lines);
  }

  private void lead(OldEtcd old) {
    List<String> now = old.addresses();
    Unchecked.call(
        () ->
            Files.move(
                Files.write(addresses.resolveSibling("next-addresses"), now),
                addresses,
                StandardCopyOption.ATOMIC_MOVE));
  }

  private List<String> lines() {
    return Unchecked.call(() -> Files.readAllLines(output));
  }

  /** Lets it read all keys and end. */
  public SteadyHistory finish() {
    Unchecked.call(
        () -> {
          process.getOutputStream().close();
          return process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
        });
    close();
    return new SteadyHistory(lines());
  }

  @Override
  public void close() {
    process.destroyForcibly();
    service.close();
  }
}
