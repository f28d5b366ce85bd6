package dev.requorum.core.sim;

import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A story as text, which stays the same whatever becomes of the storyteller. After the seed and the
 * setup, each line is an event with its figures, and how often it happens in a row: {@code TURN 1 x
 * 24}. A {@code #} begins a comment.
 */
final class StoryFile {

  private StoryFile() {}

  static List<String> write(Story story) {
    String setup = story.setup().toString().replaceAll("^Setup\\[|,|]$", "");
    List<String> lines = new ArrayList<>(List.of("seed " + story.seed(), "setup " + setup));
    int times = 0;
    for (int i = 0; i < story.events().size(); i++) {
      times++;
      Event event = story.events().get(i);
      if (i + 1 == story.events().size() || !story.events().get(i + 1).equals(event)) {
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
    List<Event> events = plain.stream().skip(2).flatMap(StoryFile::events).toList();
    return new Story(
        Long.parseLong(plain.get(0).replace("seed ", "")), setup(plain.get(1)), events);
  }

  private static Setup setup(String line) {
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

  private static Stream<Event> events(String line) {
    String[] parts = line.split(" x ");
    String[] words = parts[0].split(" ");
    int[] figures = Stream.of(words).skip(1).mapToInt(Integer::parseInt).toArray();
    int times = parts.length > 1 ? Integer.parseInt(parts[1]) : 1;
    return Collections.nCopies(times, Event.of(Event.Kind.valueOf(words[0]), figures)).stream();
  }
}
