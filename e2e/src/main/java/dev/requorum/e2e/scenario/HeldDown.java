package dev.requorum.e2e.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Deletes the pods and claims of members by force, again and again, until a rebuild has begun. */
public final class HeldDown implements AutoCloseable {
  private static final Set<String> BEGUN = Set.of("Rebuilding", "ScalingOut", "Completed");

  private final TestCluster cluster;
  private final List<TestMember> members;
  private final int attemptsBefore;
  private final Repeater rounds;
  private volatile boolean begun;

  private HeldDown(TestCluster cluster, List<TestMember> members) {
    this.cluster = cluster;
    this.members = members;
    attemptsBefore = cluster.attempts();
    // Their processes end a moment later. Until then a quorum would replace members without claims.
    deletePods();
    rounds = new Repeater(Duration.ofMillis(400), this::round);
  }

  public static HeldDown of(TestCluster cluster, List<Integer> ordinals) {
    return new HeldDown(cluster, cluster.members(ordinals));
  }

  private void round() {
    if (begun || (cluster.attempts() > attemptsBefore && BEGUN.contains(cluster.phase()))) {
      begun = true;
    } else {
      members.forEach(member -> member.claim().delete());
      deletePods();
    }
  }

  private void deletePods() {
    members.forEach(member -> member.pod().withGracePeriod(0).delete());
  }

  /** Nothing is deleted any more when this returns. */
  public void awaitRebuilding() {
    cluster.await("a rebuild begins", () -> begun);
  }

  @Override
  public void close() {
    rounds.close();
  }
}
