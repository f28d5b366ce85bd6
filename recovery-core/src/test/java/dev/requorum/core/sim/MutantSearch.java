package dev.requorum.core.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Plants one bug after another, and counts the stories until one goes wrong with the bug and well
 * without it: {@code make sim-mutants}. Keeps that story, shortened, for {@code make test}.
 */
public final class MutantSearch {

  private static final int SEEDS_AT_MOST = Integer.getInteger("sim.seeds", 2000);

  private MutantSearch() {}

  /** Takes the root of the repository. The property {@code sim.only} can name bugs, with commas. */
  public static void main(String[] arguments) throws IOException {
    String only = System.getProperty("sim.only", "").strip();
    List<String> known = Catalogue.bugs().stream().map(PlantedBug::name).toList();
    List<String> names = only.isEmpty() ? known : List.of(only.split(" *, *"));
    if (!known.containsAll(names)) {
      throw new IllegalArgumentException(
          "sim.only is %s, but the bugs are %s".formatted(names, known));
    }
    Path root = Path.of(arguments[0]);
    MutantLoader mutants = new MutantLoader(root, Catalogue.bugs());
    long missed =
        Catalogue.bugs().parallelStream()
            .filter(bug -> names.contains(bug.name()) && !hunt(root, mutants, bug))
            .count();
    System.out.printf("sim: %d planted bugs, %d not found%n", names.size(), missed);
    System.exit(missed == 0 ? 0 : 1);
  }

  private static boolean hunt(Path root, MutantLoader mutants, PlantedBug bug) {
    try {
      for (int played = 1; played <= 2 * SEEDS_AT_MOST; played++) {
        Story story = StoryGenerator.of(played <= SEEDS_AT_MOST ? played : SEEDS_AT_MOST - played);
        String what = causedBy(mutants, bug, story);
        if (!what.isEmpty()) {
          Story shortest = story.shortened(shorter -> causedBy(mutants, bug, shorter));
          Files.write(bug.story(root), shortest.lines());
          String after = played == 1 ? "1 story" : "%,d stories".formatted(played);
          enter(root, bug, after + " | " + what.split(": ")[0].replace("|", "/"));
          return true;
        }
      }
      enter(root, bug, "NOT FOUND in %,d stories | ".formatted(2 * SEEDS_AT_MOST));
      return false;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static String causedBy(MutantLoader mutants, PlantedBug bug, Story story) {
    String what = mutants.firstWrong(bug, story);
    return what.isEmpty() || Simulator.firstWrong(story).isEmpty() ? what : "";
  }

  /** Writes the bug's row into the page at once, so that a hunt that is cut short loses nothing. */
  private static synchronized void enter(Path root, PlantedBug bug, String result)
      throws IOException {
    Path page = root.resolve("docs/planted-bugs.md");
    List<String> lines = new ArrayList<>(Files.readAllLines(page));
    int belowHead = lines.indexOf("<!-- planted bugs: begin (make sim-mutants) -->") + 3;
    List<String> table = lines.subList(belowHead, lines.indexOf("<!-- planted bugs: end -->"));
    Map<String, String> rows = new HashMap<>();
    table.forEach(row -> rows.put(row.split("\\|")[1].strip(), row));
    rows.put(bug.name(), "| %s | %s | %s |".formatted(bug.name(), bug.mistake(), result));
    System.out.println(rows.get(bug.name()));
    table.clear();
    Catalogue.bugs().stream()
        .map(one -> rows.get(one.name()))
        .filter(Objects::nonNull)
        .forEach(table::add);
    Files.write(page, lines);
  }
}
