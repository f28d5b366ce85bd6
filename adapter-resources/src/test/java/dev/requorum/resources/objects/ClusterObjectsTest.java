package dev.requorum.resources.objects;

import static dev.requorum.resources.validation.SampleClusters.READER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.validation.SpecReader;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("O02")
@DisplayName("A cluster's objects")
class ClusterObjectsTest extends ObjectsFixture {

  @Test
  @DisplayName("are made, belong to the cluster, and let all its first members start at once")
  void created() {
    assertThat(ensure(NEW)).isEqualTo(DONE);

    assertThat(existing()).hasSize(3).allMatch(object -> Ownership.isOwned(cluster, object));
    assertThat(service().getSpec().getClusterIP()).isEqualTo("None");
    assertThat(service().getSpec().getPublishNotReadyAddresses()).isTrue();
    String members =
        "demo-0=http://demo-0.demo.%1$s.svc.cluster.local:2380,demo-1=http://demo-1.demo.%1$s.svc.cluster.local:2380,demo-2=http://demo-2.demo.%1$s.svc.cluster.local:2380";
    assertThat(state().getData())
        .containsEntry("ETCD_INITIAL_CLUSTER_STATE", "new")
        .containsEntry("ETCD_INITIAL_CLUSTER", members.formatted(namespace))
        .containsEntry("ETCD_DATA_DIR", "/var/lib/etcd");
    assertThat(statefulSet().getSpec())
        .extracting("replicas", "podManagementPolicy", "updateStrategy.type")
        .containsExactly(3, "Parallel", "OnDelete");
    assertThat(statefulSet().getSpec().getVolumeClaimTemplates())
        .extracting("metadata.name")
        .containsExactly("etcd-data");
  }

  @ParameterizedTest
  @CsvSource({"null, Retain", "Delete, Delete"})
  @DisplayName("keep the volumes when the cluster is deleted unless the manifest says otherwise")
  void retention(String asked, String whenDeleted) {
    ask("storageSpec: {volumeSizeRequest: 1Gi, volumeRetention: %s}".formatted(asked));
    ensure(NEW);

    assertThat(statefulSet().getSpec().getPersistentVolumeClaimRetentionPolicy())
        .extracting("whenDeleted", "whenScaled")
        .containsExactly(whenDeleted, "Retain");
  }

  @Test
  @Tag("S13")
  @DisplayName("are not written again, even by the next operator; <name>-state is the engine's")
  void idempotent() {
    ensure(NEW);
    edit(state(), state -> state.getData().put("ETCD_INITIAL_CLUSTER", "demo-2=http://x:2380"));
    var before = List.of(service(), state());

    ensure(NEW);
    objects = objects(operator);
    ensure(NEW);

    assertThat(statefulSet().getMetadata().getGeneration()).isEqualTo(1);
    assertThat(List.of(service(), state())).isEqualTo(before);
  }

  @Test
  @Tag("S06")
  @DisplayName("are left alone while the cluster is being rebuilt, and no StatefulSet is made")
  void rebuilding() {
    ensure(NEW);
    ask("etcdOptions: [--debug]");

    assertThat(ensure(SampleRecords.rebuilding())).isEqualTo(DONE);
    assertThat(statefulSet().getMetadata().getGeneration()).isEqualTo(1);

    admin.resource(statefulSet()).delete();
    ensure(SampleRecords.rebuilding());
    assertThat(statefulSet()).isNull();
  }

  @Test
  @DisplayName("use the operator's DNS domain, and keep it when the operator gets another one")
  void domain() {
    ensureIn("k8s.svc.example");
    ask("etcdOptions: [--debug]");
    ensureIn("another.example");

    assertThat(state().getData().get("ETCD_INITIAL_CLUSTER"))
        .contains("//demo-2.demo.%s.svc.k8s.svc.example:2380".formatted(namespace));
    assertThat(etcd().getArgs()).contains("--debug");
    assertThat(EtcdContainer.of(statefulSet()).option("initial-advertise-peer-urls"))
        .isEqualTo("http://$(POD_NAME).demo.$(POD_NAMESPACE).svc.k8s.svc.example:2380");
  }

  private void ensureIn(String domain) {
    var specs = new SpecReader(READER.defaults(), "etcd", new MemberDomains(operator, domain));
    assertThat(ensure(specs.request(cluster).orElseThrow(), NEW, false)).isEqualTo(DONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Service", "ConfigMap", "StatefulSet"})
  @DisplayName("are not made if an object of another owner has one of their names")
  void nameTaken(String kind) {
    ensure(NEW);
    existing().stream()
        .filter(object -> !object.getKind().equals(kind))
        .forEach(object -> admin.resource(object).delete());
    cluster.getMetadata().setUid("another");

    assertThat(refusal(Reason.NAME_TAKEN, ensure(NEW)))
        .startsWith(kind + " " + namespace + "/demo")
        .contains("belongs to EtcdCluster demo");
    assertThat(existing()).extracting("kind").containsExactly(kind);
  }

  @Test
  @DisplayName("get a lost owner back only if the cluster has lived and they have its labels")
  void orphans() {
    ensure(NEW);
    existing().forEach(one -> edit(one, live -> live.getMetadata().setOwnerReferences(List.of())));
    existing()
        .forEach(
            one -> edit(one, live -> live.getMetadata().getLabels().remove(Ownership.CLUSTER)));
    refusal(Reason.NAME_TAKEN, ensure(NEW));

    edit(state(), live -> live.getMetadata().getLabels().remove(Ownership.CONTROLLER));
    refusal(Reason.NAME_TAKEN, ensure(SampleRecords.steady()));
    assertThat(state().getMetadata().getOwnerReferences()).isEmpty();

    edit(state(), live -> live.getMetadata().setLabels(Ownership.selector(cluster)));
    assertThat(ensure(SampleRecords.rebuilding())).isEqualTo(DONE);
    assertThat(existing()).hasSize(3).allMatch(object -> Ownership.isOwned(cluster, object));
  }

  @Test
  @DisplayName("are reported in the words of the API server if it refuses them")
  void rejected() {
    ask("podTemplate: {metadata: {labels: {team: 'not a label'}}}");

    assertThat(refusal(Reason.ACT_REFUSED, ensure(NEW)))
        .startsWith("StatefulSet " + namespace + "/demo was refused")
        .contains("not a label");
  }

  @ParameterizedTest
  @CsvSource({
    "400, ACT_REFUSED",
    "403, ACT_REFUSED",
    "422, ACT_REFUSED",
    "409, Overtaken",
    "429,",
    "500,",
    "503,"
  })
  @DisplayName("do not count as refused if the API server is busy or fails, or after a conflict")
  void answers(int code, String result) {
    Supplier<Object> request =
        () -> {
          throw new KubernetesClientException("why", code, null);
        };
    var thrown = assertThatThrownBy(() -> NotWrittenException.write(cluster, request));
    if (result == null) {
      thrown.isInstanceOf(PortFailure.class);
    } else {
      thrown.extracting("result").asString().contains(result);
    }
  }
}
