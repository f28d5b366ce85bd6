package dev.requorum.operator.round;

import static dev.requorum.operator.round.ClusterWatches.manifest;
import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.operator.TestOperator;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A round on a real API server")
class ClusterRoundTest {

  private final TestCluster demo = new TestCluster("demo");
  private int turns;
  private boolean budgetsFail;
  @AutoClose private final KubernetesClient client = demo.world().operator();

  @AutoClose
  private final ProcessWiring process =
      new ProcessWiring(
          new TestOperator(demo.namespace()).config(),
          client,
          this::find,
          new ProcessWiring.Options(
              "no image", write -> true, TestOperator.listener(() -> turns++), ports -> ports));

  private final Wiring wiring = process.current();

  @Test
  @Tag("S06")
  @DisplayName("starts for a new manifest or annotation, but not for the operator's own writes")
  void ownWrites() {
    demo.create("");
    EtcdCluster created = demo.get();
    run(created);
    assertThat(manifest(demo.get())).isEqualTo(manifest(created));
    demo.edit(cluster -> cluster.getSpec().size = 5);
    EtcdCluster larger = demo.get();
    assertThat(manifest(larger)).isNotEqualTo(manifest(created));
    demo.edit(cluster -> cluster.getMetadata().setAnnotations(Map.of("look", "again")));
    assertThat(manifest(demo.get())).isNotEqualTo(manifest(larger));
  }

  @Test
  @DisplayName("keeps the objects of a refused manifest, but protects and recovers the members")
  void invalidSpec() {
    EtcdCluster cluster = lived("tls: {}");
    cluster.getSpec().tls = null;
    assertRefused(cluster, "spec.tls cannot be removed");
    assertThat(demo.condition("Available")).doesNotContain("InvalidSpec");
    var budget = demo.get(PodDisruptionBudget.class).getSpec();
    assertThat(budget.getMinAvailable().getIntVal()).as("without a known quorum").isEqualTo(3);
  }

  @Test
  @DisplayName("refuses a new version that the members cannot move to, but not the same version")
  void versionRefused() {
    EtcdCluster cluster = lived("version: v3.5.21");
    cluster.getStatus().currentVersion = "3.5.21";
    cluster.getSpec().version = "v3.6.16";
    assertRefused(cluster, "spec.version must be 3.5.32 or a newer 3.5");

    cluster = demo.get();
    cluster.getStatus().currentVersion = "3.7.0";
    run(cluster);
    assertThat(demo.condition("Progressing")).doesNotContain("InvalidSpec");
  }

  @Test
  @DisplayName("adopts an object again whose owner reference was removed")
  void ownerReferenceRemoved() {
    lived("");
    var state = demo.object(ConfigMap.class, "-state");
    OperatorWorld.edit(state, object -> object.getMetadata().setOwnerReferences(List.of()));
    run(demo.get());
    assertThat(state.get().getMetadata().getOwnerReferences()).hasSize(1);
    assertThat(demo.condition("Progressing")).doesNotContain("NameTaken");
    assertThat(turns).isOne();
  }

  @ParameterizedTest
  @ValueSource(classes = {Service.class, PodDisruptionBudget.class, StatefulSet.class})
  @DisplayName("names an object of another owner, and takes a turn unless that is the StatefulSet")
  void foreign(Class<? extends HasMetadata> kind) {
    lived("");
    giveAway(kind);
    run(demo.get());
    String start = kind == PodDisruptionBudget.class ? "False ActRefused: " : "False NameTaken: ";
    assertThat(demo.condition("Progressing")).startsWith(start + kind.getSimpleName());
    assertThat(turns).isEqualTo(kind == StatefulSet.class ? 0 : 1);
  }

  @Test
  @DisplayName("reports what it saw, though the request for the PodDisruptionBudget fails")
  void budgetFails() {
    lived("");
    budgetsFail = true;
    run(demo.get());
    assertThat(demo.condition("Available")).startsWith("False QuorumLost");
  }

  @Test
  @DisplayName("names a request that fails, though the PodDisruptionBudget is refused")
  void failureBesideRefusal() {
    lived("backup: {destination: {provider: volume, volume: {claimName: backups}}}");
    giveAway(PodDisruptionBudget.class);
    String pod =
        "{apiVersion: v1, kind: Pod, metadata: {name: demo-backup}, spec: {containers: [{name: a, image: a}]}}";
    demo.world().admin().resource("---\n" + pod).inNamespace(demo.namespace()).create();
    run(demo.get());
    assertThat(demo.condition("Progressing")).startsWith("True PortFailed").contains("demo-backup");
  }

