package dev.requorum.resources.objects;

import static dev.requorum.resources.validation.SampleClusters.request;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.Fabric8Workload;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.record.SampleRecords;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Probe;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Members whose readiness probe has the one second of an earlier release")
class MemberReadinessTest extends ObjectsFixture {
  private PodTemplateSpec former;

  @BeforeEach
  void runWithFormerProbe() {
    ensure(NEW);
    edit(
        statefulSet(),
        set -> {
          Probe probe = EtcdContainer.of(set).container().getReadinessProbe();
          probe.setTimeoutSeconds(1);
          probe.setFailureThreshold(3);
        });
    former = statefulSet().getSpec().getTemplate();
    eventually(
        () -> {
          all(Pod.class).stream()
              .filter(pod -> timeout(pod) != 1)
              .forEach(pod -> admin.resource(pod).delete());
          assertThat(all(Pod.class)).hasSize(3).allMatch(pod -> timeout(pod) == 1);
        });
  }

  @Test
  @DisplayName("keep their template after an upgrade, also while the quorum is lost")
  void upgraded() {
    ensure(NEW);
    ensure(request(cluster), NEW, true);

    assertThat(statefulSet().getSpec().getTemplate()).isEqualTo(former);
  }

  @Test
  @DisplayName("keep their template while a rebuild stops and starts them")
  void rebuilt() {
    var workload = new Fabric8Workload(operator);
    for (int replicas : new int[] {0, 1, 3}) {
      var window = new OrdinalWindow(0, replicas);
      eventually(
          () ->
              assertThat(
                      workload
                          .resize(cluster.ref(), StatefulSets.view(statefulSet()), window)
                          .isDone())
                  .isTrue());
      ensure(SampleRecords.rebuilding());
    }

    assertThat(statefulSet().getSpec().getTemplate()).isEqualTo(former);
  }

  @Test
  @DisplayName("keep their template if their StatefulSet is deleted without them")
  void adopted() {
    admin.resource(statefulSet()).delete();

    assertThat(ensure(SampleRecords.steady())).isEqualTo(DONE);

    assertThat(statefulSet().getSpec().getTemplate()).isEqualTo(former);
  }

  @Test
  @DisplayName("get five seconds when the manifest changes their pods")
  void changed() {
    ask("etcdOptions: [--debug]");

    ensure(NEW);

    assertThat(etcd().getReadinessProbe())
        .returns(5, Probe::getTimeoutSeconds)
        .returns(2, Probe::getFailureThreshold);
  }

  private static int timeout(Pod pod) {
    return EtcdContainer.of(pod).container().getReadinessProbe().getTimeoutSeconds();
  }
}
