package dev.requorum.operator.spec;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects what is wrong with a manifest. Users are told the first objection. */
final class Objections {

  private final List<String> all = new ArrayList<>();

  void add(String why) {
    all.add(why);
  }

  void require(boolean holds, String why) {
    if (!holds) {
      add(why);
    }
  }

  /** Reads a duration with days. One that is invalid or out of range counts as not given. */
  Optional<Duration> duration(
      String field, String given, String least, String most, String example) {

    Optional<Duration> asked = Times.withDays(given).filter(Times.range(least, most));
    require(
        asked.isPresent(),
        "%s must be from %s to %s, such as %s, not \"%s\""
            .formatted(field, least, most, example, given));
    return asked;
  }

  Optional<String> first() {
    return all.stream().findFirst();
  }
}
