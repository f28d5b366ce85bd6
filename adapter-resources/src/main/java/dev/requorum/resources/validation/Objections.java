package dev.requorum.resources.validation;

import dev.requorum.resources.api.TimeForms;
import java.time.Duration;
import java.time.Instant;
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
      String field, String text, String least, String most, String example) {
    Optional<Duration> asked = Times.withDays(text).filter(Times.range(least, most));
    String why = "%s must be from %s to %s, such as %s, not \"%s\"";
    require(asked.isPresent(), why.formatted(field, least, most, example, text));
    return asked;
  }

  /** The same, but one that is out of range counts as the nearest valid one. */
  Optional<Duration> nearest(String field, String text, String least, String most, String example) {
    return duration(field, text, least, most, example)
        .or(
            () ->
                Times.withDays(text).map(asked -> Times.nearest(asked, Times.range(least, most))));
  }

  Optional<Instant> time(String field, String text, String example) {
    Optional<Instant> asked = Times.instant(text);
    String why = "%s must be a time such as %s, not \"%s\"";
    require(asked.isPresent(), why.formatted(field, example, text) + TimeForms.HINT);
    return asked;
  }

  Optional<String> first() {
    return all.stream().findFirst();
  }
}
