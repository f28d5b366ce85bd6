package dev.requorum.operator;

import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The running operator, on a real API server with the rights that the repository ships")
class RequorumOperatorTest {

  private final TestCluster demo = new TestCluster("demo");
  @AutoClose private final TestOperator operator = new TestOperator(demo.namespace());

  @Test
  @DisplayName("refuses an invalid manifest, says so, makes nothing, and goes on with the others")
  void refused() {
    TestCluster other = new TestCluster(demo.world(), demo.namespace(), "other");
    demo.create("tls: {}");
    demo.edit(it -> it.getMetadata().setAnnotations(Map.of(EtcdCluster.ROTATE_CA, "now")));
    other.create("");
    operator.start();

    demo.awaitCondition("Progressing", "False InvalidSpec");
    demo.awaitWarning("InvalidSpec", "rotate-ca] must be a time");
    eventually(() -> assertThat(other.object(Pod.class, "-2").get()).isNotNull());
    assertThat(demo.condition("Available")).startsWith("Unknown InvalidSpec");
    assertThat(demo.get(Service.class)).isNull();
    assertThat(demo.get(StatefulSet.class)).isNull();
    assertThat(other.condition("Degraded")).doesNotContain("False");
  }

  @Test
  @DisplayName("says that a name is taken, touches nothing, and goes on once it is free")
  void nameTaken() {
    demo.world().add(demo.namespace(), ConfigMap.class, "demo-state", "data: {not: ours}");
    var foreign = demo.object(ConfigMap.class, "-state");
    demo.create("");
    operator.start();

    demo.awaitCondition("Progressing", "False NameTaken");
    demo.awaitWarning("NameTaken", "ConfigMap " + demo.namespace() + "/demo-state");
    assertThat(foreign.get().getData()).isEqualTo(Map.of("not", "ours"));
    assertThat(demo.get(Service.class)).isNull();

    foreign.delete();
    demo.edit(cluster -> cluster.getMetadata().setAnnotations(Map.of("look", "again")));
    eventually(() -> assertThat(demo.get(StatefulSet.class)).isNotNull());
  }

  @Test
  @DisplayName("says why a pod cannot start, in Kubernetes' words")
  void podNeverStarts() {
    demo.create("version: v3.99.0, size: 1");
    operator.start();
    var pod = demo.object(Pod.class, "-0");
    eventually(() -> assertThat(pod.get()).isNotNull());

    patchStatus(
        pod, "containerStatuses: [{name: etcd, state: {waiting: {reason: ImagePullBackOff}}}]");
    demo.awaitWarning("MemberUnhealthy", "demo-0 does not start: ImagePullBackOff");
    demo.awaitCondition("Available", "ImagePullBackOff");
  }

  @Test
  @DisplayName("answers /healthz, /readyz and /metrics, and forgets a cluster that was deleted")
  void endpoints() throws IOException {
    demo.create("size: 1");
    operator.start();
    assertThat(operator.get("/healthz") + operator.get("/readyz")).isEqualTo("ok\nok\n");
    String attempts =
        "requorum_recovery_attempts{name=\"demo\",namespace=\"%s\"} 0.0"
            .formatted(demo.namespace());
    eventually(
        () -> assertThat(operator.get("/metrics")).contains(attempts, "requorum_turns_total"));
    assertThat(operator.get("/metrics"))
        .contains("requorum_recovery_phase", "requorum_probe_seconds");

    demo.object(EtcdCluster.class, "").delete();
    eventually(() -> assertThat(operator.get("/metrics")).doesNotContain(attempts));
  }
}
