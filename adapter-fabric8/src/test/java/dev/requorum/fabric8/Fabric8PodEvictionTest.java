package dev.requorum.fabric8;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneWorld;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.EvictionWorld;
import dev.requorum.ports.kubernetes.PodEvictionContract;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadWorld;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The workload on Kubernetes evicts pods as every workload does")
class Fabric8PodEvictionTest extends PodEvictionContract implements EvictionWorld {

  private final ControlPlaneWorld workloads = new ControlPlaneWorld();

  @Override
  protected EvictionWorld world() {
    return this;
  }

  @Override
  public WorkloadWorld workloads() {
    return workloads;
  }

  @Override
  public void protect(ClusterRef cluster, int members) {
    addBudget(cluster, "demo", members);
  }

  @Test
  @DisplayName("It names the budget that refuses, but restarts a pod that has two budgets")
  void budgets() {
    ClusterRef cluster = workloads.cluster(1);
    protect(cluster, 1);
    var refused = (Outcome.Refused) evict(workloads.workload(), cluster);
    assertThat(refused.why()).contains("budget demo needs 1 healthy pods");

    addBudget(cluster, "of-a-user", 1);
    assertThat(evict(workloads.workload(), cluster).isDone()).isTrue();
  }

  @Test
  @DisplayName("It restarts a pod that it may not evict, as with the roles of an earlier release")
  void formerRoles() {
    ClusterRef cluster = workloads.cluster(1);
    protect(cluster, 1);
    var client = ControlPlane.shared().operatorWithout("pods/eviction");

    assertThat(evict(new Fabric8Workload(client), cluster).isDone()).isTrue();
  }

  private static Outcome evict(Workload workload, ClusterRef cluster) {
    String uid = workload.observe(cluster).pod("demo-0").orElseThrow().uid();
    return workload.evictPod(cluster, "demo-0", uid);
  }

  private static void addBudget(ClusterRef cluster, String name, int members) {
    String spec = "spec: {minAvailable: %d, selector: {matchLabels: {app: demo}}}";
    var budget = new Kubectl(cluster).draft(PodDisruptionBudget.class, name, spec, members);
    budget.create();
    int pods = new Kubectl(cluster).set().get().getSpec().getReplicas();
    budget.waitUntilCondition(now -> now.getStatus().getCurrentHealthy() == pods, 2, MINUTES);
  }
}
