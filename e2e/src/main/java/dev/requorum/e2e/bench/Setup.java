package dev.requorum.e2e.bench;

import dev.requorum.e2e.scenario.Site;
import dev.requorum.e2e.scenario.TestCluster;

/** What all benchmarks share: their settings from the environment, and their manifest. */
final class Setup {
  static final String VERSION = Site.setting("ETCD_VERSION").orElse(TestCluster.VERSION);

  static final String SPEC = "version: " + VERSION + ", recovery: {downGracePeriod: 60s}";

  private Setup() {}

  /** Ends the process if the variable is not a positive number. */
  static int number(String name, int otherwise) {
    String given = Site.setting(name).orElse(String.valueOf(otherwise));
    if (!given.matches("[1-9][0-9]{0,4}")) {
      System.err.println(name + " must be a number from 1 to 99999, not '" + given + "'");
      System.exit(2);
    }
    return Integer.parseInt(given);
  }
}
