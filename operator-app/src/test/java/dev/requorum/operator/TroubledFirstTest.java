package dev.requorum.operator;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.operator.fleet.PlayedMembers;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@DisplayName(
    "An operator that starts beside more clusters than it has threads, on a real API server")
@ResourceLock("the addresses of played members")
class TroubledFirstTest {

  private static final int CLUSTERS = 4;

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();
  private final Set<String> looks = new CopyOnWriteArraySet<>();
  private final CountDownLatch goOn = new CountDownLatch(1);
  @AutoClose private final TestOperator operator = new TestOperator(namespace);
  @AutoClose final PlayedMembers members = new PlayedMembers(namespace, CLUSTERS);

  @Test
  @DisplayName("looks at a cluster whose pod is not ready before the healthy ones that still wait")
  void order() {
    createHealthyClusters();
    operator.set("RECONCILE_THREADS", "2").start(world.operator(), new HoldingRounds());
    try {
      eventually(() -> assertThat(looks).isNotEmpty());
      String first = looks.iterator().next();
      int lost =
          IntStream.range(0, CLUSTERS).filter(i -> !looks.contains("c-" + i)).max().orElseThrow();

      members.loseAndFailReadiness(lost);

      eventually(() -> assertThat(looks).hasSize(2));
      assertThat(looks).containsExactly(first, "c-" + lost);
    } finally {
      goOn.countDown();
    }
    eventually(() -> assertThat(looks).hasSize(CLUSTERS));
  }

  private void createHealthyClusters() {
    List<TestCluster> all =
        IntStream.range(0, CLUSTERS)
            .mapToObj(i -> new TestCluster(world, namespace, "c-" + i))
            .toList();
    all.forEach(cluster -> cluster.create("storageSpec: {volumeSizeRequest: 64Mi}"));
    operator.start();
    all.forEach(cluster -> cluster.awaitCondition("Ready", "True"));
    operator.close();
  }

  private final class HoldingRounds implements TurnListener {
    @Override
    public void decided(Observation seen, RecoveryRecord before, Decision decision) {
      looks.add(seen.goal().cluster().name());
      var unused = Uninterruptibles.awaitUninterruptibly(goOn, Duration.ofMinutes(5));
    }
  }
}
