package dev.requorum.core.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * Shows whether a refactoring has changed a decision: {@code make sim-decisions}. It plays the kept
 * stories and each single fault, and takes a digest of all actions, reasons, messages and records
 * of each. The first run stores the digests, and later runs compare theirs with those.
 */
public final class ChangeSearch {
  private static final int MOST_SHOWN = 20;

  private final Map<String, Long> digests = new ConcurrentSkipListMap<>();

  private ChangeSearch() {}

  /** Takes the file of the digests. */
  public static void main(String[] arguments) throws IOException {
    Path file = Path.of(arguments[0]);
    List<String> now = new ChangeSearch().playAll();
    if (!Files.exists(file)) {
      Files.write(file, now);
      System.out.printf(
          "sim: %s has the decisions of %,d stories. Run this again after your change%n",
          file, now.size());
      return;
    }
    Set<String> changed = new TreeSet<>(Files.readAllLines(file));
    int before = changed.size();
    now.forEach(changed::remove);
    changed.stream().limit(MOST_SHOWN).forEach(System.out::println);
    System.out.printf(
        "sim: the decisions of %,d of %,d stories differ from those in %s%n",
        changed.size(), before, file);
    System.exit(changed.isEmpty() ? 0 : 1);
  }

  private List<String> playAll() {
    KeptStories.byName().entrySet().parallelStream()
        .forEach(
            kept ->
                note(
                    kept.getKey(),
                    Playthrough.of(kept.getValue(), false, Report.digesting()).end()));
    SystematicSearch.playEach(
        Report::digesting, (story, report) -> note(inOneLine(story), report), 1, 1, 3, 5);
    for (MoveSearch.Course course : MoveSearch.COURSES) {
      new MoveSearch(Report::digesting, this::note).search(course, List.of(MoveFault.values()), 1);
    }
    return digests.entrySet().stream()
        .map(one -> "%s: %016x".formatted(one.getKey(), one.getValue()))
        .toList();
  }

  private void note(String story, Report played) {
    digests.put(story, Digest.following(played.digest(), played.firstWrong()));
  }

  private static String inOneLine(Story story) {
    return story.lines().stream()
        .map(line -> line.replaceFirst(" *#.*", ""))
        .collect(Collectors.joining("; "));
  }
}
