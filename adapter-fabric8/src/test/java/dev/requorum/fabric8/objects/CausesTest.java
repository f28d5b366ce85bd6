package dev.requorum.fabric8.objects;

import static dev.requorum.fabric8.controlplane.Manifests.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The cause")
@Tag("unit")
class CausesTest {

  private static final String FAILED = "create Pod %s in StatefulSet demo failed error: %s";
  private static final String CREATED = "create Pod %s in StatefulSet demo successful";

  private final List<Event> events = new ArrayList<>();
  private Map<String, Pod> pods = Map.of();
  private Map<String, PersistentVolumeClaim> claims = Map.of();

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
  @DisplayName("of a missing pod is no refusal from before its claim, although no Event says so")
  void successWasDropped() {
    event("Warning", "FailedCreate", 1, FAILED.formatted("demo-0", "pvc is being deleted"));
    String made = "metadata: {creationTimestamp: '2026-01-31T12:00:02Z'}, spec: {}";
    claims = Map.of("demo-0", parse(PersistentVolumeClaim.class, made));
    assertThat(causes("demo-0")).isEmpty();

    event("Warning", "FailedCreate", 2, FAILED.formatted("demo-0", "exceeded quota"));
    assertThat(causes("demo-0")).containsEntry("demo-0", "exceeded quota");
  }

  @Test
  @DisplayName("of a pod without a claim is why the StatefulSet cannot create that")
  void refusedClaim() {
    pod(null, "");
    event("Normal", "SuccessfulCreate", 1, CREATED.formatted("demo-0"));
    String refused = "create Claim a for Pod demo-0 in StatefulSet demo failed error: too small";
    event("Warning", "FailedCreate", 2, refused);

    assertThat(causes("demo-0")).containsEntry("demo-0", "too small");
  }

  @Test
  @DisplayName("of a pod that waits for its claim is why that is not bound")
  void unbound() {
    pod(null, "");
    claims = Map.of("demo-0", parse(PersistentVolumeClaim.class, "metadata: {}, spec: {}"));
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
    pod("node-1", "state: {waiting: {reason: ContainerCreating}}");
    event("Warning", "FailedAttachVolume", 1, "Multi-Attach error");
    assertThat(causes("demo-0")).containsEntry("demo-0", "Multi-Attach error");

    event("Normal", "Pulling", 2, "Pulling image");
    assertThat(causes("demo-0")).isEmpty();
  }

  /** With the ends of logs of etcd 3.6.16. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2   | invalid value "8Gi" for flag -x | invalid value "8Gi" for flag -x⏎Usage:⏎⏎  etcd [flags]
          1   | unknown mode "foo"  | {"level":"info","msg":"Running: "}⏎{"level":"warn","error":"unknown mode \\"foo\\""}
          1   | no local name "a"   | er":"embed/etcd.go:428"}⏎{"level":"fatal","error":"no local name \\"a\\"","stacktrace":"main.main\\n"}
          1   | tocommit(9) is out of range | {"level":"warn","error":"refused"}⏎panic: tocommit(9) is out of range⏎⏎goroutine 131
          1   | | go.etcd.io/etcd/server/v3/storage/backend.New(...)⏎backend.go:167
          137 | | {"level":"warn","error":"timeout"}
          0   | | {"level":"warn","error":"timeout"}
          1   | |
          """)
  @DisplayName(
      "of a crash is etcd's last error without the log around it, unless a signal ended it")
  void crashed(int code, String cause, String log) {
    String message = Serialization.asJson(log).replace("⏎", "\\n");
    String exit = "exitCode: %d, message: %s".formatted(code, message);
    pod("node-1", "state: {waiting: {}}, lastState: {terminated: {" + exit + "}}");

    assertThat(causes("demo-0").get("demo-0")).isEqualTo(cause);
  }

  @ParameterizedTest
  @CsvSource({
    "parse https://root:hunter2@etcd:2379: no host, parse https://***@etcd:2379: no host",
    "bad --discovery-password=hunter2 given, bad --discovery-password=*** given",
    "mount -o user=a;PASSWORD=hunter2 failed, mount -o user=a;PASSWORD=*** failed",
    "header Authorization: Bearer hunter2, header Authorization: Bearer ***",
    "token eyJhbGciOi.hunter2.x refused, token *** refused",
    "bad key -----BEGIN PRIVATE KEY----- hunter2 -----END PRIVATE KEY----- here, bad key -----BEGIN *** here",
    "bad key -----BEGIN PRIVATE KEY----- hunter2, bad key -----BEGIN ***",
    "volume \"server-secret\" : secret \"tls\" not found, volume \"server-secret\" : secret \"tls\" not found",
    "exceeded quota: a; used: limits.cpu=3, exceeded quota: a; used: limits.cpu=3"
  })
  @DisplayName("is quoted without secrets, and otherwise unchanged")
  void secrets(String said, String told) {
    assertThat(Causes.quote(said)).isEqualTo(told);
  }

  @Test
  @DisplayName("is quoted in one line that a terminal only prints, and in 250 characters at most")
  void oneLine() {
    assertThat(Causes.quote("\u001b[2Jfirst\n\tsecond\u202e \u0000third\r\n"))
        .isEqualTo("[2Jfirst second third");
    assertThat(Causes.quote("x".repeat(250))).doesNotContain("…");
    assertThat(Causes.quote("x".repeat(251))).hasSize(250).endsWith("x…");
  }

  private Map<String, String> causes(String... wanted) {
    return new Causes(new StatefulSet(), object -> events).of(Set.of(wanted), pods, claims);
  }

  private void event(String type, String reason, int second, String message) {
    String fields = "type: %s, reason: %s, lastTimestamp: '2026-01-31T12:00:0%dZ', message: '%s'";
    events.add(parse(Event.class, fields, type, reason, second, message));
  }

  private void pod(String node, String etcd) {
    String fields =
        """
        metadata: {name: demo-0}, spec: {nodeName: %s, containers: [{name: etcd}]},
        status: {containerStatuses: [{name: etcd, %s}]}
        """;
    pods = Map.of("demo-0", parse(Pod.class, fields, node, etcd));
  }
}
