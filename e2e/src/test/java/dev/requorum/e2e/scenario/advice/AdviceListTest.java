package dev.requorum.e2e.scenario.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("advice.txt")
class AdviceListTest {

  private static final Path PAGE = Path.of("../docs/reasons.md");
  private static final Path LIST = Path.of("src/test/resources/advice.txt");
  private static final Path TESTS = Path.of("src/test/java");
  private static final Path STORIES =
      Path.of("../recovery-core/src/test/resources/dev/requorum/core/sim/advice");
  private static final Pattern ROW = Pattern.compile("\\| `(\\w+)` \\|.*\\| (.+) \\|");

  record Line(String reason, List<String> words) {
    List<String> entries() {
      return words.stream().filter(word -> !word.equals("(waits)")).toList();
    }
  }

  static List<Line> lines() throws IOException {
    return Files.readAllLines(LIST).stream()
        .map(line -> line.replaceFirst("(^| )#.*", ""))
        .filter(line -> !line.isBlank())
        .map(Splitter.on(' ').omitEmptyStrings()::splitToList)
        .map(words -> new Line(words.get(0), words.subList(1, words.size())))
        .toList();
  }

  /** The column "What to do", for each reason that has something in it. */
  private static Map<String, String> advice() throws IOException {
    Map<String, String> advice = new TreeMap<>();
    Files.readAllLines(PAGE).stream()
        .map(ROW::matcher)
        .filter(Matcher::matches)
        .forEach(row -> advice.put(row.group(1), row.group(2)));
    return advice;
  }

  @Test
  @DisplayName("has one line for each reason of docs/reasons.md that says what to do")
  void complete() throws IOException {
    assertThat(lines()).map(Line::reason).containsExactlyInAnyOrderElementsOf(advice().keySet());
  }

  @Test
  @DisplayName("names a story or a test for each reason")
  void noneIsOpen() throws IOException {
    assertThat(lines()).noneMatch(line -> line.entries().isEmpty());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lines")
  @DisplayName("names only stories and tests that exist, and that look for the reason")
  void reached(Line line) throws IOException {
    for (String entry : line.entries()) {
      if (isStory(entry)) {
        assertThat(story(entry)).as(entry).anyMatch(one -> awaits(one, line.reason));
      } else {
        assertThat(method(entry)).as(entry).contains('"' + line.reason + '"');
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("lines")
  @DisplayName("lets the person do nothing only where the advice is to wait")
  void followed(Line line) throws IOException {
    if (line.words.contains("(waits)")) {
      assertThat(advice().get(line.reason))
          .containsPattern("^Wait\\b|, wait:|^Clients may write")
          .doesNotContain("If it lasts", "If they do not");
      assertThat(acts(line)).as("a person acts, so the mark is wrong").isFalse();
    } else {
      assertThat(acts(line)).as("a person acts in one of %s", line.entries()).isTrue();
    }
  }

  /** Whether it names a test, or a story with an event after the reason. */
  private static boolean acts(Line line) throws IOException {
    for (String entry : line.entries()) {
      if (!isStory(entry)
          || story(entry).stream()
              .dropWhile(one -> !awaits(one, line.reason))
              .anyMatch(one -> one.matches("(?!TURN|UNTIL|WAIT)[A-Z].*"))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isStory(String entry) {
    return entry.endsWith(".story");
  }

  private static List<String> story(String entry) throws IOException {
    return Files.readAllLines(STORIES.resolve(entry));
  }

  private static boolean awaits(String lineOfStory, String reason) {
    return lineOfStory.matches("# (Shown|Lasts): " + reason);
  }

  /** The body of a test, without its comments. */
  private static String method(String entry) throws IOException {
    List<String> names = Splitter.on('#').splitToList(entry);
    List<Path> found;
    try (Stream<Path> files = Files.walk(TESTS)) {
      found = files.filter(file -> file.endsWith(names.get(0) + ".java")).toList();
    }
    assertThat(found).as("the class of %s", entry).hasSize(1);
    Matcher method =
        Pattern.compile("(?s)\n  void %s\\(.*?\n  }\n".formatted(names.get(1)))
            .matcher(Files.readString(found.get(0)));
    assertThat(method.find()).as("%s exists", entry).isTrue();
    return method.group().replaceAll("(?m)^ *//.*", "");
  }
}
