package dev.requorum.operator;

import static dev.requorum.core.pace.StartQueue.PLACES;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.pace.StartQueue;
import dev.requorum.fabric8.Fabric8RecoveryRecords;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The running operator with many new clusters, on a real API server")
class ManyNewClustersTest {

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();
  @AutoClose private final TestOperator operator = new TestOperator(namespace);

  @Test
  @Tag("O04")
  @DisplayName("lets one cluster too many wait and say so, but never a cluster that has run before")
  void oneTooMany() {
    List<TestCluster> first = IntStream.range(0, PLACES).mapToObj(this::neverStarting).toList();
    TestCluster former = withoutObjectsAfterItRan();
    operator.start();
    first.forEach(cluster -> cluster.awaitCondition("Progressing", "NameTaken"));

    TestCluster last = new TestCluster(world, namespace, "last");
    last.create("size: 1");
    former.edit(cluster -> cluster.getSpec().paused = false);
    last.awaitCondition("Progressing", "True Bootstrapping: " + StartQueue.WHY);
    eventually(() -> assertThat(former.get(StatefulSet.class)).isNotNull());
    assertThat(last.get(StatefulSet.class)).isNull();

    first.get(0).object(EtcdCluster.class, "").delete();
    eventually(() -> assertThat(last.get(StatefulSet.class)).isNotNull());
  }

  /** Another Service has its name, so it takes a place, but costs few requests. */
  private TestCluster neverStarting(int number) {
    TestCluster cluster = new TestCluster(world, namespace, "first-" + number);
    world.add(namespace, Service.class, cluster.name(), "spec: {clusterIP: None}");
    cluster.create("size: 1");
    return cluster;
  }

  private TestCluster withoutObjectsAfterItRan() {
    TestCluster cluster = new TestCluster(world, namespace, "demo");
    cluster.create("paused: true");
    OperatorWorld.patchStatus(cluster.object(EtcdCluster.class, ""), "observedGeneration: 1");
    EtcdCluster stored = cluster.get();
    new Fabric8RecoveryRecords(world.admin())
        .store(stored.ref(), SampleRecords.steady(), stored.getMetadata().getResourceVersion());
    return cluster;
  }
}
