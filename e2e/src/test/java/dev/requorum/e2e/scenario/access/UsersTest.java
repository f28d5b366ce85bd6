package dev.requorum.e2e.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.ShippedManifest;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InOrder
@Tag("A04")
@DisplayName("A cluster over TLS that is in use")
class UsersTest extends Scenario {

  private String apps;
  private TestUser shop;
  private TestUser portal;

  @BeforeAll
  void startCluster() {
    apps = site.createNamespace(namespace + "-apps");
    ShippedManifest.grantRights(site, apps);
    site.client(apps)
        .rbac()
        .roleBindings()
        .withName("requorum-clusters")
        .accept(binding -> binding.getSubjects().get(0).setNamespace(namespace));
    useOperator(Map.of("WATCH_NAMESPACES", namespace + "," + apps, "CA_OVERLAP", "5s"));
    start("recovery: {coolDown: 1s}", Application.compacting("--bcrypt-cost=4"));
    shop = new TestUser(cluster, apps, "shop");
    portal = new TestUser(cluster, "portal");
  }

  @AfterAll
  void deleteApps() {
    site.deleteNamespace(apps);
  }

  @Test
  @Order(1)
  @Tag(PREREQUISITE)
  @Tag("A03")
  @DisplayName(
      "turns authentication on, and closes its gateway. Clients with the shared certificate go on")
  void turnsOn() {

    assertThat(portal.apply().awaitReason("NoClusterForUser")).contains("spec.auth");

    cluster.change("auth: {}");

    cluster.awaitCondition("AccessEnforced", "True");
    cluster.awaitHealthy();
    assertThat(member(0).etcdctl("auth", "status")).contains("Authentication Status: true");
    applications.awaitWrites();
  }

  @Test
  @Order(2)
  @Tag(PREREQUISITE)
  @DisplayName("has users in another namespace only on the prefixes that it allows")
  void otherNamespace() {
    assertThat(shop.apply("login: Certificate").awaitReason("UserNotAllowed"))
        .contains("spec.auth.namespaces");
    assertThat(shop.secret().get()).isNull();

    cluster.change("auth: {namespaces: [{name: %s, prefixes: [shop/]}]}".formatted(apps));

    UserClient its = new UserClient(shop.awaitReady());
    its.put("shop/order", "1");
    assertThat(its.mayRead("application/key")).isFalse();
    assertThat(its.files())
        .containsEntry("endpoint", "https://demo-client.%s.svc:2379".formatted(namespace))
        .doesNotContainKey("password");

    shop.apply("login: Certificate, access: [{prefix: sho, permission: Read}]")
        .awaitReason("UserNotAllowed");
    assertThat(its.mayRead("shop/order")).isFalse();

    shop.apply("login: Certificate, access: [{prefix: shop/, permission: Read}]").awaitReady();
    assertThat(its.get("shop/order")).contains("1");
    assertThatThrownBy(() -> its.put("shop/order", "2")).hasMessageContaining("permission denied");
  }

  @Test
  @Order(3)
  @Tag(PREREQUISITE)
  @DisplayName(
      "gives a user with a password a certificate that opens neither the peer port nor the HTTP gateway")
  void password() {
    new UserClient(portal.awaitReady()).put("portal/key", "1");

    EtcdHttpClient.of(portal).assertRefusedAtPeerPort(member(0));
    assertThatThrownBy(() -> EtcdHttpClient.of(portal).put(member(0), "shop/order", "2"))
        .hasMessageContaining("404");
  }

  @Test
  @Order(4)
  @DisplayName("gives the keys of a Secret other names, and takes no Secret of another owner")
  void secrets() {
    apply(
        "---\n{apiVersion: v1, kind: Secret, metadata: {name: taken-etcd}, stringData: {password: mine}}");
    TestUser taken = new TestUser(cluster, "taken").apply();
    TestUser renamed =
        new TestUser(cluster, "renamed")
            .apply("login: Certificate, secret: {keys: {tls.crt: etcd-client.crt}}");

    taken.awaitReason("NameTaken");
    assertThat(taken.files()).isEqualTo(Map.of("password", "mine"));
    assertThat(member(0).etcdctl("user", "list")).doesNotContain("taken.");
    assertThat(renamed.awaitReady().files())
        .containsKeys("etcd-client.crt", "tls.key")
        .doesNotContainKey("tls.crt");
  }

