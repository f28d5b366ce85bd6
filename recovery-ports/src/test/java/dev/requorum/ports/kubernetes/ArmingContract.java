package dev.requorum.ports.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Outcome;
import dev.requorum.ports.kubernetes.InitialCluster.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What every {@link Workload} guarantees about {@code --force-new-cluster}. */
public abstract class ArmingContract extends WorkloadFixture {

  private static final String INCIDENT = "i-20260131-120000";
  private static final Optional<String> DIRECTORY = Optional.of(INCIDENT + "-1");

  private InitialCluster survivorAlone;

  /** A world that this test alone uses until it ends. */
  protected abstract WorkloadWorld world();

  @BeforeEach
  void threeMembersOfWhichTheLastSurvives() {
    givenCluster(world(), 3);
    survivorAlone = new InitialCluster(State.NEW, Map.of(last, URL)).in(DIRECTORY);
  }

  @Test
  @Tag("S06")
  @Tag("S12")
  @Tag("S14")
  @DisplayName("Arming sets flag and mark and runs the survivor alone, in one write, and only once")
  void armed() {
    StatefulSetView before = prepared();
    assertDone(arm(before));

    StatefulSetView armed = set();
    assertThat(armed.forceFlag()).isTrue();
    assertThat(armed.armedFor()).contains(INCIDENT);
    assertThat(armed.window()).isEqualTo(OrdinalWindow.only(2));
    assertThat(armed.generation()).isEqualTo(before.generation() + 1);
    assertDone(arm(armed));
    world.settle(cluster);
    assertThat(pods()).singleElement().matches(PodView::forceFlag).returns(last, PodView::name);
    assertDone(arm(before));
    assertThat(set()).isEqualTo(armed);
  }

  @Test
  @Tag("S06")
  @Tag("S16")
  @DisplayName("Disarming takes out flag and mark once, and leaves the pod and all else alone")
  void disarmed() {
    StatefulSetView stopped = prepared();
    Object before = world.restOfSpec(cluster);
    assertDone(arm(stopped));
    world.settle(cluster);
    assertThat(world.restOfSpec(cluster)).as("armed").isEqualTo(before);
    String uid = pod(last).uid();

    assertDone(workload.disarm(cluster, set()));
    assertThat(set().armed()).isFalse();
    assertThat(set().armedFor()).isEmpty();
    assertThat(world.restOfSpec(cluster)).isEqualTo(before);
    world.settle(cluster);
    assertThat(pods()).extracting(PodView::uid).containsExactly(uid);
    assertThat(pod(last)).matches(PodView::forceFlag).matches(PodView::outdated);

    StatefulSetView disarmed = set();
    assertDone(workload.disarm(cluster, disarmed));
    assertThat(set()).isEqualTo(disarmed);
  }

  @Test
  @Tag("S13")
  @DisplayName("Arming is refused unless the state is new, with the survivor alone in a directory")
  void withWrongStateConfigMap() {
    stopAll();
    assertNotArmed(set());
    for (InitialCluster wrong :
        List.of(
            new InitialCluster(State.NEW, Map.of(first, URL)).in(DIRECTORY),
            new InitialCluster(State.NEW, Map.of(last, URL, "x-1", URL)).in(DIRECTORY),
            new InitialCluster(State.EXISTING, Map.of(last, URL)).in(DIRECTORY),
            InitialCluster.sealed().in(DIRECTORY),
            survivorAlone.in(Optional.empty()))) {
      write(wrong);
      assertNotArmed(set());
    }
  }

  @Test
  @DisplayName("Arming is refused while any ordinal is run, and while a pod is still terminating")
  void whileMembersRun() {
    write(survivorAlone);
    assertNotArmed(set());
    resize(2, 1);
    world.settle(cluster);
    assertNotArmed(set());
    resize(2, 0);
    assertThat(pods()).isNotEmpty();
    assertNotArmed(set());
  }

  @Test
  @DisplayName("Arming and disarming on a spec that changed since it was seen are refused")
  void staleGeneration() {
    StatefulSetView seen = prepared();
    world.changeSpec(cluster);
    assertNotArmed(seen);

    assertDone(arm(set()));
    StatefulSetView armed = set();
    world.changeSpec(cluster);
    assertRefused(workload.disarm(cluster, armed));
    assertThat(set().armedFor()).contains(INCIDENT);
  }

  private StatefulSetView prepared() {
    stopAll();
    write(survivorAlone);
    return set();
  }

  private Outcome arm(StatefulSetView seen) {
    return workload.arm(cluster, seen, last, INCIDENT);
  }

  private void assertNotArmed(StatefulSetView seen) {
    StatefulSetView before = set();
    assertRefused(arm(seen));
    assertThat(set()).isEqualTo(before);
  }
}
