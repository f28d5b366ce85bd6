package dev.requorum.e2e.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.stage.CertManager;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.OnAnySite;
import dev.requorum.e2e.stage.RetryingClient;
import dev.requorum.e2e.stage.Scenario;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnAnySite
@Tag(Scenario.ASSURANCE)
@DisplayName("A cluster with certificates of a real cert-manager")
class CertManagerTest extends Scenario {
  private static final String ISSUER =
      """
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata: {name: %1$s}
      spec: {ca: {secretName: %1$s-ca-issued}}
      """;

  @Test
  @Tag("S01")
  @DisplayName("is rebuilt when it loses its majority")
  void isRebuilt() {
    CertManager.require(site);
    start(CertManager.ISSUED);
    Baseline before = Baseline.of(cluster, 1);

    cluster.loseDisks(List.of(0, 2));

    before.assertRecovered();
  }

  @Test
  @DisplayName(
      "waits for its issuer, refuses strangers, and moves to another CA without a failed write")
  void followsItsIssuer() {
    assumeTrue(!Site.isCluster(), "the clients of this test need the local world");
    CertManager.require(site);
    useOperator(Map.of("CA_OVERLAP", "5s"));
    // As in the sample of etcd-operator, without volumes. Their CAs then serve as issuers.
    TestCluster second = another("second");
    another("first").start(CertManager.ISSUED, "storageSpec: null");
    second.start(CertManager.ISSUED, "storageSpec: null, size: 1");
    EtcdHttpClient.assertServesOnlyItsClients(another("first"), second);

    cluster.create(issuedBy("first"), PATIENT);
    assertThat(
            cluster.awaitMessage("Progressing", "Issuer first, which does not exist").getReason())
        .isEqualTo("CertificateNotIssued");
    apply(ISSUER, "first");
    cluster.awaitHealthy();

    apply(ISSUER, "second");
    try (RetryingClient writer = new RetryingClient(cluster)) {
      cluster.change(issuedBy("second"));
      cluster.awaitMessage("CertificatesValid", "another CA");
      cluster.await(
          "all members trust only the new CA",
          () ->
              !cluster.condition("CertificatesValid").getMessage().contains("another CA")
                  && cluster.isHealthy()
                  && trustedBy(cluster).equals(trustedBy(second)));
      writer.assertNoWriteFailed();
    }
  }

  private static String issuedBy(String issuer) {
    return CertManager.ISSUED.replace("ClusterIssuer", "Issuer").replace("selfsigned", issuer);
  }

  private static String trustedBy(TestCluster members) {
    return members.certificate("peer").require().getData().get("ca.crt");
  }
}
