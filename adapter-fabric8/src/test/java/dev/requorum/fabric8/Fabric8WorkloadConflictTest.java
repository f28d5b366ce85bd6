package dev.requorum.fabric8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterators;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.ControlPlaneWorld;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Workload;
import java.util.Collections;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("Another writer acts between the workload's read and its write")
class Fabric8WorkloadConflictTest {

  private final ControlPlaneWorld world = new ControlPlaneWorld();
  private final Workload other = world.workload();
  private final ClusterRef cluster = world.cluster(1);

  @Test
  @DisplayName(
      "A change of the spec refuses a write. Changes of the status delay it, up to a limit")
  void statefulSet() {
    Function<Workload, Outcome> resize = late -> late.resize(cluster, set(), OrdinalWindow.only(1));

    assertThat(overtaken(resize, 1, () -> world.changeSpec(cluster)).isDone()).isFalse();
    assertThatThrownBy(() -> overtaken(resize, 100, () -> world.changeStatus(cluster)))
        .isInstanceOf(PortFailure.class)
        .hasMessageContaining("StatefulSet " + cluster);
    assertThat(set().window()).isEqualTo(OrdinalWindow.only(0));

    assertThat(overtaken(resize, 2, () -> world.changeStatus(cluster)).isDone()).isTrue();
    assertThat(set().window()).isEqualTo(OrdinalWindow.only(1));
  }

  @Test
  @DisplayName("A pod that was replaced is not deleted")
  void podReplaced() {
    String uid = other.observe(cluster).pod("demo-0").orElseThrow().uid();
    Runnable replace =
        () -> {
          world.deletePod(cluster, "demo-0");
          world.settle(cluster);
        };

    Outcome outcome = overtaken(late -> late.restartPod(cluster, "demo-0", uid), 1, replace);

    assertThat(outcome.isDone()).isFalse();
    assertThat(other.observe(cluster).pod("demo-0").orElseThrow().terminating()).isFalse();
  }

  @Test
  @DisplayName("An initial cluster that was changed is not overwritten")
  void initialCluster() {
    InitialCluster sealed = InitialCluster.sealed();
    InitialCluster ours = sealed.in(Optional.of("ours"));
    Optional<InitialCluster> seen = Optional.of(sealed.in(Optional.of("first")));
    other.writeInitialCluster(cluster, Optional.empty(), seen.get());
    Runnable seal = () -> other.writeInitialCluster(cluster, seen, sealed);

    Outcome outcome = overtaken(late -> late.writeInitialCluster(cluster, seen, ours), 1, seal);

    assertThat(outcome.isDone()).isFalse();
    assertThat(other.observe(cluster).told()).contains(sealed);
  }

  private static Outcome overtaken(Function<Workload, Outcome> act, int times, Runnable writer) {
    var writes = Collections.nCopies(times, writer).iterator();
    Runnable next = () -> Iterators.getNext(writes, () -> {}).run();
    try (var client = ControlPlane.shared().operatorOvertakenBy(next)) {
      return act.apply(new Fabric8Workload(client));
    }
  }

  private StatefulSetView set() {
    return other.observe(cluster).statefulSet().value().orElseThrow().orElseThrow();
  }
}
