package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** What came of a story: what went wrong, how much happened, and on request each step in words. */
final class Report {

  /** What must never happen, in the order in which it did. */
  final Set<String> wrongs = new LinkedHashSet<>();

  /** The first way in which each of these invariants was broken. */
  final Map<Class<? extends Invariant>, String> broken = new LinkedHashMap<>();

  /** The invariants that had anything to check. */
  final Set<Class<? extends Invariant>> checked = new HashSet<>();

  final List<String> told = new ArrayList<>();
  final boolean tells;

  /** A simulator in which nothing happens cannot hide it. */
  private final Map<String, Long> counts = new HashMap<>();

  /** Of all decisions so far. Empty unless it was asked for, because it takes time. */
  private OptionalLong digest = OptionalLong.empty();

  private boolean untilFork;

  Report(boolean tells) {
    this.tells = tells;
  }

  static Report digesting() {
    Report report = new Report(false);
    report.digest = OptionalLong.of(0);
    return report;
  }

  /** With this one, a story goes on whatever it breaks, until it forks or cannot end well. */
  static Report untilFork() {
    Report report = new Report(false);
    report.untilFork = true;
    return report;
  }

  void decided(Decision decision) {
    if (digest.isPresent()) {
      digest = OptionalLong.of(Digest.following(digest(), decision));
    }
  }

  long digest() {
    return digest.orElseThrow();
  }

  synchronized void wrong(String format, Object... arguments) {
    wrongs.add(format.formatted(arguments));
  }

  void broken(Class<? extends Invariant> invariant, String how) {
    broken.putIfAbsent(invariant, how);
    if (!untilFork || invariant == NoFork.class || invariant == ClusterComesBack.class) {
      wrongs.add(how);
    }
  }

  boolean failed() {
    return !wrongs.isEmpty();
  }

  /** Empty if nothing went wrong. */
  String firstWrong() {
    return wrongs.stream().findFirst().orElse("");
  }

  void tell(String format, Object... arguments) {
    if (tells) {
      told.add(format.formatted(arguments));
    }
  }

  void detail(String format, Object... arguments) {
    if (tells) {
      tell("      " + format, arguments);
    }
  }

  void count(String what) {
    count(what, 1);
  }

  synchronized void count(String what, long times) {
    counts.merge(what, times, Long::sum);
  }

  long times(String what) {
    return counts.getOrDefault(what, 0L);
  }

  synchronized void addCounts(Report other) {
    other.counts.forEach(this::count);
  }

  void printCounts() {
    new TreeMap<>(counts).forEach((what, times) -> System.out.printf("  %,10d %s%n", times, what));
  }
}
