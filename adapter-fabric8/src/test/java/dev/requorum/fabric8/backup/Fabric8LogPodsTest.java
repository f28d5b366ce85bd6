package dev.requorum.fabric8.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.fabric8.spec.DestinationSpec;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.backup.LogOrder;
import dev.requorum.ports.backup.LogPod;
import dev.requorum.ports.backup.LogPods;
import dev.requorum.ports.backup.LogPodsContract;
import dev.requorum.ports.backup.LogProgress;
import dev.requorum.ports.backup.LogWorld;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.task.LogReport;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.Binding;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pods of logs keep the contract of their port on a real API server")
class Fabric8LogPodsTest extends LogPodsContract implements LogWorld {

  /** On loopback, where no etcd of another test has the port. */
  private static final String ADDRESS = "127.0.23.81";

  private static final String POD =
      "spec: {nodeName: silent, containers: [{name: etcd, image: 'etcd:v3.6.16'}]}";
  private static final String STATE =
      "status: {podIP: %s, containerStatuses: [{name: ship-log, state: {%s}}]}";

  private final ClusterRef cluster = Kubectl.newCluster();
  private final Kubectl kubectl = new Kubectl(cluster);
  private String bucket = "first";
  private Optional<HttpServer> server = Optional.empty();

  @Override
  protected LogWorld world() {
    kubectl.draft(Pod.class, "demo-0", POD).create();
    return this;
  }

  @Override
  public LogPods pods() {
    var destination =
        Manifests.parse(
            DestinationSpec.class, "provider: s3, s3: {bucket: %s}, secretRef: {name: s3}", bucket);
    var settings = BackupPodSettings.of(kubectl.etcdCluster().require(), destination);
    return new Fabric8LogPods(
        ControlPlane.shared().operator(),
        "operator:1",
        settings,
        Duration.ofSeconds(1),
        InstantSource.system());
  }

  @Override
  public ClusterRef cluster() {
    return cluster;
  }

  @Override
  public ClusterId clusterId() {
    return new ClusterId(7);
  }

  @Override
  public void refusePods() {
    var namespace = ControlPlane.shared().admin().namespaces().withName(cluster.namespace());
    Kubectl.patch(
        namespace, "metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}");
    Kubectl.awaitRefusal(kubectl.draft(Pod.class, "trial", POD), "PodSecurity");
  }

  @Override
  public long run() {
    var progress =
        new LogProgress(47, Optional.of(Instant.EPOCH), OptionalLong.of(1), Optional.empty());
    byte[] report =
        TaskJson.write(new LogReport(Instant.EPOCH, progress)).getBytes(StandardCharsets.UTF_8);
    try {
      server =
          Optional.of(HttpServer.create(new InetSocketAddress(ADDRESS, TaskPaths.LOG_PORT), 0));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server
        .get()
        .createContext(
            "/",
            exchange -> {
              exchange.sendResponseHeaders(200, report.length);
              exchange.getResponseBody().write(report);
              exchange.close();
            });
    server.get().start();
    kubectl.draft(Binding.class, "demo-log", "target: {kind: Node, name: silent}").create();
    report("running: {}");
    return progress.revision();
  }

  @Override
  public void fail() {
    report("terminated: {exitCode: 137, reason: OOMKilled}");
  }

  @Override
  public void endLog() {
    report(
        "terminated: {exitCode: %d, message: etcd has compacted it}"
            .formatted(TaskCommands.LOG_ENDED));
  }

  private void report(String state) {
    Kubectl.patch(kubectl.pod("demo-log"), STATE, ADDRESS, state);
  }

  @Override
  @AfterEach
  public void silence() {
    server.ifPresent(one -> one.stop(0));
    server = Optional.empty();
  }

  @Override
  public void move() {
    bucket = "second";
  }

  @Test
  @DisplayName("A pod that is not the cluster's stores no log")
  void podOfAnotherOwner() {
    kubectl.draft(Pod.class, "demo-log", POD).create();

    assertThatThrownBy(() -> pods().find(cluster))
        .isInstanceOf(PortFailure.class)
        .hasMessageContaining("belongs to no controller");
  }

  @Test
  @DisplayName("A pod gives its larger CPU request back once if a backup finds no room")
  void makesRoomForBackup() {
    assertThat(startPod()).isEqualTo("100m");
    waitForCpu("another-0");
    assertThat(found().outdated()).isFalse();

    waitForCpu("demo-backup");
    assertThat(found())
        .returns(true, LogPod::outdated)
        .returns(LogPod.State.UNDER_WAY, LogPod::state);
    pods().discard(cluster, found().uid());

    assertThat(startPod()).isEqualTo("10m");
    assertThat(found().outdated()).isFalse();
  }

  @Test
  @DisplayName("A pod with the larger CPU request counts as gone if the restore finds no room")
  void makesRoomForRestore() {
    startPod();

    waitForCpu("demo-restore");

    assertThat(found().state()).isEqualTo(LogPod.State.GONE);
  }

  /** Returns its CPU request. */
  private String startPod() {
    var members = Map.of("demo-0", URI.create("http://demo-0:2379"));
    pods()
        .start(
            cluster,
            new LogOrder(Instant.EPOCH, "t", clusterId(), 1, Duration.ofSeconds(1), members));
    var shipper = kubectl.pod("demo-log").require().getSpec().getContainers().get(0);
    return shipper.getResources().getRequests().get("cpu").toString();
  }

  private LogPod found() {
    return pods().find(cluster).orElseThrow();
  }

  private void waitForCpu(String pod) {
    kubectl.draft(Pod.class, pod, "spec: {containers: [{name: a, image: a}]}").create();
    Kubectl.patch(
        kubectl.pod(pod),
        "status: {conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: 1 Insufficient cpu}]}");
  }
}
