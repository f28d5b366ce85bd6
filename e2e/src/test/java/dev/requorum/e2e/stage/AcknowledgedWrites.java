package dev.requorum.e2e.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import java.util.HashMap;
import java.util.Map;

/** Writes one key after another through one member, and remembers which were acknowledged. */
public final class AcknowledgedWrites {
  private final TestMember through;
  private final String prefix = "acknowledged-" + System.nanoTime() + "/";
  private final Map<String, String> keys = new HashMap<>();
  private int tried;

  public AcknowledgedWrites(TestMember through) {
    this.through = through;
  }

  /** Whether one more write was acknowledged. */
  public boolean write() {
    String key = prefix + ++tried;
    boolean acknowledged = through.tryPut(key, "yes");
    if (acknowledged) {
      keys.put(key, "yes");
    }
    return acknowledged;
  }

  public void awaitMore(int more) {
    int wanted = keys.size() + more;
    through
        .cluster()
        .await(through + " acknowledges writes", () -> write() && keys.size() >= wanted);
  }

  /** Waits until the cluster is healthy, and each member has all of them. */
  public void assertKept() {
    TestCluster cluster = through.cluster();
    cluster.awaitHealthy();
    cluster
        .members()
        .forEach(member -> cluster.await(member + " has all writes", () -> member.has(keys)));
  }

  public void assertMissingOn(TestMember member) {
    assertThat(keys).hasSizeGreaterThan(1);
    assertThat(member.read(prefix).keySet()).doesNotContainAnyElementsOf(keys.keySet());
  }
}
