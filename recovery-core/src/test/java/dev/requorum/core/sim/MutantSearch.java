package dev.requorum.core.sim;

import dev.requorum.core.sim.MutantLoader.Found;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plants all bugs, and measures how long random stories and the {@link GuidedSearch} take to find
 * each: {@code make sim-mutants}. If the kept story of a bug no longer shows it, this prints a new
 * one.
 */
public final class MutantSearch {

  private static final Duration LIMIT = Duration.ofSeconds(Integer.getInteger("sim.seconds", 300));

  private static final String ROW = "%-28s %-22s %-16s %s%n";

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
    MutantLoader mutants = new MutantLoader(Path.of(arguments[0]), Catalogue.bugs());
    System.out.printf(
        "sim: random stories, then the guided search, for up to %d s each%n", LIMIT.toSeconds());
    Map<String, Found> random = mutants.find(names, LIMIT, false);
    Map<String, Found> guided = mutants.find(names, LIMIT, true);
    int missed = 0;
    int withoutStory = 0;
    System.out.printf(ROW, "planted bug", "breaks", "random stories", "guided search");
    for (PlantedBug bug :
        Catalogue.bugs().stream().filter(one -> names.contains(one.name())).toList()) {
      Optional<Found> byChance = Optional.ofNullable(random.get(bug.name()));
      Optional<Found> byGuide = Optional.ofNullable(guided.get(bug.name()));
      System.out.printf(ROW, bug.name(), bug.breaks(), inWords(byChance), inWords(byGuide));
      missed += byGuide.isPresent() ? 0 : 1;
      if (!hasStory(mutants, bug)) {
        withoutStory++;
        byGuide.or(() -> byChance).ifPresent(found -> propose(mutants, bug, found.story()));
      }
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

  private static boolean hasStory(MutantLoader mutants, PlantedBug bug) {
    Story story = KeptStories.byName().get(bug.story());
    return story != null && !causedBy(mutants, bug, story).isEmpty();
  }

  private static void propose(MutantLoader mutants, PlantedBug bug, Story found) {
    Story shortest = found.shortened(shorter -> causedBy(mutants, bug, shorter));
    System.out.printf(
        "sim: keep this story, and name it in planted-bugs.txt:%n# It shows this mistake: %s.%n%s%n",
        bug.mistake(), String.join("\n", shortest.lines()));
  }

  private static String causedBy(MutantLoader mutants, PlantedBug bug, Story story) {
    String what = mutants.firstWrong(bug, story);
    return what.isEmpty() || Simulator.firstWrong(story).isEmpty() ? what : "";
  }
}
