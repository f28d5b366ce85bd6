package dev.requorum.e2e.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.application.UserClient;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InOrder
@Tag("A03")
@Tag(Scenario.ASSURANCE)
@DisplayName("A cluster in plain text that is in use")
class PasswordsTest extends Scenario {

  private static final List<Integer> LOST = List.of(0, 2);

  private TestUser user;

  @BeforeAll
  void startCluster() {

    start(
        PLAIN_TEXT,
        "recovery: {coolDown: 1s}",
        Application.compacting("--bcrypt-cost=4"),
        "version: " + Site.setting("ETCD_VERSION").orElse(TestCluster.VERSION));
    user = new TestUser(cluster, "application");
  }

  @Test
  @Order(1)
  @DisplayName("restarts its members before it turns authentication on")
  void turnsOn() {
    List<String> pods = cluster.each(TestMember::podUid);
    user.apply();

    cluster.change("auth: {}");

    cluster.awaitCondition("AuthenticationOn", "True");
    assertThat(cluster.each(TestMember::podUid)).doesNotContainAnyElementsOf(pods);
    applications.of(cluster).logInWith(user.awaitReady());
    applications.awaitWrites();
    assertThat(new UserClient(user).mayRead("six/key-1")).isFalse();
    EtcdHttpClient.inPlainText().assertGatewayNeedsLogin(user);
    cluster.awaitHealthy();
    assertThat(new BackupOnDemand(cluster).makeOnClaim()).isPositive();
  }

  @Test
  @Order(2)
  @Tag("A01")
  @DisplayName("is rebuilt by an operator that never saw its quorum, so that it could not log in")
  void rebuilt() {
    UserClient holder = new UserClient(user);
    long session = holder.putLeased("application/lock", Duration.ofMinutes(10));
    member(1).awaitSeen();
    operator().kill();
    keepDeleting(LOST);
    cluster.await("the quorum is lost", () -> !member(1).tryPut("probe", "1"));

    operator().start();

    cluster.awaitCompleted();
    assertThat(cluster.recovery().plan.survivor.basis).isEqualTo("Answered");
    assertThat(holder.renew(session)).isFalse();
    applications.awaitWrites();
  }

  @Test
  @Order(3)
  @Tag("A01")
  @DisplayName(
      "ends the sessions with ForceNewCluster, too, unless the manifest says that all leases stay")
  void forced() {
    UserClient holder = new UserClient(user);
    long session = holder.putLeased("application/lock", Duration.ofMinutes(10));
    cluster.change("recovery: {strategy: ForceNewCluster, endLeasesUpTo: 0s}");
    cluster.loseDisks(LOST);
    cluster.awaitCompleted();
    assertThat(holder.renew(session)).isTrue();

    cluster.change("recovery: {endLeasesUpTo: 10m}");
    cluster.loseDisks(LOST);

    cluster.awaitCompleted();
    assertThat(cluster.recovery().plan.strategy).isEqualTo("ForceNewCluster");
    assertThat(holder.renew(session)).isFalse();
  }

  @Test
  @Order(4)
  @DisplayName("moves to TLS with its users")
  void movesToTls() {
    cluster.change(TLS);
    cluster.awaitMessage("CertificatesValid", "http:// and https:// URLs until");
    EtcdHttpClient.inPlainText().assertGatewayNeedsLogin(user);
    cluster
        .statefulSet()
        .accept(
            set ->
                set.getMetadata()
                    .getAnnotations()
                    .put("operator.etcd.io/plain-text-until", Instant.now().toString()));

    cluster.await(
        "the members demand certificates",
        () ->
            cluster.members().stream()
                    .allMatch(
                        one ->
                            one.container().getArgs().stream()
                                .anyMatch(arg -> arg.startsWith("--advertise-client-urls=https")))
                && cluster.isHealthy());
    assertThat(user.files().get("endpoint")).startsWith("https://");
    assertThat(new UserClient(user).mayRead("application/key")).isTrue();
    applications.awaitWrites();
  }

  @Test
  @Order(5)
  @DisplayName("turns authentication off")
  void turnsOff() {
    cluster.change("auth: {enabled: false}");

    assertThat(cluster.awaitCondition("AuthenticationOn", "False").getReason())
        .isEqualTo("AuthenticationOff");
    assertThat(member(0).etcdctl("auth", "status")).contains("Authentication Status: false");
    user.awaitReason("NoClusterForUser");
  }
}