  @Test
  @DisplayName("looks at a cluster whose record cannot be read, and changes nothing")
  void unreadableRecord() {
    lived("");
    run(withUnreadableRecord());
    String why = "status.recovery.detectedAt";
    assertThat(demo.condition("RecoveryBlocked")).startsWith("True").contains(why);
    assertThat(demo.condition("DataLossPossible")).startsWith("Unknown RecordUnreadable");
    assertThat(demo.condition("Available")).startsWith("Unknown QuorumUndetermined");
    demo.awaitWarning("RecordUnreadable", why);
    assertThat(turns).isOne();
    assertThat(demo.get().getStatus().recovery.detectedAt).isEqualTo("yesterday");
  }

  @Test
  @DisplayName("makes no CA for a paused cluster, even if its record cannot be read")
  void paused() {
    demo.create("tls: {}, paused: true");
    run(demo.get());
    demo.awaitWarning("Paused", "");
    assertThat(demo.condition("Progressing")).startsWith("False Paused");
    run(withUnreadableRecord());
    var secrets = demo.world().admin().secrets().inNamespace(demo.namespace());
    assertThat(secrets.list().getItems().size()).isZero();
    assertThat(demo.get(StatefulSet.class)).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
   demo-1           | ''      | "http://demo-1.demo.NS.svc.cluster.local:2379"]}}
   etcd-data-demo-1 | tls: {} | "https://demo-1.demo.NS.svc.cluster.local:2379"], secretRef: {name: demo-client-tls}}}
   """)
  @DisplayName(
      "makes nothing for a cluster whose pod or claim belongs to an EtcdMember, and says how to move it")
  void foreignMembers(String name, String fields, String advice) {
    demo.create(fields);
    String metadata =
        """
   metadata: {namespace: %s, name: %s, labels: {%s}, ownerReferences: [
     {apiVersion: operator.etcd.io/v1alpha1, kind: EtcdMember, name: demo-1, uid: a, controller: true}]}""";
    HasMetadata foreign =
        name.equals("demo-1")
            ? Manifests.parse(
                Pod.class,
                metadata + ", spec: {containers: [{name: etcd, image: etcd}]}",
                demo.namespace(),
                name,
                "app: demo, controller: demo")
            : Manifests.parse(
                PersistentVolumeClaim.class,
                metadata
                    + ", spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}",
                demo.namespace(),
                name,
                "");
    HasMetadata created = demo.world().admin().resource(foreign).create();

    run(demo.get());

    assertThat(demo.condition("Ready"))
        .startsWith("False ForeignMembers")
        .endsWith(advice.replace("NS", demo.namespace()));
    demo.awaitWarning("ForeignMembers", "bootstrap");
    assertThat(demo.world().admin().resource(foreign).get()).isEqualTo(created);
    assertThat(
            Arrays.asList(
                demo.get(StatefulSet.class),
                demo.get(Service.class),
                demo.object(ConfigMap.class, "-state").get(),
                demo.object(Secret.class, "-server-tls").get()))
        .containsOnlyNulls();
  }

  private void giveAway(Class<? extends HasMetadata> kind) {
    OperatorWorld.edit(
        demo.object(kind, ""),
        object -> {
          object.getMetadata().getOwnerReferences().get(0).setName("other");
          object.getMetadata().getOwnerReferences().get(0).setUid("other");
        });
  }

  private EtcdCluster withUnreadableRecord() {
    String record = "recovery: {id: i-1, phase: Detecting, detectedAt: yesterday}";
    patchStatus(demo.object(EtcdCluster.class, ""), record);
    return demo.get();
  }

  private void assertRefused(EtcdCluster cluster, String why) {
    var before = demo.get(StatefulSet.class).getSpec();
    run(cluster);
    assertThat(demo.condition("Progressing")).startsWith("False InvalidSpec");
    demo.awaitWarning("InvalidSpec", why);
    assertThat(turns).isOne();
    assertThat(demo.get(StatefulSet.class).getSpec()).isEqualTo(before);
  }

  /** Creates a cluster whose record says that all members were healthy once. None runs now. */
  private EtcdCluster lived(String fields) {
    demo.create(fields);
    run(demo.get());
    String version = demo.get().getMetadata().getResourceVersion();
    assertThat(wiring.ports.records().store(demo.get().ref(), SampleRecords.steady(), version))
        .isPresent();
    return demo.get();
  }

  private void run(EtcdCluster cluster) {
    turns = 0;
    ClusterRound.run(wiring, cluster, (turn, policy) -> {});
  }

  private Optional<HasMetadata> find(HasMetadata wanted) {
    if (budgetsFail && wanted instanceof PodDisruptionBudget) {
      throw new PortFailure("read the budget", "too many requests");
    }
    return Optional.ofNullable(client.resource(wanted).get());
  }
}
