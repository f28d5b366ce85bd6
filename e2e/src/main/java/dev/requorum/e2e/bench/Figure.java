package dev.requorum.e2e.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The samples of one figure. Prints its row of the table that {@code scripts/bench} keeps. */
final class Figure {
  private final String unit;
  final List<Double> samples = new ArrayList<>();

  Figure(String unit) {
    this.unit = unit;
  }

  void add(double sample) {
    samples.add(sample);
  }

  void addSecondsSince(Instant start) {
    add(Duration.between(start, Instant.now()).toMillis() / 1e3);
  }

  /** The median is at 50, and the largest sample at 100. */
  double at(int percent) {
    int index = Math.min(samples.size() * percent / 100, samples.size() - 1);
    return samples.stream().sorted().toList().get(index);
  }

  /** The median must not be above the aim. */
  void print(String what, String beside, int aim) {
    printRow(what, toString(), beside, aim + " " + unit, at(50) <= aim);
  }

  /** No sample must be above the aim. */
  void printWorst(String what, int aim) {
    printRow(what, toString(), "", aim + " " + unit, at(100) <= aim);
  }

  /** The median must not be above a multiple of the median of another figure. */
  void printRatio(String what, String otherName, Figure other, double aim) {
    double ratio = at(50) / other.at(50);
    String text = String.format(Locale.ROOT, "ratio %.1f (%.2f)", aim, ratio);
    printRow(what, toString(), otherName + ": " + other, text, ratio <= aim);
  }

  static void printRow(String what, String ours, String beside, String aim, boolean met) {
    System.out.printf(
        "| %s | %s | %s | at most %s%s |%n", what, ours, beside, aim, met ? "" : ": MISSED");
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%.1f / %.1f / %.1f %s", at(0), at(50), at(100), unit);
  }
}
