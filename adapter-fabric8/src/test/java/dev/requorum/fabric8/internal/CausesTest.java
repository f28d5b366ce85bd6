package dev.requorum.fabric8.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The cause")
class CausesTest {

  private static final String FAILED = "create Pod %s in StatefulSet demo failed error: %s";
  private static final String CREATED = "create Pod %s in StatefulSet demo successful";

  private final List<Event> events = new ArrayList<>();
  private Map<String, Pod> pods = Map.of();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "pods \"demo-0\" is forbidden: exceeded quota: team, requested: pods=1 | exceeded quota: team, requested: pods=1",
        "failed to create PVC etcd-data-demo-0: persistentvolumeclaims \"etcd-data-demo-0\" is forbidden: minimum storage usage is 1Gi | minimum storage usage is 1Gi",
        "pods \"demo-0\" is forbidden: violates PodSecurity \"restricted:latest\": seccompProfile | violates PodSecurity \"restricted:latest\": seccompProfile",
        "Internal error occurred: failed calling webhook \"a.b\" | Internal error occurred: failed calling webhook \"a.b\"",
      })
  @DisplayName("of a missing pod is what the API server told the StatefulSet, for all that wait")
  void refused(String said, String cause) {
    event("Warning", "FailedCreate", 1, FAILED.formatted("demo-0", said));

    assertThat(causes("demo-0", "demo-1")).isEqualTo(Map.of("demo-0", cause, "demo-1", cause));
  }

  @Test
  @DisplayName("of a missing pod is no refusal from before it was created")
  void createdSince() {
    event("Warning", "FailedCreate", 1, FAILED.formatted("demo-0", "exceeded quota"));
    event("Normal", "SuccessfulCreate", 2, CREATED.formatted("demo-0"));
    event("Normal", "SuccessfulCreate", 9, CREATED.formatted("demo-1"));
    assertThat(causes("demo-0")).isEmpty();

    event("Warning", "FailedCreate", 3, FAILED.formatted("demo-0", "exceeded again"));
    assertThat(causes("demo-0")).containsEntry("demo-0", "exceeded again");
  }

  @Test
  @DisplayName("of a pod without a claim is why the StatefulSet cannot create that")
  void refusedClaim() {
    pods = Map.of("demo-0", pod("null", "{}"));
    event("Normal", "SuccessfulCreate", 1, CREATED.formatted("demo-0"));
    event(
        "Warning",
        "FailedCreate",
        2,
        "create Claim etcd-data-demo-0 for Pod demo-0 in StatefulSet demo failed error: too small");

    assertThat(new Causes(new StatefulSet(), object -> events).of(pods.keySet(), pods, Map.of()))
        .containsEntry("demo-0", "too small");
  }

  @Test
  @DisplayName("of a pod that waits for its claim is why that is not bound")
  void unbound() {
    pods = Map.of("demo-0", pod("null", "{}"));
    event("Normal", "WaitForFirstConsumer", 3, "waiting for first consumer");
    assertThat(causes("demo-0")).isEmpty();

    event("Normal", "ExternalProvisioning", 3, "waiting for a provisioner");
    assertThat(causes("demo-0")).containsEntry("demo-0", "waiting for a provisioner");

    event("Warning", "ProvisioningFailed", 2, "storageclass \"fast\" not found");
    assertThat(causes("demo-0")).containsEntry("demo-0", "storageclass \"fast\" not found");
  }

  @Test
  @DisplayName("of a pod that is being created is its last trouble, unless its node went on since")
  void beingCreated() {
    String creating =
        "{containerStatuses: [{name: etcd, state: {waiting: {reason: ContainerCreating}}}]}";
    pods = Map.of("demo-0", pod("node-1", creating));
    event("Warning", "FailedAttachVolume", 1, "Multi-Attach error");
    assertThat(causes("demo-0")).containsEntry("demo-0", "Multi-Attach error");

    event("Normal", "Pulling", 2, "Pulling image");
    assertThat(causes("demo-0")).isEmpty();
  }

  @Test
  @DisplayName("of a crash is what etcd said")
  void crashed() {
    String crashed =
        "{containerStatuses: [{name: etcd, state: {waiting: {reason: CrashLoopBackOff}}, lastState:"
            + " {terminated: {exitCode: 2, message: \"flag provided but not defined: -x\\nUsage:\\n\"}}}]}";
    pods = Map.of("demo-0", pod("node-1", crashed));
    assertThat(causes("demo-0")).containsEntry("demo-0", "flag provided but not defined: -x");
  }

  private Map<String, String> causes(String... wanted) {
    PersistentVolumeClaim claim =
        new PersistentVolumeClaimBuilder().withNewSpec().endSpec().build();
    return new Causes(new StatefulSet(), object -> events)
        .of(Set.of(wanted), pods, Map.of("demo-0", claim));
  }

  private void event(String type, String reason, int second, String message) {
    Event event = new Event();
    event.setType(type);
    event.setReason(reason);
    event.setLastTimestamp("2026-01-31T12:00:0%dZ".formatted(second));
    event.setMessage(message);
    events.add(event);
  }

  private static Pod pod(String node, String status) {
    String manifest =
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: demo-0}
        spec: {nodeName: %s, containers: [{name: etcd}]}
        status: %s
        """;
    return Serialization.unmarshal(manifest.formatted(node, status), Pod.class);
  }
}
