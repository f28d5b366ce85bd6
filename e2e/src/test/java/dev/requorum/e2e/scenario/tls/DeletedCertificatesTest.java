package dev.requorum.e2e.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.RetryingClient;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InOrder
@Tag(Scenario.ASSURANCE)
@DisplayName("A cluster whose CA is deleted")
class DeletedCertificatesTest extends Scenario {

  private Baseline before;

  @BeforeAll
  void startCluster() {
    useOperator(Map.of("CA_OVERLAP", "5s"));
    startUnused(PATIENT); // An application would not get over a CA that changes at once.
    before = Baseline.of(cluster, 0);
  }

  @Test
  @Order(1)
  @DisplayName("with all certificates gets another one in three steps, while the operator runs")
  void remembered() {
    String former = authority();
    delete("server", "peer", "client", "ca");
    cluster.awaitMessage("CertificatesValid", "being replaced");
    assertThat(authority()).isEqualTo(former);
    awaitOtherThan(former);
  }

  @Test
  @Order(2)
  @DisplayName("while the operator is away gets another one, and no write fails")
  void keyLost() {
    String former = authority();
    try (RetryingClient writer = new RetryingClient(cluster)) {
      deleteUnseen("ca");
      awaitOtherThan(former);
      writer.assertNoWriteFailed();
    }
  }

  @Test
  @Order(3)
  @DisplayName("with all certificates while the operator is away says so, and restarts its members")
  void allLost() {
    String former = authority();
    List<String> pods = cluster.each(TestMember::podUid);
    operator().kill();
    delete("server", "peer", "client", "ca");
    member(2).pod().delete();
    operator().start();

    awaitReason("CertificateUntrusted");
    operator().replace();
    awaitOtherThan(former);
    assertThat(cluster.each(TestMember::podUid)).doesNotContainAnyElementsOf(pods);
  }

  @Test
  @Order(4)
  @DisplayName("with the certificate of the peers while the operator is away serves again")
  void peerLost() {
    String former = authority();
    deleteUnseen("peer", "ca");
    awaitReason("CertificateUntrusted");
    awaitOtherThan(former);
  }

  @Test
  @Order(5)
  @DisplayName("says when certificates that it cannot renew end, and takes new ones from a human")
  void renewedByHand() throws Exception {
    Secret authority = cluster.certificate("ca").require();
    cluster.change("paused: true");
    deleteUnseen("ca");

    for (var end :
        List.of(
            Map.entry(Duration.ofHours(1), "CertificateEnding"),
            Map.entry(Duration.ofDays(300), "CertificatesValid"),
            Map.entry(Duration.ZERO, "CertificateExpired"),
            Map.entry(Duration.ofDays(300), "CertificatesValid"))) {
      new ShortCertificates(cluster, authority).expireAt(Instant.now().plus(end.getKey()));
      cluster.annotate("look", Instant.now().toString());
      awaitReason(end.getValue());
    }
    member(0).awaitWrites();
    cluster.change("paused: false");
    awaitOtherThan(authority.getData().get("tls.crt"));
  }

  private void delete(String... uses) {
    Stream.of(uses).forEach(use -> cluster.certificate(use).delete());
  }

  private void deleteUnseen(String... uses) {
    operator().kill();
    delete(uses);
    operator().start();
  }

  private void awaitReason(String reason) {
    cluster.await(reason, () -> cluster.condition("CertificatesValid").getReason().equals(reason));
  }

  private void awaitOtherThan(String former) {
    cluster.await(
        "all members have restarted with another CA alone",
        () ->
            !List.of("", former).contains(authority())
                && cluster.condition("CertificatesValid").getMessage().endsWith("or longer.")
                && !cluster.condition("CertificatesValid").getMessage().contains("being replaced")
                && cluster.condition("Ready").getStatus().equals("True"));
    before.assertNothingLost();
    EtcdHttpClient.of(cluster).put(member(0), "hello", "again");
  }

  private String authority() {
    return cluster.certificate("ca").require().getData().get("tls.crt");
  }
}
