package dev.requorum.core.sim;

import dev.requorum.core.sim.MutantLoader.Found;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plants all bugs, and measures how long random stories and the {@link GuidedSearch} take to find
 * each: {@code make sim-mutants}. Keeps that story, shortened, for {@code make scenarios}, unless
 * the bug has one.
 */
public final class MutantSearch {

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
    System.out.printf(
        "sim: random stories, then the guided search, for up to %d s each%n", LIMIT.toSeconds());
    Map<String, Found> random = mutants.find(names, LIMIT, false);
    Map<String, Found> guided = mutants.find(names, LIMIT, true);
    int missed = 0;
    int withoutStory = 0;
    for (PlantedBug bug :
        Catalogue.bugs().stream().filter(one -> names.contains(one.name())).toList()) {
      Optional<Found> byChance = Optional.ofNullable(random.get(bug.name()));
      Optional<Found> byGuide = Optional.ofNullable(guided.get(bug.name()));
      Optional<Story> story = byGuide.or(() -> byChance).map(Found::story);
      if (story.isPresent() && bug.keptStory().isEmpty() && !hasStory(root, mutants, bug)) {
        Files.write(
            bug.story(root),
            story.get().shortened(shorter -> causedBy(mutants, bug, shorter)).lines());
      }
      String what = story.map(one -> mutants.firstWrong(bug, one)).orElse("");
      enter(
          root,
          bug,
          String.join(
              " | ",
              inWords(byChance),
              inWords(byGuide),
              what.split(": ", 2)[0].replace("|", "/")));
      missed += byGuide.isPresent() ? 0 : 1;
      withoutStory += hasStory(root, mutants, bug) ? 0 : 1;
    }
    System.out.printf(
        "sim: of %d planted bugs, the guided search did not find %d in time, and %d have no story%n",
        names.size(), missed, withoutStory);
    List<Found> defects =
        Stream.of(random, guided)
            .flatMap(all -> all.entrySet().stream())
            .filter(one -> one.getKey().startsWith(MutantHunt.NO_BUG))
            .map(Map.Entry::getValue)
            .toList();
    for (Found defect : defects) {
      System.out.println(
          "sim: this story fails without any planted bug:\n" + Findings.write(defect.story()));
    }
    System.exit(withoutStory == 0 && defects.isEmpty() ? 0 : 1);
  }

  private static String inWords(Optional<Found> found) {
    return found
        .map(one -> (one.after().toSeconds() + 1) + " s")
        .orElse("not in %d s".formatted(LIMIT.toSeconds()));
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

  /** Writes the bug's row into the page. */
  private static void enter(Path root, PlantedBug bug, String result) throws IOException {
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
