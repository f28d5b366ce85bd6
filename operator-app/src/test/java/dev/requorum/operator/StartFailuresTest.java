package dev.requorum.operator;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.requorum.operator.config.StartFailure;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@DisplayName("An operator that starts on a real API server")
class StartFailuresTest {

  private static final String CLUSTERS = "requorum-clusters";

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  @AutoClose private final TestOperator operator = new TestOperator(namespace);

  @Test
  @DisplayName("says what is missing: the API server, the definition or a right")
  void missing() throws IOException {
    try (Socket deaf = new Socket()) {
      deaf.bind(new InetSocketAddress("127.0.0.1", 0));
      String url = "https://127.0.0.1:" + deaf.getLocalPort();
      assertFails(at(url), url + "/ cannot be reached", "KUBECONFIG");
    }
    assertFails(
        at(world.admin().getMasterUrl() + "nowhere/"),
        "etcdclusters.operator.etcd.io (v1alpha1) is not installed");
    assertFails(
        world.as("nobody"), "list etcdclusters in namespace " + namespace, "deploy/install.yaml");
    operator.set("LEADER_ELECTION", "true").set("POD_NAMESPACE", namespace);
    assertFails(world.operator(), "needs the rights [create, patch, update] for Lease");
  }

  @Test
  @DisplayName("takes its image from OPERATOR_IMAGE or from its pod, and fails without both")
  void image() {
    Deployment shipped = (Deployment) world.shipped("Deployment").get(0);
    var spec = shipped.getSpec().getTemplate().getSpec();
    spec.setPriorityClassName(null);
    spec.getContainers().get(0).setImage("example.com/requorum:1");
    world.add("requorum", Pod.class, "own", "spec: " + Serialization.asJson(spec));
    assertThat(imageWith("POD_NAME", "own")).isEqualTo("requorum/operator:test");
    assertThat(imageWith("OPERATOR_IMAGE", "")).isEqualTo("example.com/requorum:1");
    world.admin().pods().inNamespace("requorum").withName("own").delete();

    operator.set("POD_NAME", "not-there");
    assertFails(world.operator(), "pod not-there", "Set OPERATOR_IMAGE");
    operator.set("POD_NAME", "");
    assertFails(world.operator(), "Set OPERATOR_IMAGE");
  }

  @Test
  @DisplayName(
      "warns once if it may not list nodes, EtcdBackups or restores, and serves EtcdBackups later")
  void fewerRights() {
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    ((Logger) LoggerFactory.getLogger("dev.requorum.operator")).addAppender(log);
    var rules = world.admin().rbac().clusterRoles().withName(CLUSTERS).get().getRules();
    rules.removeIf(rule -> rule.getResources().toString().contains("etcdbackups"));
    world.add(null, ClusterRole.class, "earlier", "rules: " + Serialization.asJson(rules));
    grant("earlier");
    new TestCluster(world, namespace, "none").askForBackup("now");

    operator.start(world.as("upgraded"));
    eventually(() -> assertThat(warnings()).hasSize(4));
    grant(CLUSTERS);

    eventually(
        () -> assertThat(world.get(EtcdBackup.class, namespace, "now").getStatus()).isNotNull());
    assertThat(warnings()).hasSize(4);
    assertThat(warnings()).anyMatch(line -> line.contains("it ignores EtcdRestores"));
    assertThat(warnings()).anyMatch(line -> line.contains("it ignores EtcdKeyRestores"));
    assertThat(warnings().get(0)).contains("nodes is forbidden", "deploy/base/nodes");
    assertThat(String.join("\n", warnings()))
        .contains(
            "etcdbackups.operator.etcd.io is forbidden", "kubectl apply -f deploy/install.yaml");
  }

  private List<String> warnings() {
    var lines = log.list.stream().map(ILoggingEvent::getFormattedMessage);
    return lines.filter(line -> line.contains("\"upgraded\"")).toList();
  }

  private void grant(String role) {
    String to = "subjects: [{kind: User, name: upgraded}], roleRef: {kind: ClusterRole, name: %s}";
    world.add(namespace, RoleBinding.class, role, to.formatted(role));
  }

  private String imageWith(String variable, String value) {
    return new Preflight(world.operator(), operator.set(variable, value).config()).image();
  }

  private void assertFails(KubernetesClient client, String... words) {
    assertThatThrownBy(() -> operator.start(client))
        .isInstanceOf(StartFailure.class)
        .hasMessageContainingAll(words);
  }

  private KubernetesClient at(String url) {
    ConfigBuilder config = new ConfigBuilder(world.admin().getConfiguration());
    return ApiClient.create(config.withMasterUrl(url).withRequestRetryBackoffLimit(0).build());
  }
}
