package dev.requorum.core.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Plants one bug after another, and measures how long random stories and the {@link GuidedSearch}
 * take to find it: {@code make sim-mutants}. Keeps that story, shortened, for {@code make test},
 * unless the bug has one.
 */
public final class MutantSearch {

  /** On one core, since two bugs are looked for at once. */
  private static final Duration LIMIT = Duration.ofSeconds(Integer.getInteger("sim.seconds", 300));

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
      Hunt random = Hunt.of(mutants, bug, false);
      Hunt guided = Hunt.of(mutants, bug, true);
      Optional<Story> found = guided.found.or(random::found);
      if (found.isPresent() && bug.keptStory().isEmpty() && !hasStory(root, mutants, bug)) {
        Files.write(
            bug.story(root),
            found.get().shortened(shorter -> causedBy(mutants, bug, shorter)).lines());
      }
      String what = found.map(story -> mutants.firstWrong(bug, story)).orElse("");
      enter(
          root,
          bug,
          String.join(
              " | ", random.inWords(), guided.inWords(), what.split(": ", 2)[0].replace("|", "/")));
      return guided.found.isPresent();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private record Hunt(Optional<Story> found, Duration took) {
    static Hunt of(MutantLoader mutants, PlantedBug bug, boolean guided) {
      Instant start = Instant.now();
      return new Hunt(mutants.find(bug, LIMIT, guided), Duration.between(start, Instant.now()));
    }

    String inWords() {
      return found.isPresent()
          ? (took.toSeconds() + 1) + " s"
          : "not in %d s".formatted(LIMIT.toSeconds());
    }
  }

  private static boolean hasStory(Path root, MutantLoader mutants, PlantedBug bug)
      throws IOException {
    Path file = bug.story(root);
    return Files.exists(file)
        && !causedBy(mutants, bug, Story.read(Files.readAllLines(file))).isEmpty();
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
