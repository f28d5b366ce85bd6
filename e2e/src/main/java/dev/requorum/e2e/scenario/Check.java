package dev.requorum.e2e.scenario;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One claim about a cluster, and what was found. */
public record Check(String claim, boolean holds, String found) {

  /** A claim does not hold if the look fails. */
  static <T> Check that(String claim, Supplier<T> look, Predicate<T> expected) {
    try {
      T found = look.get();
      return new Check(claim, expected.test(found), String.valueOf(found));
    } catch (RuntimeException e) {
      return new Check(claim, false, "could not be observed: " + e.getMessage());
    }
  }

  /** A line for each check that does not hold. */
  public static List<String> failures(List<Check> checks) {
    return checks.stream().filter(check -> !check.holds).map(Check::toString).toList();
  }

  @Override
  public String toString() {
    return "%s %s (%s)".formatted(holds ? "ok    " : "FAILED", claim, found);
  }
}
