package dev.requorum.e2e.scenario.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.safety.SafetyOperator;
import dev.requorum.e2e.stage.AcknowledgedWrites;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import io.fabric8.kubernetes.api.model.Taint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@WithOwnOperator
@Isolated("it strikes nodes that the pods of other scenarios run on")
@DisplayName("The nodes of members 0 and 1")
class SilentNodeTest extends Scenario {
  private static final Taint OUT_OF_SERVICE =
      new Taint("NoExecute", "node.kubernetes.io/out-of-service", null, "nodeshutdown");

  private final List<String> off = new ArrayList<>();
  private Nodes nodes;
  private List<TestMember> lost;

  @BeforeEach
  void choose() {
    nodes = new Nodes(site);
    lost = List.of(member(0), member(1));
    afterTest(this::powerOn);
  }

  @Test
  @Tag("S01")
  @Tag(ASSURANCE)
  @DisplayName(
      "lose their power: nothing is touched until a human taints one and deletes the other")
  void waitsForAHuman() {
    // The installed operator might go down with one of the nodes.
    useOperator(Map.of());
    start(apart("demo"));
    Baseline before = Baseline.of(cluster, 2);
    String identity = cluster.identity();

    powerOff();
    // Until Kubernetes notices that a node is silent, it calls the pods there Ready.
    cluster.await("the conditions name the silent nodes", () -> isNamed(0) && isNamed(1));
    assertThat(cluster.condition("RecoveryBlocked").getMessage()).contains(OUT_OF_SERVICE.getKey());
    assertNoRebuildFor(LONG_ENOUGH);
    assertThat(cluster.blocked()).isEqualTo("MemberUnreachable");
    assertThat(cluster.attempts()).isZero();
    assertThat(cluster.identity()).isEqualTo(identity);

    // If any node can mount their volumes, the members would simply come back.
    lost.forEach(nodes::hold);
    client
        .nodes()
        .withName(off.get(0))
        .accept(node -> node.getSpec().getTaints().add(OUT_OF_SERVICE));
    client.nodes().withName(off.get(1)).delete();
    cluster.awaitPhase("ScalingOut", "Completed");
    lost.forEach(nodes::release);
    powerOn();

    before.assertRecovered();
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName(
      "are cut off, and their pods deleted by force: a short grace period rebuilds nothing")
  void deletedBeforeSilenceIsNoticed() {
    useOperator(Map.of("SILENT_NODE_DELAY", "55s"));
    start(apart("demo"), "recovery: {gracePeriod: 1s, downGracePeriod: 1s}");
    List<String> silent = lost.stream().map(TestMember::node).toList();
    var cut = cutWithOperator(List.of(2), List.of(0, 1));
    cluster.awaitCondition("Available", "False");

    silent.forEach(nodes::silence);
    try {
      lost.forEach(member -> member.pod().withGracePeriod(0).delete());

      cluster.await(
          "Kubernetes notices the silence",
          () ->
              cluster.condition("RecoveryBlocked").getMessage().contains(OUT_OF_SERVICE.getKey()));
      assertThat(cluster.attempts()).isZero();
    } finally {
      cluster.change(PATIENT);
      silent.forEach(nodes::hear);
    }
    cut.heal();
    cluster.awaitHealthy();
  }

  private boolean isNamed(int ordinal) {
    String blocked = cluster.condition("RecoveryBlocked").getMessage();
    return blocked.contains(member(ordinal).name())
        && (blocked + cluster.condition("Degraded").getMessage()).contains(off.get(ordinal));
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName(
      "die with their disks and are deleted: the cluster is rebuilt, and the volumes are kept")
  void dieWithTheirDisks() {
    assumeTrue(!Site.isCluster(), "DisasterTest shows this on a cluster");
    start(LOCAL_VOLUMES);
    Baseline before = Baseline.of(cluster, 2);
    var volumes = lost.stream().map(TestMember::volume).toList();

    powerOff();
    off.forEach(node -> client.nodes().withName(node).delete());

    before.assertRecovered();
    for (var volume : volumes) {
      assertThat(volume.require().getSpec().getPersistentVolumeReclaimPolicy()).isEqualTo("Retain");
      assertThat(cluster.recovery().dataLoss.lastSeen)
          .anyMatch(seen -> volume.require().getMetadata().getName().equals(seen.volume));
    }
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("fall silent during the fence: the rebuild is given up, and their writes are kept")
  void fallSilentDuringTheFence(@TempDir Path directory) throws IOException {
    useOperator(SafetyOperator.waitingFor(directory.resolve("gate")));
    start(apart("demo"));
    var writes = new AcknowledgedWrites(member(0));
    List<String> silent = lost.stream().map(TestMember::node).toList();
    var cut = cutWithOperator(List.of(2), List.of(0, 1));
    lost.forEach(nodes::hold);
    cluster.awaitPhase("Rebuilding");

    silent.forEach(nodes::silence);
    try {
      Files.createFile(directory.resolve("gate"));
      cluster.await("the StatefulSet is cut", () -> cluster.replicas() == 1);
      lost.forEach(nodes::release);
      writes.awaitMore(1);
      cluster.await("the StatefulSet runs all members again", () -> cluster.replicas() == 3);
      assertThat(cluster.awaitCondition("RecoveryBlocked", "True").getReason())
          .isEqualTo("MemberUnreachable");
      assertThat(writes.write()).isTrue();
      assertThat(member(2).tryPut("who", "the new cluster")).isFalse();
      // The pods restart when their nodes report. On a slow machine that is a loss of its own.
      cluster.change(PATIENT);
    } finally {
      silent.forEach(nodes::hear);
    }
    cut.heal();

    cluster.awaitPhase("");
    cluster.awaitEvents("Healed");
    writes.assertKept();
    assertThat(cluster.condition("DataLossPossible").getStatus()).isEqualTo("False");
  }

  private void powerOff() {
    lost.forEach(member -> off.add(member.node()));
    assertThat(off).doesNotHaveDuplicates();
    off.forEach(nodes::powerOff);
  }

  private void powerOn() {
    off.forEach(nodes::powerOn);
    for (String name : off) {
      var node = client.nodes().withName(name);
      cluster.await(
          name + " reports",
          () ->
              node.require().getSpec().getTaints().stream()
                  .allMatch(taint -> taint.getKey().equals(OUT_OF_SERVICE.getKey())));
      Yaml.patch(node, "spec: {taints: null}");
      nodes.awaitReady(name);
    }
    off.clear();
  }
}
