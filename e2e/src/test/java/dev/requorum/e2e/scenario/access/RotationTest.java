package dev.requorum.e2e.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.access.SecretRotation;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.stage.CertManager;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("A03")
@Tag(Scenario.ASSURANCE)
@DisplayName("After a leak,")
class RotationTest extends Scenario {
  private static final String AUTH = "auth: {}, recovery: {coolDown: 1s}";

  private Credentials credentials;

  @BeforeEach
  void shortOverlap() {
    useOperator(Map.of("CA_OVERLAP", "10s"));
    credentials = new Credentials(cluster);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {TLS, PLAIN_TEXT})
  @DisplayName(
      "a rotation ends all former secrets and fails no write, though the operator dies in each step. Backups and the log go on")
  void rotates(String tls) {
    BackupBucket bucket = new BackupBucket(site.world(), namespace, false);
    afterTest(bucket::close);
    // It has a client of its own, and keeps as much history as a log needs.
    startUnused(tls, AUTH, "etcdOptions: [--bcrypt-cost=4], compaction: {keep: 10m}");
    TestUser user = new TestUser(cluster, "shop").apply().awaitReady();
    TestUser writer = new TestUser(cluster, "writer").apply().awaitReady();

    LogInBucket log = new LogInBucket(cluster, bucket);
    List<Map<String, String>> former = leaked(user);
    String formerKey = credentials.tokenKey();

    RereadingClient writing = new RereadingClient(writer);
    try (writing) {

      log.begin(Duration.ofSeconds(1));
      Instant asked = Instant.now();
      credentials.rotate();
      for (SecretRotation.Step step : SecretRotation.Step.values()) {
        awaitStep(step);
        operator().kill();
        operator().start();
      }
      credentials.awaitRotated();
      log.awaitStored();
      assertThat(Instant.parse(cluster.status().rotation.since)).isBetween(asked, Instant.now());
    }

    assertThat(cluster.condition("SecretsRotated").getMessage())
        .isEqualTo("The former secrets stopped working by %s.", cluster.status().rotation.since);
    assertRefused(former);
    assertRefused(List.of(credentials.tokenOf(formerKey)));
    assertThat(credentials.secret("-auth")).doesNotContainKey("former.keys");
    assertThat(new BackupOnDemand(cluster).make()).isPositive();
    assertThat(cluster.attempts()).isZero();
  }

  private void awaitStep(SecretRotation.Step step) {
    cluster.await(
        "the rotation has reached " + step,
        () ->
            cluster
                .resource()
                .require()
                .rotation()
                .filter(its -> its.step().compareTo(step) >= 0)
                .isPresent());
  }

  @Test
  @DisplayName(
      "a restore of an older backup brings no former login back, even before the operator looks")
  void olderBackup() {
    startUnused(PLAIN_TEXT, AUTH, "size: 1, etcdOptions: [--bcrypt-cost=4]"); // It cannot log in.
    TestUser user = new TestUser(cluster, "shop").apply().awaitReady();
    new UserClient(user).put("shop/key", "before");
    new BackupOnDemand(cluster).makeOnClaim();
    List<Map<String, String>> former = leaked(user);
    credentials.rotate();
    credentials.awaitRotated();

    cluster.loseAllDisks();
    cluster.await("the data is restored", () -> "Adopt".equals(cluster.recovery().step));
    cluster.await("the member has a pod", () -> member(0).pod().get() != null);
    operator().kill();

    cluster.await("the member serves", () -> Readiness.isPodReady(member(0).pod().require()));
    assertRefused(former);
    operator().start();
    cluster.awaitCompleted();
    cluster.await("today's login works", () -> new UserClient(user).mayRead("shop/key"));
    assertThat(new UserClient(user).get("shop/key")).contains("before");
    assertThat(credentials.client(credentials.administrator()).mayRead("shop/key")).isTrue();
    assertRefused(former);
  }

  @Test
  @DisplayName("deleting <name>-auth gives a new key and password, also while the operator is away")
  void deletedSecret() {
    startUnused(PLAIN_TEXT, AUTH, "etcdOptions: [--bcrypt-cost=4]"); // It cannot log in.
    cluster.awaitCondition("AuthenticationOn", "True");
    for (boolean away : List.of(false, true)) {
      Map<String, String> administrator = credentials.administrator();
      String key = credentials.tokenKey();
      List<String> pods = cluster.each(TestMember::podUid);
      if (away) {
        operator().kill();
      }

      client.secrets().withName("demo-auth").delete();
      cluster.annotate("look", "again-" + away);
      operator().start();

      cluster.await(
          "all members have restarted",
          () ->
              Collections.disjoint(pods, cluster.each(TestMember::podUid)) && cluster.isHealthy());
      assertRefused(List.of(administrator, credentials.tokenOf(key)));
      assertThat(credentials.client(credentials.administrator()).mayRead("any")).isTrue();
    }
    assertThat(cluster.attempts()).isZero();
  }

  @Test
  @DisplayName("a rotation replaces the CA that cert-manager made for the cluster")
  void ownCaOfCertManager() {
    CertManager.require(site);
    start(CertManager.ISSUED, AUTH, "size: 1");
    TestUser user = new TestUser(cluster, "shop").apply("login: Certificate").awaitReady();
    List<Map<String, String>> former = leaked(user);

    RereadingClient writing = new RereadingClient(user);
    try (writing) {
      credentials.rotate();
      credentials.awaitRotated();
    }

    assertRefused(former);
  }

  @Test
  @DisplayName("a rotation with a shared issuer ends when the owner has named one with another CA")
  void sharedIssuer() {
    CertManager.require(site);
    start(issuedByNew("first"), AUTH, "size: 1");
    TestUser user = new TestUser(cluster, "shop").apply("login: Certificate").awaitReady();
    List<Map<String, String>> former = leaked(user);
    credentials.rotate();
    cluster.awaitEvents("NewCaNeeded");
    assertThat(cluster.awaitMessage("SecretsRotated", "Name an issuer").getStatus())
        .isEqualTo("False");

    cluster.change(issuedByNew("second"));

    credentials.awaitRotated();
    assertRefused(former);
    assertThat(new UserClient(user).mayRead("shop/key")).isTrue();
  }

  private String issuedByNew(String name) {
    client.resource(new OtherCa(name).secret(name)).create();
    apply(
        "---\n{apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: %1$s}, spec: {ca: {secretName: %1$s}}}",
        name);
    return CertManager.ISSUED.replace("ClusterIssuer", "Issuer").replace("selfsigned", name);
  }

  private List<Map<String, String>> leaked(TestUser user) {
    return credentials.hasTls()
        ? List.of(
            user.files(),
            credentials.sharedCertificate(),
            credentials.secret("-peer-tls"),
            credentials.secret("-server-tls"))
        : List.of(user.files(), credentials.administrator());
  }

  private void assertRefused(List<Map<String, String>> logins) {
    assertThat(logins)
        .allSatisfy(
            files ->
                assertThat(new Visitor(cluster, files).visit()).startsWith("refused", "refused"));
  }
}
