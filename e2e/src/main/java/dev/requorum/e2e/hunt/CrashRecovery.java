package dev.requorum.e2e.hunt;

import com.google.common.collect.Maps;
import dev.requorum.e2e.clients.Clients;
import dev.requorum.e2e.clients.Judge;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Check;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.instrumented.CrashPoint;
import dev.requorum.e2e.instrumented.SharedFiles.Call;
import dev.requorum.fabric8.controlplane.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A recovery in which the operator dies at some points, and what it must come to all the same. */
final class CrashRecovery implements Round.Inspection {
  final List<CrashPoint> points;
  final boolean fromBackup;
  Map<String, String> state = Map.of();
  private final Map<String, String> expected;
  private Supplier<List<Call>> calls = List::of;
  private Supplier<List<Check>> checks = List::of;
  private long revisionBefore;

  /** The members whose data stays whole, the survivor first. */
  private final List<Integer> whole;

  /** It is expected to end in this {@link FinalState}. */
  CrashRecovery(
      boolean fromBackup,
      List<Integer> whole,
      List<CrashPoint> points,
      Map<String, String> expected) {
    this.fromBackup = fromBackup;
    this.whole = whole;
    this.points = points;
    this.expected = expected;
  }

  List<CrashPoint> reached() {
    return calls.get().stream().map(Call::point).toList();
  }

  /** A successor skips a step whose work is done, so a recovery may not come to all points. */
  List<CrashPoint> deaths() {
    return points.stream().filter(reached()::contains).toList();
  }

  @Override
  public int deathsPlanned() {
    return points.size();
  }

  @Override
  public void before(Arena arena, Clients clients) {
    // Recoveries are compared with each other, up to their revisions.
    clients.close();
    arena.applications.quiet();
    TestCluster cluster = arena.cluster;
    if (fromBackup) {
      revisionBefore = new BackupOnDemand(cluster).makeOnClaim();
    } else {
      Map<String, String> keys = Maps.transformValues(arena.store(), entry -> entry.value());
      // etcd writes its log at once, and its database some time later, or for this.
      cluster.members().forEach(member -> member.etcdctl("defrag"));
      checks = new Baseline(cluster.members(whole), keys)::all;
      revisionBefore = cluster.member(2).status().revision();
    }
    calls = arena.files::calls;
    arena.files.arm(points);
  }

  @Override
  public List<String> violations(Arena arena, Judge judge) {
    TestCluster cluster = arena.cluster;
    var late = points.stream().filter(point -> point.place().equals("Completed")).toList();
    cluster.await(
        "the operator has died at each point after the end, and its successor has looked",
        () -> deaths().containsAll(late) && operators() > deaths().size());
    // On a busy machine the last changes come late.
    Await.until(
        "the final state",
        Duration.ofMinutes(2),
        () -> differences(cluster).isEmpty(),
        () -> differences(cluster));
    return operators() == deaths().size() + 1
        ? List.of()
        : List.of("%d operators for %d deaths".formatted(operators(), deaths().size()));
  }

  private long operators() {
    return calls.get().stream().map(Call::process).distinct().count();
  }

  private List<String> differences(TestCluster cluster) {
    try {
      state = FinalState.of(cluster, revisionBefore);
      List<String> found = new ArrayList<>(Check.failures(checks.get()));
      Maps.difference(state, expected)
          .entriesDiffering()
          .forEach((about, both) -> found.add(about + " (found, expected): " + both));
      return found;
    } catch (RuntimeException notNow) {
      return List.of(notNow.toString());
    }
  }
}
