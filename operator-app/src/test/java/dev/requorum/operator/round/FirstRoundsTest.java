package dev.requorum.operator.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.status.RecoveryStatusMapper;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterSpec;
import dev.requorum.resources.api.EtcdClusterStatus;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("With one place for the first rounds of healthy clusters,")
class FirstRoundsTest {

  private final FirstRounds rounds = new FirstRounds(1);
  private final EtcdCluster cluster = ofThree();

  @Test
  @DisplayName("a healthy cluster waits for it, but only before its first round")
  void healthy() {
    assertThat(runsBesideAnother(3)).isFalse();
    assertThat(rounds.runOrDefer(cluster, 3, Optional::empty)).isEmpty();
    assertThat(runsBesideAnother(3)).isTrue();
  }

  @Test
  @DisplayName("a cluster that lacks a ready pod does not wait")
  void notReady() {
    assertThat(runsBesideAnother(2)).isTrue();
  }

  @Test
  @DisplayName("a cluster with an open incident does not wait")
  void incident() {
    cluster.setStatus(new EtcdClusterStatus());
    cluster.getStatus().recovery = RecoveryStatusMapper.toStatus(SampleRecords.detecting());

    assertThat(runsBesideAnother(3)).isTrue();
  }

  @Test
  @DisplayName("a round that fails gives the place back")
  void failure() {
    assertThatThrownBy(
            () ->
                rounds.runOrDefer(
                    ofThree(),
                    3,
                    () -> {
                      throw new PortFailure("read the pods", "timeout");
                    }))
        .isInstanceOf(PortFailure.class);

    assertThat(rounds.runOrDefer(cluster, 3, Optional::empty)).isEmpty();
  }

  private boolean runsBesideAnother(int readyPods) {
    return rounds
        .runOrDefer(ofThree(), 3, () -> rounds.runOrDefer(cluster, readyPods, Optional::empty))
        .isEmpty();
  }

  private static EtcdCluster ofThree() {
    EtcdCluster cluster = new EtcdCluster();
    cluster.getMetadata().setUid(UUID.randomUUID().toString());
    cluster.setSpec(new EtcdClusterSpec());
    cluster.getSpec().size = 3;
    return cluster;
  }
}
