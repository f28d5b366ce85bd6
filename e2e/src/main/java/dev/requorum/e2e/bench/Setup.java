package dev.requorum.e2e.bench;

import java.time.Duration;

/** What all benchmarks share: their settings from the environment, and their manifest. */
final class Setup {
  static final String VERSION = setting("ETCD_VERSION", "3.6.16");
  static final Duration GRACE_PERIOD = Duration.ofSeconds(5);
  static final Duration LIMIT = Duration.ofMinutes(10);

  static final String SPEC = "version: " + VERSION + ", recovery: {downGracePeriod: 60s}";

  private Setup() {}

  /** Ends the process if the variable is not a positive number. */
  static int number(String name, int otherwise) {
    String given = setting(name, String.valueOf(otherwise));
    if (!given.matches("[1-9][0-9]{0,4}")) {
      System.err.println(name + " must be a number from 1 to 99999, not '" + given + "'");
      System.exit(2);
    }
    return Integer.parseInt(given);
  }

  private static String setting(String name, String otherwise) {
    String given = System.getenv().getOrDefault(name, "");
    return given.isBlank() ? otherwise : given;
  }
}
