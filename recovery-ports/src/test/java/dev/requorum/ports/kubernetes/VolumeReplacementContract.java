package dev.requorum.ports.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every {@link Workload} guarantees about volumes that died with their node. */
public abstract class VolumeReplacementContract extends WorkloadFixture {

  /** A world that this test alone uses until it ends. */
  protected abstract WorkloadWorld world();

  @BeforeEach
  void twoMembersOfWhichTheLastHasItsVolumeOnItsNode() {
    givenCluster(world(), 2);
    world.bindVolumeToNode(cluster, last);
  }

  @Test
  @DisplayName("A volume is gone while its only node is gone, but not while that is out of service")
  void reach() {
    String node = node(last);
    assertThat(reachOf(last).value()).contains(Reach.MOUNTABLE);

    world.removeNode(node);
    world.removeNode(node(first));
    assertThat(reachOf(last).value()).contains(Reach.GONE);
    assertThat(reachOf(first).value()).contains(Reach.MOUNTABLE);

    world.addNode(node);
    assertThat(reachOf(last).value()).contains(Reach.MOUNTABLE);

    world.silence(node);
    world.takeOutOfService(node);
    assertThat(reachOf(last).value()).contains(Reach.NO_NODE);
  }

  @Test
  @DisplayName("A volume is not gone while its zone has no node: the next one there mounts it")
  void zone() {
    world.bindVolumeToZone(cluster, first);
    String node = node(first);

    world.removeNode(node);
    assertThat(reachOf(first).value()).contains(Reach.NO_NODE);
    world.addNodeInZoneOf(node);
    assertThat(reachOf(first).value()).contains(Reach.MOUNTABLE);
  }

  @Test
  @DisplayName("If the nodes cannot be read, it is unknown whether a volume is out of reach")
  void unknownReach() {
    world.removeNode(node(last));
    workload = world.blindTo(WorkloadPart.NODES);

    assertThat(reachOf(last).why().orElseThrow()).isNotBlank();
    assertThat(volume(last).isStranded()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("Claim and pod are replaced only if no node can mount the volume, or it is unwanted")
  void replaced(boolean unwanted) {
    WorkloadView before = view();
    VolumeView former = volume(last);
    assertRefused(workload.replaceVolume(cluster, last, former.uid()));
    assertRefused(workload.replaceVolume(cluster, first, volume(first).uid()));
    assertThat(view()).isEqualTo(before);

    if (unwanted) {
      world.askForAnotherVolume(cluster, last);
    } else {
      world.removeNode(node(last));
    }
    assertThat(volume(last).unwanted()).isEqualTo(unwanted);
    assertDone(workload.replaceVolume(cluster, last, former.uid()));
    world.settle(cluster);

    VolumeView after = volume(last);
    assertThat(after.uid()).isNotEqualTo(former.uid());
    assertThat(after.unwanted()).isFalse();
    assertThat(after.persistentVolume()).isNotEqualTo(former.persistentVolume());
    assertThat(pod(last).uid()).isNotEqualTo(before.pod(last).orElseThrow().uid());
    assertThat(pod(last).node()).isPresent();
    assertThat(world.keeps(former.persistentVolume().orElseThrow().name())).isTrue();
    assertThat(before.volume(first)).contains(volume(first));
    assertDone(workload.replaceVolume(cluster, last, former.uid()));
    assertThat(volume(last)).as("replaced once").isEqualTo(after);
  }

  @Test
  @DisplayName("The claim of a member that the StatefulSet does not run goes, and none is made")
  void replacedOutsideOfTheWindow() {
    String node = node(last);
    resize(0, 1);
    world.settle(cluster);
    world.removeNode(node);

    assertDone(workload.replaceVolume(cluster, last, volume(last).uid()));
    world.settle(cluster);
    assertThat(view().volume(last)).isEmpty();
  }

  @Test
  @DisplayName("The volume of a deleted claim is kept on request, and its pod goes on running")
  void kept() {
    VolumeView claim = volume(last);
    String volume = claim.persistentVolume().orElseThrow().name();
    PodView pod = pod(last);
    world.deleteClaim(cluster, last);

    assertRefused(workload.keepVolume(cluster, claim.claim(), "another-uid"));
    assertThat(world.keeps(volume)).isFalse();
    assertDone(workload.keepVolume(cluster, claim.claim(), claim.uid()));
    assertDone(workload.keepVolume(cluster, claim.claim(), claim.uid()));

    assertThat(world.keeps(volume)).isTrue();
    assertThat(pod(last)).isEqualTo(pod);
  }

  private Fact<Reach> reachOf(String member) {
    return volume(member).persistentVolume().orElseThrow().reach();
  }
}
