package dev.requorum.core.sim;

import dev.requorum.core.sim.PlantedBug.Edit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the defects that the simulator has found from {@code past-bugs.txt}. Each is a paragraph:
 *
 * <pre>
 * name: the mistake
 * story the-kept-story-that-fails-with-it, if there is one
 * in the.Class of the edits that follow
 * - text that is taken out
 * + what stands there instead, in any number of lines
 * with an earlier bug, if the rule that it takes out would prevent the damage
 * </pre>
 */
final class PastCatalogue {

  private PastCatalogue() {}

  static List<PlantedBug> bugs() {
    try (var file = PastCatalogue.class.getResourceAsStream("past-bugs.txt")) {
      List<PlantedBug> bugs = new ArrayList<>();
      Stream.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"))
          .map(paragraph -> paragraph.lines().filter(line -> !line.startsWith("#")).toList())
          .filter(lines -> !lines.isEmpty())
          .forEachOrdered(lines -> bugs.add(bug(lines, bugs)));
      return List.copyOf(bugs);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static PlantedBug bug(List<String> lines, List<PlantedBug> earlier) {
    Optional<String> story = Optional.empty();
    String type = "";
    List<Edit> edits = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] parts = line.split(" ", 2);
      switch (parts[0]) {
        case "story" -> story = Optional.of(parts[1]);
        case "with" -> edits.addAll(named(parts[1], earlier).edits());
        case "in" -> type = parts[1];
        case "-" -> edits.add(new Edit(type, parts[1], ""));
        case "+" -> {
          Edit last = edits.remove(edits.size() - 1);
          edits.add(new Edit(last.type(), last.old(), last.with() + parts[1]));
        }
        default -> throw new IllegalArgumentException("not a line of a past bug: " + line);
      }
    }
    String[] head = lines.get(0).split(": ", 2);
    return new PlantedBug(head[0], head[1], edits, story);
  }

  private static PlantedBug named(String name, List<PlantedBug> earlier) {
    return earlier.stream()
        .filter(bug -> bug.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no earlier bug is named " + name));
  }
}
