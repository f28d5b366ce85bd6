package dev.requorum.ports.disk;

import java.util.Comparator;

/**
 * The place of an entry in a raft log. Of two logs, the one whose last entry is greater is later.
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {
  private static final Comparator<LogPosition> ORDER =
      Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);

  @Override
  public int compareTo(LogPosition other) {
    return ORDER.compare(this, other);
  }
}
