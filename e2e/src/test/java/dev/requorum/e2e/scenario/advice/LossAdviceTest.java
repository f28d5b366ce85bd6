package dev.requorum.e2e.scenario.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.AdmissionPolicy;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.InOrder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@InOrder
@DisplayName("The advice helps a cluster that loses its majority")
class LossAdviceTest extends AdviceScenario {
  private static final List<Integer> LOST = List.of(1, 2);

  private Baseline before;

  @Test
  @Order(1)
  @DisplayName("while its recovery is off: the owner sets another mode")
  void recoveryOff() {
    start(PLAIN_TEXT, "recovery: {mode: Never, maxAttempts: 1, coolDown: 1s}");
    before = Baseline.of(cluster, 0);
    DiskLoss loss = keepDeleting(LOST);
    cluster.awaitReason("RecoveryOff");

    cluster.change("recovery: {mode: Automatic}");

    loss.awaitRebuilding();
    before.assertRecovered();
  }

  @Test
  @Order(2)
  @DisplayName("if its former data is not removed: the owner fixes the cause, and deletes the Job")
  void directoryNotRemoved() {
    Path former = member(0).disk().resolve("demo-0/member");
    var policy = new AdmissionPolicy(site, namespace, "no-pods-of-jobs-" + namespace);
    policy.install("CREATE", "pods", "!object.metadata.name.startsWith('demo-remove-kept')");
    afterTest(policy::remove);
    cluster.await("the policy is in force", () -> refusesPod("demo-remove-kept"));
    cluster.acknowledgeLoss();
    var job = client.batch().v1().jobs().withName("demo-remove-kept");
    cluster.await("there is a Job", () -> job.get() != null);
    // By itself, it gives up after ten minutes.
    Yaml.patch(job, "spec: {activeDeadlineSeconds: 1}");
    assertThat(awaitShown(cluster, "DirectoryNotRemoved")).contains("delete Job demo-remove-kept");
    assertThat(former).exists();

    policy.remove();
    job.delete();

    cluster.await("the directory is removed", () -> !Files.exists(former));
    awaitGone(cluster, "DirectoryNotRemoved");
    before.assertRecovered();
  }

  private boolean refusesPod(String name) {
    var pod = member(0).pod().require();
    pod.setMetadata(new ObjectMetaBuilder().withName(name).build());
    try {
      client.resource(pod).dryRun().create();
      return false;
    } catch (RuntimeException refused) {
      return String.valueOf(refused.getMessage()).contains("no-pods-of-jobs");
    }
  }

  @Test
  @Order(3)
  @DisplayName("too often, and lacks a probe: the owner corrects both")
  void atRiskAndExhausted() {
    Probe probe = member(0).container().getReadinessProbe();
    setProbe(null);
    assertThat(cluster.awaitEvents("RecoveryAtRisk").get(0).getMessage())
        .contains("etcd has no readinessProbe");

    setProbe(probe);

    cluster.await(
        "all have the probe",
        () ->
            cluster.each(one -> one.container().getReadinessProbe()).stream()
                .allMatch(probe::equals));
    cluster.awaitHealthy();
    before = Baseline.of(cluster, 0);
    DiskLoss loss = keepDeleting(LOST);
    cluster.awaitReason("AttemptsExhausted");

    cluster.change("recovery: {maxAttempts: 3}");

    loss.awaitRebuilding();
    before.assertRecovered();
  }

  private void setProbe(Probe probe) {
    cluster.await(
        "the template is changed",
        () -> {
          cluster
              .statefulSet()
              .accept(
                  set ->
                      set.getSpec()
                          .getTemplate()
                          .getSpec()
                          .getContainers()
                          .get(0)
                          .setReadinessProbe(probe));
          return true;
        });
  }

  @Test
  @Order(4)
  @DisplayName("and its StatefulSet in the rebuild: the owner creates it as the message says")
  void workloadMissing() {
    before = Baseline.of(cluster, 0);
    StatefulSet copy = cluster.statefulSet().require();
    site.holdDown(namespace, List.of("demo-restore"));
    cluster.loseDisks(LOST);
    cluster.awaitReason("Restoring");
    cluster.statefulSet().delete();
    site.release(namespace, List.of("demo-restore"));
    assertThat(awaitShown(cluster, "WorkloadMissing"))
        .contains("spec.ordinals.start 0 and spec.replicas 1");

    copy.getMetadata().setUid(null);
    copy.getMetadata().setResourceVersion(null);
    copy.getMetadata().setManagedFields(null);
    copy.getSpec().setOrdinals(new StatefulSetOrdinals(0));
    copy.getSpec().setReplicas(1);
    client.resource(copy).create();

    before.assertRecovered();
  }
}
