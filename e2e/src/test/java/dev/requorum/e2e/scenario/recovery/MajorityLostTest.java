package dev.requorum.e2e.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.GitOps;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.OnAnySite;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnAnySite
@InOrder
@Order(1)
@DisplayName("A cluster of three loses its majority again and again")
class MajorityLostTest extends Scenario {
  private static final String LEARNER =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: outsider}
      spec:
        containers:
          - name: etcd
            image: gcr.io/etcd-development/etcd:v%s
            command: [/usr/local/bin/etcd]
            env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
            args:
              - --name=outsider
              - --data-dir=/var/lib/etcd
              - --listen-client-urls=http://0.0.0.0:2379
              - --advertise-client-urls=http://$(POD_IP):2379
              - --listen-peer-urls=http://0.0.0.0:2380
              - --initial-advertise-peer-urls=http://$(POD_IP):2380
              - --initial-cluster-state=existing
              - --initial-cluster=%s,outsider=http://$(POD_IP):2380
      """;

  private String firstIncident;
  private Baseline beforeLastLoss;
  @AutoClose private GitOps gitOps;

  @Test
  @Order(1)
  @Tag("S01")
  @Tag("S04")
  @Tag("S07")
  @Tag("S08")
  @Tag("S18")
  @Tag("S20")
  @Tag("S22")
  @Tag("S23")
  @Tag("S24")
  @Tag("S25")
  @Tag(PREREQUISITE)
  @DisplayName("with the volumes: a voter and a learner are no quorum, and the voter is restored")
  void volumesGone() {
    operator();
    gitOps = new GitOps(client, "EtcdCluster");
    start(PLAIN_TEXT, "recovery: {coolDown: 1s}");
    cluster.awaitCondition("Ready", "True");
    beforeLastLoss = Baseline.of(cluster, 1);
    addLearnerByHand();

    Instant loss = Instant.now();
    cluster.loseDisks(List.of(0, 2));
    cluster.awaitCondition("Recovering", "True");
    cluster.awaitCompleted();
    System.out.printf(
        "S25 three healthy members %d s after the loss, with a grace period of 5 s%n",
        Duration.between(loss, Instant.now()).toSeconds());

    beforeLastLoss.assertRecoveredBy("Restore");
    applications.awaitWrites();
    var recovery = cluster.recovery();
    firstIncident = recovery.id;
    assertThat(recovery.plan.survivor.name).isEqualTo("demo-1");
    assertThat(recovery.startedAt).isStrictlyBetween(recovery.detectedAt, recovery.completedAt);
    assertThat(recovery.attempts).isEqualTo(1);
    assertThat(cluster.condition("Recovering").getStatus()).isEqualTo("False");
    assertThat(cluster.condition("DataLossPossible").getStatus()).isEqualTo("True");
  }

  /** It runs in a pod of which the operator knows nothing. */
  private void addLearnerByHand() {
    List<String> peers = cluster.each(m -> m.name() + "=http://" + m.host() + ":2380");
    apply(LEARNER, TestCluster.VERSION, String.join(",", peers));
    var pod = client.pods().withName("outsider");
    afterTest(pod::delete);
    cluster.await("the learner has an address", () -> pod.require().getStatus().getPodIP() != null);
    String url = "--peer-urls=http://" + pod.require().getStatus().getPodIP() + ":2380";
    cluster.await(
        "etcd adds the learner, some seconds after its members found each other",
        () -> !member(1).etcdctl("member", "add", "outsider", "--learner", url).isBlank());
    cluster.await(
        "the learner has caught up",
        () ->
            !site.etcdctl(namespace, "outsider", "get", "--consistency=s", "six/key-6").isBlank());
  }

  @Test
  @Order(2)
  @Tag("S09")
  @DisplayName("the operator announces that with its own rights, and warns of data loss")
  void announced() {
    cluster.awaitEvents("RecoveryScalingOut");
    cluster.awaitEvents("RecoveryCompleted");
    assertThat(cluster.awaitEvents("PossibleDataLoss"))
        .allMatch(e -> e.getType().equals("Warning"));
    for (var started : cluster.awaitEvents("RecoveryStarted")) {
      assertThat(started.getType()).isEqualTo("Warning");
      assertThat(started.getMessage()).containsIgnoringCase("data loss");
    }
  }

  @Test
  @Order(2)
  @DisplayName(
      "for Helm, Flux and Argo CD it was healthy only before the loss and after the recovery")
  void judged() {
    GitOps.require();
    assertThat(gitOps.until(GitOps.HEALTHY, 1)).containsExactly(GitOps.PROGRESSING, GitOps.HEALTHY);
    gitOps.until(GitOps.DEGRADED, 1);
    gitOps.until(GitOps.HEALTHY, 1);
    assertThat(gitOps.lastJudged().<String>get("status", "recovery", "phase"))
        .isEqualTo("Completed");
  }

  @Test
  @Order(3)
  @Tag("S18")
  @Tag("S21")
  @Tag("S22")
  @Tag("S23")
  @Tag(ASSURANCE)
  @DisplayName(
      "only the processes: it is restored although an ended pod stays, and keeps all volumes")
  void processesDead() {
    cluster.acknowledgeLoss();
    cluster.awaitCondition("DataLossPossible", "False");
    assertThat(cluster.recovery().acknowledgedAt).isNotBlank();
    beforeLastLoss = Baseline.of(cluster, 2, 0, 1);

    Yaml.patch(member(0).pod(), "metadata: {finalizers: [requorum.dev/e2e-stuck]}");
    cluster.holdDown(List.of(0, 1));
    cluster.awaitPhase("ScalingOut");
    Yaml.patch(member(0).pod(), "metadata: {finalizers: null}");
    cluster.release(List.of(0, 1));

    beforeLastLoss.assertRecoveredBy("Restore");
    applications.awaitWrites();
    assertThat(cluster.attempts()).isEqualTo(2);
    assertThat(cluster.recovery().history).singleElement().returns(firstIncident, old -> old.id);
  }

  @Test
  @Order(4)
  @Tag("S21")
  @Tag("S23")
  @Tag(PREREQUISITE)
  @DisplayName("the audit mark and the former data stay until that very loss is acknowledged")
  void acknowledged() {
    assertThat(cluster.condition("DataLossPossible").getStatus()).isEqualTo("True");
    assertThat(cluster.recovery().acknowledgedAt).isNull();

    cluster.acknowledgeLoss();

    for (var member : cluster.members()) {
      cluster.await(
          "nothing is kept", () -> member.claimAnnotation(ClaimAnnotations.KEPT).isEmpty());
      assertThatThrownBy(() -> member.revisionIn(beforeLastLoss.directory()))
          .hasMessageContaining("no such file or directory");
    }
    cluster.await("no Job is left", () -> client.batch().v1().jobs().list().getItems().isEmpty());
    cluster.awaitCondition("DataLossPossible", "False");
  }

  @Test
  @Order(5)
  @Tag("S12")
  @Tag("S13")
  @Tag("S14")
  @Tag("S16")
  @DisplayName("with ForceNewCluster: it is rebuilt as the same cluster, beside all former data")
  void forced() {
    int attempts = cluster.attempts();
    cluster.change(FORCED);
    Baseline before = Baseline.of(cluster, 0, 1, 2);

    cluster.loseProcesses(List.of(1, 2));

    before.assertRecoveredBy("ForceNewCluster");
    assertThat(cluster.attempts()).isEqualTo(attempts + 1);
  }
}
