package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.TestUser;
import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.Scenario;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("With the commands of the documentation, the owner of a cluster with tls and auth")
@OnRealNodes
@Tag(Scenario.ASSURANCE)
class ManualWithAuthTest extends ManualScenario {

  @Test
  @DisplayName("gives a user a new login, and begins a rotation")
  void afterLeak() throws Exception {
    start("size: 1, auth: {}");
    TestUser user = new TestUser(cluster, "patroni").apply().awaitReady();
    String first = user.files().get("username");

    terminal.type(shown("users.md", "delete secret").replace("-n databases", "-n " + namespace));

    cluster.await("it has a new login", () -> user.secret().get() != null);
    assertThat(user.files().get("username")).isNotEqualTo(first);

    assertThat(type("security.md", "requorum rotate")).contains("SecretsRotated");

    cluster.awaitMessage("SecretsRotated", "Step 2 of 4");
    assertThat(type("quorum-lost.md", "requorum explain")).contains("Step 2 of 4");
  }

  @ParameterizedTest(name = "clientCertificates: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName("saves a snapshot of a member without a quorum")
  void snapshot(boolean certificates) throws Exception {
    terminal.install("etcdctl-3.7.5");
    startUnused(
        PATIENT, "auth: {clientCertificates: %s}".formatted(certificates)); // It cannot log in.
    cluster.awaitCondition("AuthenticationOn", "True");
    keepDeleting(List.of(1, 2));
    cluster.awaitCondition("Available", "False");

    String said =
        terminal.type(
            "ln -s etcdctl-3.7.5 etcdctl; trap 'kill %1' EXIT\n"
                + shown("quorum-lost.md", "port-forward")
                + shown("quorum-lost.md", "ETCDCTL_CACERT")
                + (certificates ? "" : shown("quorum-lost.md", "ETCDCTL_AUTH_JWT_TOKEN"))
                + shown("quorum-lost.md", "snapshot save"));

    assertThat(said).contains("Snapshot saved at demo-0.db");
  }
}
