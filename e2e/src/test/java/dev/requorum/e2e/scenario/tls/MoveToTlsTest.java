package dev.requorum.e2e.scenario.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.RetryingClient;
import dev.requorum.e2e.stage.Scenario;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Scenario.ASSURANCE)
@DisplayName("A cluster in plain text that is given spec.tls")
class MoveToTlsTest extends Scenario {
  @BeforeEach
  void startInPlainText() {
    useOperator(Map.of("CA_OVERLAP", "5s"));
    start(PLAIN_TEXT);
  }

  @Test
  @DisplayName(
      "serves only over TLS in the end, and a client that tries each member loses no write")
  void moves() {
    EtcdHttpClient plain = EtcdHttpClient.inPlainText();
    try (RetryingClient writer = new RetryingClient(cluster, () -> plain)) {
      cluster.change("tls: {}");
      cluster.awaitMessage("CertificatesValid", "Clients can use http:// and https:// URLs until ");
      writer.assertNoWriteFailed();
    }
    try (RetryingClient writer = new RetryingClient(cluster)) {
      cluster.await("it has moved", this::hasMoved);
      writer.assertNoWriteFailed();
    }

    assertThatThrownBy(() -> plain.put(member(0), "hello", "stranger"))
        .hasCauseInstanceOf(IOException.class);
    assertThatThrownBy(() -> cluster.change(PLAIN_TEXT))
        .hasMessageContaining("spec.tls cannot be removed");
    assertThat(cluster.attempts()).isZero();
  }

  @ParameterizedTest(name = "is rebuilt by {0} if it loses a majority when a member listens on {1}")
  @CsvSource({
    "Restore, 'https://0.0.0.0:2379,http://0.0.0.0:2379'",
    "ForceNewCluster, https://0.0.0.0:2379"
  })
  void majorityLost(String strategy, String urls) {
    String option = "--listen-client-urls=" + urls;
    Baseline before = Baseline.of(cluster, 0);
    cluster.change("tls: {}, recovery: {strategy: " + strategy + "}");
    cluster.await("a member has restarted with " + option, () -> whoHas(option).contains(true));
    assertThat(member(0).container().getArgs()).doesNotContain(option);

    cluster.loseDisks(List.of(1, 2));

    cluster.awaitPhase("Completed");
    cluster.await("it has moved", this::hasMoved);
    before.assertRecovered();
    EtcdHttpClient.of(cluster).put(member(0), "hello", "world");
  }

  private boolean hasMoved() {
    return !cluster.condition("CertificatesValid").getMessage().contains("http://")
        && !whoHas("--peer-client-cert-auth").contains(false)
        && cluster.isHealthy()
        && !member(0).etcdctl("member", "list").contains("http://");
  }

  private List<Boolean> whoHas(String option) {
    return cluster.each(member -> member.container().getArgs().contains(option));
  }
}
