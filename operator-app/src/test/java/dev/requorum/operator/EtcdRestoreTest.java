package dev.requorum.operator;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.operator.fleet.PlayedBackup;
import dev.requorum.operator.fleet.PlayedMembers;
import dev.requorum.resources.api.EtcdRestore;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An EtcdRestore, on a real API server with played members")
@ResourceLock("the addresses of played members")
class EtcdRestoreTest {
  private final TestCluster cluster = new TestCluster("c-0");
  @AutoClose private final TestOperator operator = new TestOperator(cluster.namespace());
  @AutoClose final PlayedMembers members = new PlayedMembers(cluster.namespace(), 1);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "clusterRef: c | exactly one of at and revision",
        "clusterRef: c, revision: 1, at: '2026-12-23T09:14:07Z' | exactly one of at and revision",
        "clusterRef: c, revision: 0 | spec.revision must be 1 or more",
        "clusterRef: c, at: '2026-12-23 09:14:07' | spec.at must be a time with a zone",
        "clusterRef: c, at: '2026-12-23T09:14:07' | spec.at must be a time with a zone"
      })
  @DisplayName("is refused without exactly one valid moment")
  void invalid(String spec, String why) {
    assertThatThrownBy(() -> ask("any", spec)).hasMessageContaining(why);
  }

  @Test
  @DisplayName(
      "is checked by one pod at a time, which has no member's claim, and goes with its request")
  void checks() {

    cluster.create(PlayedBackup.SPEC);
    operator.start();
    cluster.awaitCondition("Progressing", "AsDesired");
    ask("first", "clusterRef: c-0, revision: 7");
    await("first", "Checking: Starting the pod");
    ask("second", "clusterRef: c-0, at: '2020-01-01T01:00:00+01:00'");
    ask("lost", "clusterRef: nowhere, revision: 7");

    await("second", "Pending: Waiting until the data of another request is checked");
    await("lost", "Failed: there is no EtcdCluster nowhere");
    assertThat(check().require().getSpec().getVolumes())
        .map(Volume::getPersistentVolumeClaim)
        .filteredOn(Objects::nonNull)
        .map(claim -> claim.getClaimName())
        .containsExactly("b");
    assertThatThrownBy(() -> restore("first").accept(one -> one.getSpec().revision = 8L))
        .hasMessageContaining("spec is immutable");

    restore("first").delete();
    await("second", "Checking: Starting the pod");
    assertThat(check().require().getSpec().getInitContainers().get(0).getArgs())
        .anyMatch(order -> order.contains("2020-01-01T00:00:00Z"));

    restore("second").delete();
    eventually(() -> assertThat(check().get()).isNull());
  }

  private void ask(String name, String spec) {
    cluster.world().add(cluster.namespace(), EtcdRestore.class, name, "spec: {%s}".formatted(spec));
  }

  private Resource<EtcdRestore> restore(String name) {
    return cluster
        .world()
        .admin()
        .resources(EtcdRestore.class)
        .inNamespace(cluster.namespace())
        .withName(name);
  }

  private Resource<Pod> check() {
    return cluster.object(Pod.class, "-restore-check");
  }

  private void await(String name, String expected) {
    eventually(
        () ->
            assertThat(restore(name).require().getStatus())
                .extracting(now -> now.phase + ": " + now.message)
                .asString()
                .startsWith(expected));
  }
}
