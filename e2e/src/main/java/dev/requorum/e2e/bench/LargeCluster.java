package dev.requorum.e2e.bench;

import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.e2e.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** A cluster of three with much data, as its clients and etcdctl see it. */
record LargeCluster(TestCluster cluster, World world) {
  private static final List<Integer> ALL = List.of(0, 1, 2);

  int leader() {
    return ALL.stream().filter(i -> cluster.member(i).status().leads()).findFirst().orElseThrow();
  }

  /** Ordinals wrap around. */
  String address(int ordinal) {
    return cluster.member(ordinal % 3).local().address();
  }

  /** The size of each member's database, in bytes. */
  List<Long> databases() {
    return ALL.stream()
        .map(ordinal -> cluster.member(ordinal).etcdctl("endpoint", "status", "-w", "json"))
        .map(json -> Long.valueOf(json.replaceAll("(?s).*\"dbSize\":(\\d+).*", "$1")))
        .toList();
  }

  /**
   * Deletes three quarters of the data, and lets the operator defragment while three clients write.
   * Each client tries another member first.
   */
  void measureDefragmentation() {
    long before = mebibytes();
    cluster.change("upkeep: {enabled: false}");
    cluster
        .member(0)
        .etcdctl("del", "/registry/pods/1", "/registry/pods/4", "--command-timeout=1m");
    String revision = String.valueOf(cluster.member(0).status().revision());
    cluster.member(0).etcdctl("compact", "--physical", "--command-timeout=5m", revision);
    List<Member> members = ALL.stream().map(ordinal -> new Member(address(ordinal))).toList();
    try (SteadyWriter writer = new SteadyWriter(members)) {
      Instant start = Instant.now();
      cluster.change("upkeep: null");
      cluster.await("the upkeep begins", () -> !cluster.isHealthy());
      cluster.await(
          "all databases are small", () -> cluster.isHealthy() && mebibytes() < before / 2);
      SteadyWriter.Writes writes = writer.take();
      long slow = writes.millis().stream().filter(took -> took > 1000).count();
      Figure.printRow(
          "defragmentation from %d to %d MiB in %d s: failed writes"
              .formatted(before, mebibytes(), Duration.between(start, Instant.now()).toSeconds()),
          "%d of %d".formatted(writes.refused(), writes.millis().size()),
          "%d took over a second, the longest %.0f ms"
              .formatted(slow, Collections.max(writes.millis())),
          "0",
          writes.refused() == 0);
    }
  }

  private long mebibytes() {
    return Collections.max(databases()) >> 20;
  }
}
