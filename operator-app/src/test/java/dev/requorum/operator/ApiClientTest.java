package dev.requorum.operator;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.CuttingRelay;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("The client of the API server")
class ApiClientTest {

  @Test
  @Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @DisplayName("replaces connections that were cut silently, and watches hear what they missed")
  void cutConnections() throws IOException {
    OperatorWorld world = OperatorWorld.shared();
    String namespace = world.newNamespace();
    try (var relay = new CuttingRelay(world.admin().getConfiguration());
        var client = ApiClient.create(relay.config())) {
      var object = client.configMaps().inNamespace(namespace).withName("new");
      var watch = object.inform();
      assertThat(object.get()).isNull();
      relay.cut();
      world.add(namespace, ConfigMap.class, "new", "");
      eventually(
          () -> {
            assertThat(object.get()).isNotNull();
            assertThat(watch.getStore().list()).hasSize(1);
          });
    }
  }

  @Test
  @DisplayName("reads an EtcdCluster with fields of a newer release")
  void newerFields() {
    String newer = "spec: {size: 3, later: 1}\nstatus: {recovery: {attempts: 2, later: {a: b}}}";
    EtcdCluster cluster = ApiClient.leanJson().unmarshal(newer, EtcdCluster.class);
    assertThat(cluster.getSpec().size).isEqualTo(3);
    assertThat(cluster.getStatus().recovery.attempts).isEqualTo(2);
  }

  @Test
  @DisplayName("reads only what is used of the status of a node")
  void node() {
    String used =
        "conditions: [{type: Ready}]\nvolumesAttached: [{name: disk}]\nallocatable: {ephemeral-storage: 1Gi}\n";
    String all = used + "images: [{names: [etcd]}]\naddresses: [{type: InternalIP}]";
    assertThat(ApiClient.leanJson().unmarshal(all, NodeStatus.class))
        .isEqualTo(Serialization.unmarshal(used, NodeStatus.class));
  }
}
