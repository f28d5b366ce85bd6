package dev.requorum.core.pace;

import dev.requorum.core.internal.Elapsed;
import dev.requorum.ports.ClusterRef;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Clusters in the order in which their losses were seen. */
record Line(List<Entry> entries) {

  static final Line EMPTY = new Line(List.of());

  private static final Comparator<Entry> ORDER =
      Comparator.comparing(Entry::lostAt).thenComparing(one -> one.cluster().toString());

  record Entry(ClusterRef cluster, Instant lostAt, Instant addedAt) {}

  Line with(ClusterRef cluster, Instant lostAt, Instant now) {
    Stream<Entry> added = Stream.of(new Entry(cluster, lostAt, now));
    return new Line(Stream.concat(without(cluster).entries.stream(), added).sorted(ORDER).toList());
  }

  Line without(ClusterRef cluster) {
    return new Line(entries.stream().filter(one -> !one.cluster().equals(cluster)).toList());
  }

  /** Only the clusters that were added, or added again, within that time. */
  Line recent(Duration time, Instant now) {
    return new Line(
        entries.stream().filter(one -> !Elapsed.atLeast(time, one.addedAt(), now)).toList());
  }

  /** How many clusters stand before this one; empty if it is not in the line. */
  OptionalInt ahead(ClusterRef cluster) {
    return IntStream.range(0, entries.size())
        .filter(index -> entries.get(index).cluster().equals(cluster))
        .findFirst();
  }

  Stream<ClusterRef> first(int count) {
    return entries.stream().limit(Math.max(0, count)).map(Entry::cluster);
  }
}
