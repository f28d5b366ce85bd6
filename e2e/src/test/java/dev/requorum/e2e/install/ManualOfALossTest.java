package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.OwnCluster;
import dev.requorum.e2e.stage.Scenario;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("With the commands of the documentation, the person on call")
@OnRealNodes
@Tag(Scenario.ASSURANCE)
@InOrder
class ManualOfALossTest extends ManualScenario {

  private static final String KEPT = "operator.etcd.io/kept-directories";

  @Test
  @Order(1)
  @DisplayName("replaces the StatefulSet and a pod")
  void replaceStatefulSet() throws Exception {
    start(apart("demo"), "auth: {}, recovery: {downGracePeriod: 10m}");
    type("get-started.md", "etcdctl put");
    String former = member(1).podUid();

    type("quorum-lost.md", "--cascade=orphan");

    cluster.await("demo-1 has a new pod", () -> !member(1).podUid().equals(former));
    cluster.awaitHealthy();
  }

  @Test
  @Order(2)
  @DisplayName("says that a node is off, and later that it is back")
  void taint() throws Exception {
    String node = member(2).node();
    String former = member(2).podUid();
    String taint = shown("quorum-lost.md", "taint node").replace("<node>", node).strip();
    OwnCluster.run("node.sh", "off", node);
    try {
      terminal.type(taint);
      cluster.await("the pod of demo-2 is removed", () -> !member(2).podUid().equals(former));
    } finally {
      OwnCluster.run("node.sh", "on", node);
      terminal.type(taint + "-");
    }
    cluster.await("demo-2 answers", () -> member(2).voters().size() == 3);
    cluster.awaitHealthy();
  }

  @Test
  @Order(3)
  @DisplayName("pauses a cluster, puts two volumes aside, and approves the plan")
  void approve() throws Exception {
    type("quorum-lost.md", "patch etcdcluster");
    String pause = shown("operating.md", "paused=true");
    terminal.type(pause);
    cluster.awaitEvents("Paused");
    String putAside = shown("quorum-lost.md", "persistentVolumeReclaimPolicy");
    terminal.type(putAside);
    terminal.type(putAside.replace("demo-1", "demo-2"));
    terminal.type(pause.replace("=true", "=false"));

    cluster.awaitReason("AwaitingApproval");
    cluster.awaitCondition("RecoveryBlocked", "True");
    String hash = cluster.recovery().plan.hash;
    assertThat(type("quorum-lost.md", "requorum explain")).contains("approve-recovery=" + hash);
    assertThat(type("quorum-lost.md", "lastKnown.members")).contains("demo-0", "revision");
    terminal.type(shown("quorum-lost.md", "approve-recovery").replace("0123456789abcdef", hash));
    cluster.awaitCompleted();

    assertThat(type("get-started.md", "etcdctl get")).contains("world");
  }

  @Test
  @Order(4)
  @DisplayName("reads the former data, and acknowledges the loss")
  void acknowledge() throws Exception {
    terminal.type("sed s/demo-1/demo-0/ deploy/former-data.yaml >former-data.yaml");
    String read = shown("clusters.md", "former-data.yaml").replace("deploy/", "");
    assertThat(terminal.type(read)).contains("hello\nworld");
    client.pods().withName("former-data").delete();
    assertThat(member(0).claimAnnotation(KEPT)).isNotEmpty();

    String acknowledge = shown("quorum-lost.md", "acknowledge-data-loss");
    terminal.type(acknowledge.replace("20260131-120000-0", cluster.recovery().id));

    cluster.awaitCondition("DataLossPossible", "False");
    cluster.await("the former data is deleted", () -> member(0).claimAnnotation(KEPT).isEmpty());
  }
}
