package dev.requorum.e2e.bench;

import com.google.common.base.Splitter;
import dev.requorum.e2e.fixture.Site;
import java.util.List;

/** Reads which parts of a benchmark are to run. */
final class Parts {

  private Parts() {}

  /** Prints those that are left out. Ends the program if the setting names an unknown one. */
  static List<String> chosen(String setting, List<String> all, List<String> usual) {
    List<String> parts = Site.setting(setting).map(Splitter.on(',')::splitToList).orElse(usual);
    if (!all.containsAll(parts)) {
      System.err.printf(
          "%s must be some of %s, not '%s'%n",
          setting, String.join(",", all), String.join(",", parts));
      System.exit(2);
    }
    all.stream()
        .filter(one -> !parts.contains(one))
        .forEach(one -> System.out.printf("left out: %s=%s%n", setting, one));
    return parts;
  }
}
