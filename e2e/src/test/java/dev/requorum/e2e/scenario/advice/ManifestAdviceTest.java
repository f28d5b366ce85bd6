package dev.requorum.e2e.scenario.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.InOrder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@InOrder
@DisplayName("The advice helps a cluster")
class ManifestAdviceTest extends AdviceScenario {
  private static final String WEBHOOK =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: %1$s}
      webhooks:
        - name: gone.requorum.dev
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {namespace: %1$s, name: gone}}
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
          rules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets]}]
      """;

  private Map<String, String> keys;

  @Test
  @Order(1)
  @DisplayName("whose first members do not start: the owner corrects an option, and then a pod")
  void neverStarted() {
    useOperator(Map.of("CA_OVERLAP", "5s"));
    cluster.create(PATIENT, "etcdOptions: [--auto-compaction-retentoin=1h]");
    awaitShown(cluster, "NeverBootstrapped");
    cluster.await("etcd does not start", () -> member(0).isStuck("CrashLoopBackOff"));
    cluster.holdDown(List.of(2));

    cluster.change("etcdOptions: null");

    assertThat(awaitShown(cluster, "Bootstrapping")).contains("demo-2");
    keys = member(0).writeSixKeys();

    cluster.release(List.of(2));

    awaitHealthyWith(cluster, keys);
  }

  @Test
  @Order(2)
  @DisplayName("whose manifest is invalid: the owner corrects the field that the message names")
  void invalid() {
    cluster.change("storageSpec: {volumeSizeRequest: 512Mi}");
    assertThat(awaitShown(cluster, "InvalidSpec")).contains("volumeSizeRequest must be 1Gi");

    cluster.change("storageSpec: {volumeSizeRequest: 1Gi}");

    awaitGone(cluster, "InvalidSpec");
    awaitHealthyWith(cluster, keys);
  }

  @Test
  @Order(3)
  @DisplayName("whose volumes cannot grow: the owner sets the size back")
  void notExpanded() {
    cluster.change("storageSpec: {volumeSizeRequest: 2Gi}");
    awaitShown(cluster, "VolumesNotExpanded");

    cluster.change("storageSpec: {volumeSizeRequest: 1Gi}");

    awaitGone(cluster, "VolumesNotExpanded");
    cluster.awaitCondition("Ready", "True");
    awaitHealthyWith(cluster, keys);
  }

  @Test
  @Order(4)
  @DisplayName("that is paused in both ways: the owner removes the field and the annotation")
  void paused() {
    cluster.annotate("operator.etcd.io/paused", "true");
    cluster.change("paused: true, size: 4");
    awaitShown(cluster, "Paused");

    cluster.change("paused: null");
    Yaml.patch(cluster.resource(), "metadata: {annotations: {operator.etcd.io/paused: null}}");

    awaitHealthyWith(cluster, keys);
    assertThat(member(3).voters()).hasSize(4);
  }

  @Test
  @Order(5)
  @DisplayName("whose API server fails: the owner removes a webhook that has no Service")
  void portFailed() {
    var webhook = site.client().resource(WEBHOOK.formatted(namespace));
    webhook.create();
    afterTest(webhook::delete);
    cluster.await("the webhook is in force", this::failsToChangeTheStatefulSet);
    cluster.change("storageSpec: {volumeRetention: Delete}");
    assertThat(awaitShown(cluster, "PortFailed")).contains("webhook");

    webhook.delete();

    awaitGone(cluster, "PortFailed");
    cluster.awaitCondition("Ready", "True");
    awaitHealthyWith(cluster, keys);
  }

  private boolean failsToChangeTheStatefulSet() {
    try {
      client.resource(cluster.statefulSet().require()).dryRun().update();
      return false;
    } catch (RuntimeException failed) {
      return String.valueOf(failed.getMessage()).contains("webhook");
    }
  }

  @Test
  @Order(6)
  @DisplayName("whose record cannot be read: the owner corrects the field that the message names")
  void unreadableRecord() {
    editRecord("{\"detectedAt\": \"yesterday\"}");
    assertThat(awaitShown(cluster, "RecordUnreadable")).contains("status.recovery.detectedAt");

    editRecord("{\"detectedAt\": null}");

    awaitGone(cluster, "RecordUnreadable");
    awaitHealthyWith(cluster, keys);
  }

  private void editRecord(String fields) {
    cluster
        .resource()
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\": {\"recovery\": %s}}".formatted(fields));
  }

  @Test
  @Order(7)
  @DisplayName(
      "that awaits authentication: the owner brings back the member that Progressing names")
  void authenticationAwaited() {
    cluster.holdDown(List.of(2));
    cluster.change(TLS, "auth: {}");
    awaitShown(cluster, "AuthenticationAwaited");
    cluster.awaitMessage("Progressing", "demo-2");

    cluster.release(List.of(2));

    cluster.awaitCondition("AuthenticationOn", "True");
    awaitHealthyWith(cluster, keys);
  }

  @Test
  @Order(8)
  @DisplayName(
      "whose database is full: the owner deletes keys, frees the space, and ends the alarm")
  void full() {
    TestCluster full = forThisTest("full");
    full.start("size: 1, etcdOptions: [--quota-backend-bytes=16000000], upkeep: {enabled: false}");
    TestMember only = full.member(0);
    Map<String, String> needed = only.writeSixKeys();
    assertThatThrownBy(() -> EtcdHttpClient.inPlainText().putMebibytes(only, 32))
        .hasMessageContaining("database space exceeded");
    assertThat(awaitShown(full, "AlarmRaised")).contains("NOSPACE");
    awaitShown(full, "DatabaseFilling");

    only.etcdctl("del", "--prefix", "ballast/");
    only.etcdctl("compact", String.valueOf(only.status().revision()));
    only.etcdctl("defrag", "--command-timeout=5m");
    only.etcdctl("alarm", "disarm");

    awaitGone(full, "DatabaseFilling");
    awaitHealthyWith(full, needed);
  }
}