  @Test
  @Order(5)
  @DisplayName(
      "writes a Secret again that was damaged or deleted: at once if the EtcdUser is annotated, and else by itself")
  void rewritten() {
    TestUser user = new TestUser(cluster, "careless").apply();
    UserClient before = new UserClient(user.awaitReady());
    user.secret()
        .accept(
            secret ->
                secret.setStringData(
                    Map.of(
                        "tls.key", "-----BEGIN PRIVATE KEY-----\n%\n-----END PRIVATE KEY-----\n")));
    Yaml.patch(user.resource(), "metadata: {annotations: {look: once}}");
    cluster.await("it has a new key", () -> new UserClient(user).mayRead("careless/key"));
    assertThat(user.files()).containsEntry("password", before.files().get("password"));

    user.secret().delete();

    cluster.await("it has a new login", () -> new UserClient(user).mayRead("careless/key"));
    assertThat(before.mayRead("careless/key")).isFalse();
    assertThat(
            new UserClient(
                    cluster,
                    Credentials.only(before.files(), "endpoint", "ca.crt", "tls.crt", "tls.key"))
                .mayRead("careless/key"))
        .isFalse();
  }

  @Test
  @Order(6)
  @Tag("A01")
  @DisplayName(
      "is restored from a backup without its sessions, and with the users that the resources name by then")
  void restored() {
    TestUser former = new TestUser(cluster, "former").apply();
    UserClient formerClient = new UserClient(former.awaitReady());
    UserClient holder = new UserClient(portal);
    long session = holder.putLeased("portal/lock", Duration.ofMinutes(10));
    long event = holder.putLeased("portal/event", Duration.ofHours(1));
    new BackupOnDemand(cluster).makeOnClaim();
    former.resource().delete();
    cluster.await("the access has ended", () -> !formerClient.mayRead("former/key"));
    UserClient later = new UserClient(new TestUser(cluster, "later").apply().awaitReady());

    cluster.loseAllDisks();

    cluster.awaitCompleted();
    assertThat(holder.renew(session)).isFalse();
    assertThat(holder.get("portal/lock")).isEmpty();
    assertThat(holder.renew(event)).isTrue();
    assertThat(holder.get("portal/event")).isPresent();
    assertThat(cluster.recovery().restore.endedSessions).isPositive();
    assertThat(cluster.recovery().dataLoss.message)
        .containsPattern("[0-9]+ sessions? (was|were) ended");
    cluster.await(
        "the Secret tells of it",
        () -> !portal.files().get("rebuild").equals(holder.files().get("rebuild")));
    cluster.await("the later user is back", () -> later.mayRead("later/key"));
    assertThat(formerClient.mayRead("former/key")).isFalse();
    applications.awaitWrites();
  }

  @Test
  @Order(7)
  @Tag(ASSURANCE)
  @DisplayName("gives its users certificates of a new CA")
  void newAuthority() {
    Map<String, String> before = shop.files();

    cluster.annotate(EtcdCluster.ROTATE_CA, Instant.now().toString());

    cluster.awaitMessage("CertificatesValid", "step 2 of 3");
    cluster.await(
        "the former CA is gone",
        () ->
            !cluster.condition("CertificatesValid").getMessage().contains("being replaced")
                && cluster.isHealthy()
                && !shop.files().get("ca.crt").contains(before.get("ca.crt")));
    assertThat(new UserClient(shop).get("shop/order")).contains("1");
    assertThatThrownBy(() -> new UserClient(cluster, before).get("shop/order"))
        .hasMessageContaining("UNAVAILABLE");
  }

  @Test
  @Order(8)
  @Tag(ASSURANCE)
  @Tag("A03")
  @DisplayName("stops asking clients for certificates, and still asks peers for them")
  void withoutCertificates() {
    applications.of(cluster).logInWith(new TestUser(cluster, "application").apply().awaitReady());
    List<String> pods = cluster.each(TestMember::podUid);

    cluster.change("auth: {clientCertificates: false}");

    cluster.await(
        "all members have restarted",
        () -> Collections.disjoint(pods, cluster.each(TestMember::podUid)) && cluster.isHealthy());
    assertThat(portal.files()).containsKey("ca.crt").doesNotContainKey("tls.crt");
    EtcdHttpClient.of(portal).assertGatewayNeedsLogin(portal);
    EtcdHttpClient.of(portal).assertRefusedAtPeerPort(member(0));
    assertThat(shop.awaitReason("UserNotAllowed")).contains("spec.login must be Password");
    applications.awaitWrites();
    cluster.client().resources(EtcdBackup.class).delete();
    assertThat(new BackupOnDemand(cluster).makeOnClaim()).isPositive();
  }
}
