package dev.requorum.core.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** What happens, from a healthy cluster on. The seed decides all that is left to chance. */
record Story(long seed, Setup setup, List<Event> events) {

  private static final int PLAYED_AT_MOST = 4000;

  /**
   * Leaves out all events without which the story fails in the same way.
   *
   * @param player says what goes wrong first in a story
   */
  Story shortened(Function<Story, String> player) {
    Function<Story, String> withoutFigures = player.andThen(Story::kindOfFailure);
    String failure = withoutFigures.apply(this);
    Story shortest = this;
    int played = 0;
    int before;
    do {
      before = shortest.events.size();
      for (int chunk = Math.max(1, before / 2); chunk >= 1; chunk /= 2) {
        for (int at = 0; at < shortest.events.size() && played < PLAYED_AT_MOST; played++) {
          Story shorter = shortest.without(at, chunk);
          if (withoutFigures.apply(shorter).equals(failure)) {
            shortest = shorter;
          } else {
            at += chunk;
          }
        }
      }
    } while (shortest.events.size() < before);
    return shortest;
  }

  /** Its words up to the first colon, without figures, and the reason that may follow. */
  static String kindOfFailure(String what) {
    return what.replaceAll("[0-9a-f]*[0-9][0-9a-f]*", "#")
        .replaceFirst("(?s):( [A-Za-z]+:)?.*", "$1");
  }

  Story first(int count) {
    return new Story(seed, setup, events.subList(0, count));
  }

  Story then(List<Event> more) {
    return new Story(seed, setup, Stream.concat(events.stream(), more.stream()).toList());
  }

  Story thenTurns(int count) {
    return then(Event.turns(count));
  }

  Story withOnly(Set<Event.Kind> kinds) {
    return new Story(
        seed, setup, events.stream().filter(one -> kinds.contains(one.kind())).toList());
  }

  private Story without(int from, int count) {
    List<Event> fewer = new ArrayList<>(events);
    fewer.subList(from, Math.min(fewer.size(), from + count)).clear();
    return new Story(seed, setup, fewer);
  }

  /**
   * Returns it as text, which stays valid whatever becomes of the generator. After the seed and the
   * setup, each line is an event with its figures, and how often it happens in a row: {@code TURN 1
   * x 24}. A {@code #} begins a comment.
   */
  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("seed " + seed));
    lines.add("setup " + setup.toString().replaceAll("^Setup\\[|,|]$", ""));
    int times = 0;
    for (int i = 0; i < events.size(); i++) {
      times++;
      Event event = events.get(i);
      if (i + 1 == events.size() || !events.get(i + 1).equals(event)) {
        String figures = "%s %d %d %d".formatted(event.kind(), event.a(), event.b(), event.c());
        String line = figures.replaceFirst("( 0)+$", "") + (times > 1 ? " x " + times : "");
        lines.add("%-20s # %s".formatted(line, event));
        times = 0;
      }
    }
    return lines;
  }

  static Story read(List<String> lines) {
    List<String> plain =
        lines.stream()
            .map(line -> line.replaceFirst("#.*", "").strip())
            .filter(line -> !line.isEmpty())
            .toList();
    List<Event> events = plain.stream().skip(2).flatMap(Story::eventsOf).toList();
    return new Story(
        Long.parseLong(plain.get(0).replace("seed ", "")), Setup.read(plain.get(1)), events);
  }

  private static Stream<Event> eventsOf(String line) {
    String[] parts = line.split(" x ");
    String[] words = parts[0].split(" ");
    int[] figures = Stream.of(words).skip(1).mapToInt(Integer::parseInt).toArray();
    int times = parts.length > 1 ? Integer.parseInt(parts[1]) : 1;
    return Collections.nCopies(times, Event.of(Event.Kind.valueOf(words[0]), figures)).stream();
  }
}
