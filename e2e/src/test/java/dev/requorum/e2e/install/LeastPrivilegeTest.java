package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.KeysOnDemand;
import dev.requorum.e2e.fixture.RestoreOnDemand;
import dev.requorum.e2e.fixture.ShippedManifest;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.CertManager;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.AuditLog;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.resources.api.EtcdUser;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@DisplayName("The rights that the operator is installed with")
class LeastPrivilegeTest extends Scenario {
  /** Needed, although the audit log of this scenario shows no such request. */
  private static final Set<String> NEEDED_BESIDES =
      Set.of(
          // by the admission plugin OwnerReferencesPermissionEnforcement, if it is enabled
          "update operator.etcd.io/etcdclusters/finalizers",
          "update operator.etcd.io/etcdusers/finalizers",
          // before a cluster without volumes is restored from a backup (BackupTest)
          "list /persistentvolumes",
          // by the API server, if a server-side apply creates the object
          "create /configmaps",
          "create /podtemplates",
          "create /services",
          "create networking.k8s.io/networkpolicies",
          "create policy/poddisruptionbudgets");

  private static final String ON_DELETED_NODE =
      """
      spec: {nodeAffinity: {required: {nodeSelectorTerms: [
        matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [deleted]}]]}}}""";

  @Test
  @Tag("S09")
  @Tag("O03")
  @DisplayName("are exactly those that it uses over a cluster's life")
  void neitherMoreNorLess() {
    Set<String> granted = granted();
    recover();
    loseVolumeWithItsNode();
    changeEverything();
    askForKeys();
    new TestUser(another("none"), "lost").apply().awaitReason("NoClusterForUser");
    if (CertManager.isBuilt()) {
      haveCertificatesIssued();
    } else {
      granted.removeIf(right -> right.contains(" cert-manager.io/"));
    }

    List<AuditLog.Request> requests = AuditLog.of(namespace, "requorum");
    assertThat(requests).noneMatch(AuditLog.Request::refused);
    Set<String> used = new TreeSet<>();
    requests.forEach(request -> used.add(request.verb() + " " + request.resource()));
    used.remove("create authorization.k8s.io/selfsubjectaccessreviews"); // everybody may
    assertThat(used).doesNotContainAnyElementsOf(NEEDED_BESIDES);
    assertThat(Sets.union(used, NEEDED_BESIDES)).hasSameElementsAs(granted);
  }

  private void recover() {
    // With another class, admission forbids larger claims, which looks like a missing right.
    start("storageSpec: {storageClassName: growing, volumeSizeRequest: 1Gi}");
    operator().replace();
    cluster.loseDisks(List.of(1, 2));
    cluster.awaitCompleted();
    cluster.acknowledgeLoss();
    cluster.await(
        "nothing is kept", () -> member(0).claimAnnotation(ClaimAnnotations.KEPT).isEmpty());
  }

  private void loseVolumeWithItsNode() {
    String formerId = member(1).status().memberId();
    var volume = member(1).volume();
    Yaml.patch(volume, ON_DELETED_NODE);
    member(1).pod().delete();
    member(1).awaitReplaced(formerId);
    assertThat(cluster.awaitEvents("MemberReplaced"))
        .anyMatch(event -> event.getMessage().contains(volume.require().getMetadata().getName()));
    assertThat(volume.require().getSpec().getPersistentVolumeReclaimPolicy()).isEqualTo("Retain");
    assertThat(cluster.attempts()).isEqualTo(1);
  }

  private void changeEverything() {
    String pod = member(0).podUid();
    cluster.change("etcdOptions: [--snapshot-count=5000], networkPolicy: {}");
    cluster.await("members restart", () -> !member(0).podUid().equals(pod) && cluster.isHealthy());
    client.services().withName("demo").delete();
    cluster.change("size: 1, tls: {providerCfg: {autoCfg: {commonName: another}}}");
    cluster.awaitHealthy();
    // The new member cannot use the claim of the former one.
    cluster.change("size: 2, networkPolicy: null");
    cluster.awaitHealthy();
    cluster.await("its Service is back", () -> client.services().withName("demo").get() != null);

    // Larger volumes need a new StatefulSet. The pod of the backup waits for its claim.
    cluster.change("storageSpec: {volumeSizeRequest: 1025Mi}, " + BackupOnDemand.TO_CLAIM);
    new BackupOnDemand(cluster).request("Running");
    new RestoreOnDemand(cluster, "back").ask("revision: 1").await("Checking");
  }

  private void askForKeys() {
    cluster.change("auth: {}");
    var keys = new KeysOnDemand(cluster, "keys").ask("prefix: /a/, revision: 1");
    var user = client.resources(EtcdUser.class).withName(keys.podName());
    cluster.await("the request has a user", () -> user.get() != null);
    cluster.change("backup: null");
    cluster.await("the user of the failed request is deleted", () -> user.get() == null);
  }

  private void haveCertificatesIssued() {
    CertManager.require(site);
    var issued = another("issued");
    issued.start("size: 1", CertManager.ISSUED);
    issued.change("tls: {providerCfg: {certManagerCfg: {commonName: another}}}");
    var certificate =
        client
            .genericKubernetesResources("cert-manager.io/v1", "Certificate")
            .withName("issued-server-tls");
    issued.await(
        "it asks again", () -> "another".equals(certificate.require().get("spec", "commonName")));
    issued.change("auth: {}");
    TestUser user = new TestUser(issued, "shop").apply("login: Certificate").awaitReady();
    new UserClient(user).put("shop/order", "1");
    var certificates = client.genericKubernetesResources("cert-manager.io/v1", "Certificate");
    int withUser = certificates.list().getItems().size();
    user.resource().delete();
    issued.await(
        "the Certificate of the user is deleted",
        () -> certificates.list().getItems().size() < withUser);
  }

  private Set<String> granted() {
    List<PolicyRule> rules = new ArrayList<>();
    for (var object : ShippedManifest.objects(site.client())) {
      if (!"operator".equals(object.getMetadata().getLabels().get("app.kubernetes.io/component"))) {
        continue;
      }
      if (object instanceof ClusterRole role) {
        rules.addAll(role.getRules());
      } else if (object instanceof Role role) {
        rules.addAll(role.getRules());
      }
    }
    Set<String> rights = new TreeSet<>();
    for (PolicyRule rule : rules) {
      Lists.cartesianProduct(rule.getVerbs(), rule.getApiGroups(), rule.getResources())
          .forEach(
              right -> rights.add("%s %s/%s".formatted(right.get(0), right.get(1), right.get(2))));
    }
    return rights;
  }
}
