package dev.requorum.core.database;

import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskMetrics;
import dev.requorum.ports.disk.DiskTimes;
import dev.requorum.ports.etcd.MemberEndpoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The disks of members, by name, whose writes take as many seconds as a test says. */
final class CountingDisks implements DiskMetrics {
  private static final List<Double> BOUNDS =
      List.of(0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, Double.POSITIVE_INFINITY);

  private final Map<String, List<Double>> fsyncs = new HashMap<>();
  private final Map<String, List<Double>> commits = new HashMap<>();
  private final Set<String> silent = new HashSet<>();

  void write(String member, int times, double seconds) {
    of(member, fsyncs).addAll(Collections.nCopies(times, seconds));
  }

  void commit(String member, int times, double seconds) {
    of(member, commits).addAll(Collections.nCopies(times, seconds));
  }

  void silence(String member) {
    silent.add(member);
  }

  void restart(String member) {
    silent.remove(member);
    fsyncs.remove(member);
    commits.remove(member);
  }

  @Override
  public Fact<DiskTimes> times(MemberEndpoint member) {
    String name = member.name();
    return silent.contains(name)
        ? Fact.unknown("no answer")
        : Fact.known(new DiskTimes(histogram(of(name, fsyncs)), histogram(of(name, commits))));
  }

  private static List<Double> of(String member, Map<String, List<Double>> all) {
    return all.computeIfAbsent(member, any -> new ArrayList<>());
  }

  private static DiskTimes.Histogram histogram(List<Double> seconds) {
    SortedMap<Double, Long> counts = new TreeMap<>();
    BOUNDS.forEach(
        bound -> counts.put(bound, seconds.stream().filter(one -> one <= bound).count()));
    return new DiskTimes.Histogram(counts);
  }
}
