package dev.requorum.ports.kubernetes;

import java.util.IntSummaryStatistics;
import java.util.stream.IntStream;

/**
 * Which ordinals a StatefulSet runs: {@code spec.ordinals.start} and {@code spec.replicas}
 * (Kubernetes 1.31 or newer), that is [start, start + replicas).
 */
public record OrdinalWindow(int start, int replicas) {

  public OrdinalWindow {
    if (start < 0 || replicas < 0) {
      throw new IllegalArgumentException(
          "start and replicas must be 0 or more, not " + start + " and " + replicas);
    }
  }

  public static OrdinalWindow only(int ordinal) {
    return new OrdinalWindow(ordinal, 1);
  }

  public boolean contains(int ordinal) {
    return ordinal >= start && ordinal < end();
  }

  /** The first ordinal past the window. */
  public int end() {
    return start + replicas;
  }

  public IntStream ordinals() {
    return IntStream.range(start, end());
  }

  /** Returns the smallest window that contains this window and the given ordinals. */
  public OrdinalWindow including(int... more) {
    IntSummaryStatistics all = IntStream.concat(ordinals(), IntStream.of(more)).summaryStatistics();
    return all.getCount() == 0
        ? this
        : new OrdinalWindow(all.getMin(), all.getMax() - all.getMin() + 1);
  }

  /** {@code [start, end)}. */
  @Override
  public String toString() {
    return "[" + start + ", " + end() + ")";
  }
}
