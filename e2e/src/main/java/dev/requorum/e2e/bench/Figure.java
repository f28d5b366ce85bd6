package dev.requorum.e2e.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** The samples of one figure. Prints its row of the table that {@code scripts/bench} keeps. */
final class Figure {
  private final String unit;
  private final List<Double> samples = new ArrayList<>();

  Figure(String unit) {
    this.unit = unit;
  }

  void add(double sample) {
    samples.add(sample);
    Collections.sort(samples);
  }

  void addSecondsSince(Instant start) {
    add(Duration.between(start, Instant.now()).toMillis() / 1e3);
  }

  private double median() {
    return samples.get(samples.size() / 2);
  }

  private double largest() {
    return samples.get(samples.size() - 1);
  }

  /** The median must not be above the aim. */
  void print(String what, String beside, int aim) {
    printRow(what, toString(), beside, aim + " " + unit, median() <= aim);
  }

  /** No sample must be above the aim. */
  void printWorst(String what, int aim) {
    printRow(what, toString(), "", aim + " " + unit, largest() <= aim);
  }

  /** The median must not be above a multiple of the median of another figure. */
  void printRatio(String what, String otherName, Figure other, double aim) {
    double ratio = median() / other.median();
    String text = String.format(Locale.ROOT, "ratio %.1f (%.2f)", aim, ratio);
    printRow(what, toString(), otherName + ": " + other, text, ratio <= aim);
  }

  static void printRow(String what, String ours, String beside, String aim, boolean met) {
    System.out.printf(
        "| %s | %s | %s | at most %s%s |%n", what, ours, beside, aim, met ? "" : ": MISSED");
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%.1f / %.1f / %.1f %s", samples.get(0), median(), largest(), unit);
  }
}
