package dev.requorum.core.sim;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;

/**
 * What a story begins with.
 *
 * @param openEarly an etcd's port for clients opens before it ever saw a leader
 * @param busy how many seconds of a hundred see a write
 * @param mended whether what is broken at the end is mended, or stays so
 * @param nodes how many machines there are at first
 * @param operator the machine that the first operator runs on; the other one is on the next
 */
record Setup(
    int size,
    Strategy strategy,
    RecoveryWish.Mode mode,
    boolean openEarly,
    int busy,
    boolean mended,
    int nodes,
    int operator,
    Volume.Kind storage) {

  static final RecoveryPolicy POLICY =
      RecoveryPolicy.builder()
          .gracePeriod(Duration.ofSeconds(12))
          .downGracePeriod(Duration.ofSeconds(24))
          .calmInterval(Duration.ofSeconds(3))
          .lastKnownInterval(Duration.ofSeconds(5))
          .stepLimit(Duration.ofSeconds(60))
          .attempts(new AttemptLimits(10, Duration.ofSeconds(60), Duration.ofSeconds(10)))
          .silentNodeDelay(Duration.ofSeconds(Machine.SILENCE_NOTICED_AFTER + World.STALEST + 1))
          .revisionBump(1000)
          .build();

  /** Nobody writes, and each member and operator has its own machine. */
  static Setup quiet(int size, Volume.Kind storage) {
    var mode = RecoveryWish.Mode.AUTOMATIC;
    int nodes = Network.MACHINES;
    return new Setup(
        size, Strategy.FORCE_NEW_CLUSTER, mode, true, 0, true, nodes, nodes - 2, storage);
  }

  /** The machine that the first or the second operator runs on. */
  int place(int number) {
    return (operator + number) % nodes;
  }

  /** Reads a line such as {@code setup size=3 strategy=RESTORE ...}. */
  static Setup read(String line) {
    return new Setup(
        Integer.parseInt(value(line, "size")),
        Strategy.valueOf(value(line, "strategy")),
        RecoveryWish.Mode.valueOf(value(line, "mode")),
        Boolean.parseBoolean(value(line, "openEarly")),
        Integer.parseInt(value(line, "busy")),
        Boolean.parseBoolean(value(line, "mended")),
        Integer.parseInt(value(line, "nodes")),
        Integer.parseInt(value(line, "operator")),
        Volume.Kind.valueOf(value(line, "storage")));
  }

  private static String value(String line, String name) {
    String[] around = line.split(" " + name + "=");
    if (around.length != 2) {
      throw new IllegalArgumentException("no %s= in '%s'".formatted(name, line));
    }
    return around[1].split(" ")[0];
  }
}
