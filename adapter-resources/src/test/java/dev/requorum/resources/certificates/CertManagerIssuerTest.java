package dev.requorum.resources.certificates;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.Daemon;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.Reason;
import dev.requorum.resources.objects.Ensured;
import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@DisplayName("The certificates that a real cert-manager issues for a cluster")
@EnabledIf(
    value = "isBuilt",
    disabledReason =
        "$REQUORUM_BIN lacks cert-manager: e2e/binaries/ensure.sh cert-manager builds it")
class CertManagerIssuerTest extends CertificatesFixture {

  private static final String TLS =
      "tls: {provider: cert-manager, providerCfg: {certManagerCfg: {issuerName: ours, %s}}}";

  @AutoClose private static Daemon certManager;

  static boolean isBuilt() {
    return Files.isExecutable(
        Path.of(System.getenv().getOrDefault("REQUORUM_BIN", ""), "cert-manager"));
  }

  /** The first test sees Kubernetes without cert-manager, and starts it. */
  private void createWith(String fields) throws IOException {
    ask(TLS.formatted(fields));
    if (certManager != null) {
      return;
    }
    assertThat(refusal(Reason.CERTIFICATE_NOT_ISSUED)).contains("which is not installed");
    Path directory = Files.createTempDirectory("cert-manager");
    Config config = admin.getConfiguration();
    String kubeconfig =
        """
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
        users: [{name: admin, user: {token: "%s"}}]
        contexts: [{name: test, context: {cluster: test, user: admin}}]
        current-context: test
        """
            .formatted(config.getMasterUrl(), config.getCaCertFile(), config.getOauthToken());
    Path file = Files.writeString(directory.resolve("kubeconfig"), kubeconfig);
    certManager =
        new Daemon(
            Binaries.path("cert-manager"), directory, List.of("--kubeconfig", file.toString()));
    await(() -> certManager.lastWords().contains("cert-manager runs"));
  }

  @Test
  @DisplayName("come from a CA of its own if the issuer has none, and follow the manifest")
  void ownCa() throws Exception {
    createWith("issuerKind: ClusterIssuer, " + OPTIONS);
    apply("cert-manager.io/v1", "ClusterIssuer", "ours", "spec: {selfSigned: {}}");
    await(() -> ensure().result() instanceof Ensured.Done);

    assertOptions();
    Instant start = certificate(CertificateUse.SERVER).getNotBefore().toInstant();
    assertThat(certificate(CertificateUse.SERVER).getNotAfter())
        .isEqualTo(start.plus(Duration.ofDays(30)));
    assertThat(certificates.find(cluster.ref())).contains(stored(CertificateUse.OPERATOR));
    assertThat(secret("demo-server-issued").hasOwnerReferenceFor(cluster)).isTrue();

    String trust = ensure().trust().orElseThrow();
    cluster.getSpec().tls.providerCfg.certManagerCfg.commonName = "another";
    await(
        () -> {
          assertThat(ensure().trust()).as("no member has to restart").contains(trust);
          return certificate(CertificateUse.PEER)
              .getSubjectX500Principal()
              .getName()
              .contains("CN=another");
        });
  }

  @Test
  @DisplayName("wait for their issuer, replace no foreign Secret, and stay if the issuer goes")
  void obstacles() throws IOException {
    createWith("issuerKind: Issuer");
    assertThat(refusal(Reason.CERTIFICATE_NOT_ISSUED))
        .contains("Issuer ours, which does not exist");

    TlsIdentity ca = selfSigned("corp", false);
    var issuer = apply("cert-manager.io/v1", "Issuer", "ours", "spec: {ca: {secretName: corp}}");
    var foreign = apply("v1", "Secret", "demo-peer-issued", "");
    assertThat(refusal(Reason.NAME_TAKEN)).contains(namespace + "/demo-peer-issued");
    assertThat(secret("demo-peer-issued")).isEqualTo(foreign);

    admin.resource(foreign).delete();
    await(() -> ensure().result() instanceof Ensured.Done);
    assertThat(stored(CertificateUse.SERVER).trusted()).isEqualTo(ca.certificate());

    CertificateState before = ensure();
    admin.resource(issuer).delete();
    assertThat(ensure()).isEqualTo(before);
  }

  private static void await(BooleanSupplier done) {
    eventually(
        "cert-manager has done it",
        Duration.ofMinutes(2),
        certManager::lastWords,
        log -> done.getAsBoolean());
  }
}
