package dev.requorum.e2e.surroundings;

import dev.requorum.core.engine.TurnListener;
import dev.requorum.e2e.scenario.LocalOperator;
import dev.requorum.e2e.scenario.OperatorHandle;
import dev.requorum.e2e.scenario.Site;
import dev.requorum.operator.OperatorMain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;

/** An operator that serves one cluster, and what can go wrong around it. */
public final class Surroundings implements AutoCloseable {
  private static final String DIRECTORY = "SURROUNDINGS";

  private final Path directory;
  private final ApiProxy proxy;
  private final OperatorHandle operator;

  /** Starts the operator, with nothing wrong yet. The seed chooses the calls that fail later. */
  public Surroundings(Site site, String namespace, long seed) {
    try {
      directory = Files.createTempDirectory("surroundings");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    moveClock(0);
    proxy = new ApiProxy(site.world(), seed);
    var settings = Map.of("KUBERNETES_MASTER", proxy.address(), DIRECTORY, directory.toString());
    operator = new LocalOperator(site, namespace, Surroundings.class, settings);
  }

  /** The operator as it is shipped, on {@link WatchedPorts} and with a clock that can be moved. */
  public static void main(String[] arguments) throws InterruptedException {
    Path directory = Path.of(System.getenv(DIRECTORY));
    InstantSource clock = () -> Instant.now().plusSeconds(secondsAhead(directory));
    var watched = new WatchedPorts(new CallLog(directory));
    OperatorMain.run(TurnListener.none(), real -> watched.around(real, clock));
  }

  public OperatorHandle operator() {
    return operator;
  }

  public ApiProxy proxy() {
    return proxy;
  }

  public CallLog calls() {
    return new CallLog(directory);
  }

  /** From now on the clock by which the operator decides and records is ahead by this. */
  public void moveClock(int seconds) {
    try {
      Path next = Files.writeString(directory.resolve("next"), String.valueOf(seconds));
      Files.move(next, directory.resolve("clock"), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int secondsAhead(Path directory) {
    try {
      return Integer.parseInt(Files.readString(directory.resolve("clock")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    operator.close();
    proxy.close();
  }
}
