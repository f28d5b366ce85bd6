package dev.requorum.core.sim;

import dev.requorum.core.sim.PlantedBug.Edit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the bugs in {@code planted-bugs.txt}. Each is a paragraph:
 *
 * <pre>
 * name: the mistake
 * breaks TheInvariant
 * story the-kept-story-that-fails-with-it
 * in the.Class of the edits that follow
 * - text that is taken out
 * + what stands there instead
 * </pre>
 */
final class Catalogue {
  private Catalogue() {}

  static List<PlantedBug> bugs() {
    try (var file = Catalogue.class.getResourceAsStream("planted-bugs.txt")) {
      return Stream.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"))
          .map(paragraph -> paragraph.lines().filter(line -> !line.startsWith("#")).toList())
          .filter(lines -> !lines.isEmpty())
          .map(Catalogue::bug)
          .toList();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static PlantedBug bug(List<String> lines) {
    String breaks = "";
    String story = "";
    String type = "";
    List<Edit> edits = new ArrayList<>();
    for (String line : lines.subList(1, lines.size())) {
      String[] parts = line.split(" ", 2);
      switch (parts[0]) {
        case "breaks" -> breaks = parts[1];
        case "story" -> story = parts[1];
        case "in" -> type = parts[1];
        case "-" -> edits.add(new Edit(type, parts[1], ""));
        case "+" -> edits.add(new Edit(type, edits.remove(edits.size() - 1).old(), parts[1]));
        default -> throw new IllegalArgumentException("not a line of a planted bug: " + line);
      }
    }
    String[] head = lines.get(0).split(": ", 2);
    return new PlantedBug(head[0], head[1], breaks, story, edits);
  }
}
