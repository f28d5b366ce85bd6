package dev.requorum.e2e.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.ShippedManifest;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.RetryingClient;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.resources.api.EtcdCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InOrder
@Order(1)
@DisplayName("A cluster over TLS")
class TlsTest extends Scenario {
  private static final List<Integer> LOST = List.of(0, 2);

  @BeforeAll
  void startCluster() {
    useOperator(Map.of("CA_OVERLAP", "5s"));
    start("recovery: {coolDown: 1s}");
  }

  @Test
  @Order(1)
  @DisplayName("serves clients with a certificate of its CA, and nobody else, on both ports")
  void clients() {
    another("other").start(TLS, "size: 1");
    afterTest(another("other")::delete);

    EtcdHttpClient.assertServesOnlyItsClients(cluster, another("other"));
  }

  @Test
  @Order(2)
  @DisplayName("gets another CA, and a client that tries each member sees no failed write")
  void newAuthority() {
    try (RetryingClient writer = new RetryingClient(cluster)) {
      replaceAuthority(() -> {});
      writer.assertNoWriteFailed();
    }
  }

  @Test
  @Order(3)
  @Tag(ASSURANCE)
  @Tag("S12")
  @DisplayName("is rebuilt, with ForceNewCluster, if it loses a majority while its CA is replaced")
  void majorityLostMeanwhile() {
    cluster.change(FORCED);
    Baseline before = Baseline.of(cluster, 1);

    replaceAuthority(() -> cluster.loseDisks(LOST));

    before.assertRecovered();
    EtcdHttpClient.of(cluster).put(member(0), "hello", "again");
    cluster.change("recovery: {strategy: Restore}");
  }

  private void replaceAuthority(Runnable betweenRestarts) {
    String former = authority();
    cluster.annotate(EtcdCluster.ROTATE_CA, Instant.now().toString());
    cluster.awaitMessage("CertificatesValid", "step 2 of 3");
    betweenRestarts.run();
    cluster.await(
        "all members have restarted without the former CA",
        () ->
            !authority().equals(former)
                && !cluster.condition("CertificatesValid").getMessage().contains("being replaced")
                && cluster.isHealthy());
  }

  private String authority() {
    return cluster.certificate("ca").require().getData().get("tls.crt");
  }

  @Test
  @Order(4)
  @Tag(ASSURANCE)
  @DisplayName("is not rebuilt when all certificates have expired, and is healed by new ones")
  void expired() throws Exception {
    int attempts = cluster.attempts();
    String identity = cluster.identity();
    var rights = client.rbac().roles().withName("requorum-clusters");
    rights.accept(
        role -> role.getRules().removeIf(rule -> rule.getResources().contains("secrets")));

    Instant end = Instant.now().plusSeconds(20);
    new ShortCertificates(cluster).expireAt(end);
    cluster.await("they have expired", () -> Instant.now().isAfter(end));
    cluster.members().forEach(member -> member.local().kill());
    cluster.awaitMessage("RecoveryBlocked", "its certificate has expired");
    assertNoRebuildFor(LONG_ENOUGH.multipliedBy(2));
    ShippedManifest.grantRights(site, namespace);

    cluster.awaitHealthy();
    assertThat(cluster.attempts()).isEqualTo(attempts);
    assertThat(cluster.identity()).isEqualTo(identity);
  }

  @Test
  @Order(5)
  @Tag("S01")
  @Tag(ASSURANCE)
  @DisplayName("with users, as docs/certificates.md sets them up, is rebuilt")
  void withUsers() {
    // etcdctl uses the certificate of the members, which is that of the user demo.
    for (String user : List.of("root", "requorum", "demo")) {
      member(1).etcdctl("user", "add", user, "--no-password");
      member(1).etcdctl("user", "grant-role", user, "root");
    }
    member(1).etcdctl("auth", "enable");
    Baseline before = Baseline.of(cluster, 1);

    cluster.loseDisks(LOST);

    before.assertRecovered();
  }

  @Test
  @Order(6)
  @Tag(ASSURANCE)
  @DisplayName("keeps its last member running if the operator's user may not add members")
  void denied() {
    int attempts = cluster.attempts();
    member(1).etcdctl("user", "revoke-role", "requorum", "root");

    keepDeleting(LOST);

    cluster.awaitMessage("RecoveryBlocked", "permission denied");
    assertThat(cluster.attempts()).isEqualTo(attempts);
    assertThat(member(1).read("six/")).hasSize(6);
  }
}
