package dev.requorum.ports.disk;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How long a member has waited for its disk, as its etcd counts it.
 *
 * @param fsync the writes of its log
 * @param commit the commits of its database
 */
public record DiskTimes(Histogram fsync, Histogram commit) {
  /**
   * The durations of one kind of write.
   *
   * @param atMost how many took at most so many seconds. The last bound is infinite
   */
  public record Histogram(SortedMap<Double, Long> atMost) {
    public Histogram {
      atMost = Collections.unmodifiableSortedMap(new TreeMap<>(atMost));
    }

    public long count() {
      return atMost.isEmpty() ? 0 : atMost.getOrDefault(atMost.lastKey(), 0L);
    }

    /** The writes since an earlier count. If etcd has restarted meanwhile, all that it counted. */
    public Histogram since(Histogram earlier) {
      SortedMap<Double, Long> added = new TreeMap<>();
      atMost.forEach(
          (bound, count) -> added.put(bound, count - earlier.atMost.getOrDefault(bound, 0L)));
      return added.values().stream().anyMatch(count -> count < 0) ? this : new Histogram(added);
    }

    /** The seconds that a tenth of the writes took at least, as far as the bounds tell. */
    public double slowestTenth() {
      return atMost.entrySet().stream()
          .filter(one -> one.getValue() * 10 < count() * 9)
          .mapToDouble(Map.Entry::getKey)
          .max()
          .orElse(0);
    }
  }

  public DiskTimes since(DiskTimes earlier) {
    return new DiskTimes(fsync.since(earlier.fsync), commit.since(earlier.commit));
  }
}
