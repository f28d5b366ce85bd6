package dev.requorum.resources.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.Manifests;
import dev.requorum.ports.Reason;
import dev.requorum.resources.status.Finding;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.status.Turns;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The NetworkPolicy of the members, in a real API server,")
class NetworkPoliciesTest extends ObjectsFixture {

  private static final String ALWAYS =
      """
      podSelector: {matchLabels: {app: demo, controller: demo}}, policyTypes: [Ingress], ingress: [
        {ports: [{protocol: TCP, port: 2379}, {protocol: TCP, port: 2380}, {protocol: TCP, port: 2381}], from: [
          podSelector: {matchLabels: {app: demo, controller: demo}},
          {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ops}},
           podSelector: {matchLabels: {app.kubernetes.io/name: requorum, app.kubernetes.io/component: operator}}}]},
        {ports: [{protocol: TCP, port: 2379}], from: [
          podSelector: {matchLabels: {app.kubernetes.io/name: requorum, app.kubernetes.io/component: backup, app.kubernetes.io/instance: demo}},
          podSelector: {matchLabels: {operator.etcd.io/restore: demo}},
          podSelector: {matchLabels: {app.kubernetes.io/name: requorum, app.kubernetes.io/component: log, app.kubernetes.io/instance: demo}},
          podSelector: {matchLabels: {app.kubernetes.io/name: requorum, app.kubernetes.io/component: keys, app.kubernetes.io/instance: demo}}]}, %s]""";

  private Instant now = Turns.AT;
  private NetworkPolicies policies = startedWith(operator);

  @Test
  @DisplayName("admits whom the manifest names, and no other clients if it names none")
  void followsTheManifest() {
    ask(
        "networkPolicy: {clients: [namespaceSelector: {}], metrics: [ipBlock: {cidr: 192.0.2.0/24}]}");
    assertThat(reconcile().isCalm()).isTrue();
    assertAdmitsAlso(
        """
        {ports: [{protocol: TCP, port: 2379}], from: [namespaceSelector: {}]},
        {ports: [{protocol: TCP, port: 2381}], from: [ipBlock: {cidr: 192.0.2.0/24}]}""");

    ask("networkPolicy: {clients: []}");
    reconcile();
    assertAdmitsAlso("");
  }

  @Test
  @DisplayName(
      "is removed when it is no longer asked for, also by an operator that has just started")
  void removed() {
    for (NetworkPolicies remover : List.of(policies, startedWith(operator))) {
      ask("networkPolicy: {}");
      reconcile();
      assertThat(Ownership.isOwned(cluster, stored().require())).isTrue();

      ask("size: 3");
      remover.reconcile(cluster, Turns.healthy().report());
      assertThat(stored().get()).isNull();
    }
  }

  @Test
  @DisplayName("is restored after an hour if it was changed or deleted")
  void restored() {
    ask("networkPolicy: {}");
    reconcile();
    edit(stored().require(), policy -> policy.getSpec().getIngress().get(0).setFrom(List.of()));
    assertThat(policies.isDue(cluster)).isFalse();

    now = now.plusSeconds(3601);
    assertThat(policies.isDue(cluster)).isTrue();
    reconcile();
    assertAdmitsAlso("");
    assertThat(policies.isDue(cluster)).isFalse();

    stored().delete();
    reconcile();
    assertAdmitsAlso("");
  }

  @Test
  @DisplayName("of another owner is neither changed nor removed")
  void foreign() {
    world.add(namespace, NetworkPolicy.class, "demo-members", "spec: {podSelector: {}}");
    edit(stored().require(), policy -> policy.getMetadata().setLabels(Ownership.selector(cluster)));
    NetworkPolicy before = stored().require();

    assertThat(reconcile().isCalm()).isTrue();
    ask("networkPolicy: {}");
    assertRefused(Reason.NAME_TAKEN, "demo-members");
    assertThat(stored().get()).isEqualTo(before);
  }

  @Test
  @DisplayName("needs no right unless a cluster asks for it")
  void withoutTheRight() {
    try (KubernetesClient earlier = world.as("earlier-release")) {
      policies = startedWith(earlier);
      StatusReport report = reconcile();
      assertThat(report.isCalm()).isTrue();
      assertThat(report.warnings()).isEmpty();
      now = now.plusSeconds(3601);
      assertThat(policies.isDue(cluster)).isFalse();

      ask("networkPolicy: {}");
      assertRefused(Reason.ACT_REFUSED, "spec.networkPolicy needs the right to get");
    }
  }

  @Test
  @DisplayName("is not written if Kubernetes refuses it, or if it would lock the operator out")
  void notWritten() {
    ask("networkPolicy: {clients: [ipBlock: {cidr: office}]}");
    assertRefused(Reason.ACT_REFUSED, "office");

    ask("networkPolicy: {}");
    policies = new NetworkPolicies(operator, () -> now, Optional.empty());
    assertRefused(Reason.ACT_REFUSED, "POD_NAMESPACE");
    assertThat(stored().get()).isNull();
  }

  private void assertAdmitsAlso(String rules) {
    assertThat(stored().require().getSpec())
        .isEqualTo(Manifests.parse(NetworkPolicySpec.class, ALWAYS, rules));
  }

  private void assertRefused(Reason reason, String words) {
    StatusReport report = reconcile();
    Finding progressing = report.finding(Finding.Type.PROGRESSING).orElseThrow();
    assertThat(progressing.reason()).isEqualTo(reason);
    assertThat(progressing.message()).contains(words);
    assertThat(report.warnings()).extracting(StatusReport.Warning::reason).containsExactly(reason);
  }

  private NetworkPolicies startedWith(KubernetesClient client) {
    return new NetworkPolicies(client, () -> now, Optional.of("ops"));
  }

  private StatusReport reconcile() {
    StatusReport report = Turns.healthy().report();
    policies.reconcile(cluster, report);
    return report;
  }

  private Resource<NetworkPolicy> stored() {
    return admin.resources(NetworkPolicy.class).inNamespace(namespace).withName("demo-members");
  }
}
