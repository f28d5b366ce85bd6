package dev.requorum.resources.status;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** What to do for each reason, from {@code docs/reasons.md}. The build puts that page here. */
final class Advice {

  private static final ImmutableMap<String, String> BY_REASON = read();

  private Advice() {}

  /** Returns it without Markdown; empty if there is nothing to do, or the reason is unknown. */
  static String toDo(String reason) {
    return BY_REASON.getOrDefault(reason, "");
  }

  private static ImmutableMap<String, String> read() {
    var page = Resources.getResource(Advice.class, "reasons.md");
    try {
      return Resources.readLines(page, StandardCharsets.UTF_8).stream()
          .filter(row -> row.startsWith("| `"))
          .map(row -> row.split("\\|", -1))
          .filter(cells -> cells.length > 3)
          .collect(
              ImmutableMap.toImmutableMap(
                  cells -> plain(cells[1]), cells -> plain(cells[3]), (first, later) -> first));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String plain(String cell) {
    return cell.strip().replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replaceAll("[*`]", "");
  }
}
