package dev.requorum.fabric8;

import static dev.requorum.fabric8.controlplane.Kubectl.patch;
import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.fabric8.objects.JsonPatch;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.RecordNotKept;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords;
import dev.requorum.ports.record.RecoveryRecordsContract;
import dev.requorum.ports.record.SampleRecords;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Recovery records in the status of an EtcdCluster")
class Fabric8RecoveryRecordsTest extends RecoveryRecordsContract {

  private final ClusterRef demo = Kubectl.newCluster();
  private final Resource<GenericKubernetesResource> resource = new Kubectl(demo).etcdCluster();

  @Override
  protected RecoveryRecords records() {
    return new Fabric8RecoveryRecords(ControlPlane.shared().operator());
  }

  @Override
  protected ClusterRef newCluster() {
    return demo;
  }

  @Override
  protected void touch(ClusterRef cluster) {
    patch(resource, "metadata: {labels: {touched: now}}");
  }

  @Override
  protected void spoil(ClusterRef cluster) {
    patch(resource, "status: {recovery: {phase: Dance}}");
  }

  @Test
  @DisplayName("Any other change of the resource is a conflict, and is not overwritten")
  void otherChange() {
    String seen = records().load(demo).version();
    patch(resource, "status: {unheardOf: kept}");
    assertThat(records().store(demo, SampleRecords.detecting(), seen)).isEmpty();
    assertThat(records().load(demo).record()).isEqualTo(RecoveryRecord.empty());

    store();
    assertThat(resource.get().<String>get("status", "unheardOf")).isEqualTo("kept");
    assertThat(resource.get().<Integer>get("spec", "size")).isEqualTo(3);
  }

  @Test
  @DisplayName("The error for an unreadable record names the cluster, the field and the value")
  void namedGarbage() {
    store();
    spoil(demo);

    assertThatThrownBy(() -> records().load(demo))
        .hasMessageContainingAll(demo.toString(), "status.recovery.phase", "Dance");
  }

  @Test
  @Tag("S07")
  @DisplayName("It is a failure if the installed schema keeps only a part of the record")
  void narrowSchema() {
    installSchema("properties: {recovery: {type: object}}", false);
    try {
      assertThatThrownBy(this::store)
          .isInstanceOf(RecordNotKept.class)
          .hasMessageContainingAll(demo.toString(), "CustomResourceDefinition");
      assertThat(records().load(demo).record()).isEqualTo(RecoveryRecord.empty());
    } finally {
      installSchema("x-kubernetes-preserve-unknown-fields: true", true);
    }
  }

  private void store() {
    String version = records().load(demo).version();
    assertThat(records().store(demo, SampleRecords.rebuilding(), version)).isPresent();
  }

  private void installSchema(String ofStatus, boolean keepsAll) {
    var admin = ControlPlane.shared().admin();
    var definitions = admin.apiextensions().v1().customResourceDefinitions();
    String path = "/spec/versions/0/schema/openAPIV3Schema/properties/status";
    new JsonPatch()
        .set(path, parse(Map.class, "type: object, " + ofStatus))
        .applyTo(admin, definitions.withName("etcdclusters.operator.etcd.io").get());
    BooleanSupplier inForce =
        () -> keepsAll == "kept".equals(patch(resource, "status: {a: kept}").get("status", "a"));
    Await.until("the schema is in force", Duration.ofMinutes(2), inForce, resource::get);
  }
}
