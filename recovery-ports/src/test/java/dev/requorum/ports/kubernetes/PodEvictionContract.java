package dev.requorum.ports.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What every {@link Workload} guarantees that asks a disruption budget. */
public abstract class PodEvictionContract extends WorkloadFixture {

  /** A world that this test alone uses until it ends. */
  protected abstract EvictionWorld world();

  @Test
  @DisplayName("Of three members one can be evicted, and no second one before it is back")
  void oneAtATime() {
    givenThreeOfWhichTwoMustStay();
    PodView spared = pod(first);
    String uid = pod(last).uid();

    assertDone(workload.evictPod(cluster, last, uid));
    assertRefused(workload.evictPod(cluster, first, spared.uid()));
    world.settle(cluster);
    assertThat(pod(last).uid()).isNotEqualTo(uid);
    assertThat(pod(first)).isEqualTo(spared);
  }

  @Test
  @DisplayName("Only the pod that was seen is evicted, and one that is not there needs no eviction")
  void anotherPod() {
    givenThreeOfWhichTwoMustStay();

    assertRefused(workload.evictPod(cluster, first, "of-another-uid"));
    assertThat(pod(first).terminating()).isFalse();
    assertDone(workload.evictPod(cluster, cluster.memberName(7), "any"));
  }

  @Test
  @DisplayName("Without a budget, a pod can always be evicted")
  void noBudget() {
    givenCluster(world().workloads(), 1);
    String uid = pod(first).uid();

    assertDone(workload.evictPod(cluster, first, uid));
    world.settle(cluster);
    assertThat(pod(first).uid()).isNotEqualTo(uid);
  }

  private void givenThreeOfWhichTwoMustStay() {
    EvictionWorld budgets = world();
    givenCluster(budgets.workloads(), 3);
    budgets.protect(cluster, 2);
  }
}
