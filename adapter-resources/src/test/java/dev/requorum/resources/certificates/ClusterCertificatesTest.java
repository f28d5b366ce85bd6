package dev.requorum.resources.certificates;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.Reason;
import dev.requorum.resources.objects.Ownership;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaStatus;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The certificates of a cluster, on a real API server")
class ClusterCertificatesTest extends CertificatesFixture {

  @Test
  @DisplayName("are made once, and again without a restart if the manifest asks for others")
  void made() throws Exception {
    ask("tls: {}");
    CertificateState secured = ensure();
    Secret server = secret("demo-server-tls");
    assertThat(secured.result()).isEqualTo(DONE);
    assertThat(ensure()).isEqualTo(secured);
    assertThat(secret("demo-server-tls")).isEqualTo(server);

    ask("tls: {providerCfg: {autoCfg: {" + OPTIONS + "}}}");

    assertThat(ensure().trust()).isPresent().isEqualTo(secured.trust());
    assertThat(certificates.end(cluster.ref())).contains(now.plus(Duration.ofDays(30)));
    assertOptions();
  }

  @Test
  @DisplayName("are renewed when a third of their time is left, also while the manifest is refused")
  void renewed() {
    ask("tls: {}");
    CertificateState secured = ensure();
    X509Certificate server = certificate(CertificateUse.SERVER);
    assertThat(certificates.areDue(cluster.ref())).isFalse();

    now = server.getNotBefore().toInstant().plus(Duration.ofHours(365 * 16)).minusSeconds(1);
    assertThat(certificates.areDue(cluster.ref())).as("a look at the Secrets").isTrue();
    ensure();
    assertThat(certificate(CertificateUse.SERVER)).isEqualTo(server);
    assertThat(certificates.areDue(cluster.ref())).isFalse();

    now = now.plusSeconds(1);
    assertThat(certificates.areDue(cluster.ref())).isTrue();
    assertThat(certificates.ensure(cluster, false).trust()).isEqualTo(secured.trust());
    assertThat(certificate(CertificateUse.SERVER).getNotAfter())
        .isEqualTo(now.plus(Duration.ofDays(365)));
    assertThat(certificates.areDue(cluster.ref())).isFalse();
  }

  @Test
  @DisplayName("are not made in plain text, for a refused manifest, or beside a foreign Secret")
  void notMade() {
    assertThat(ensure()).isEqualTo(CertificateState.only(DONE));
    ask("tls: {}");
    assertThat(certificates.ensure(cluster, false)).isEqualTo(CertificateState.only(DONE));
    TlsIdentity foreign = selfSigned("demo-peer-tls", false);
    assertThat(refusal(Reason.NAME_TAKEN)).contains(namespace + "/demo-peer-tls belongs to");

    assertThat(stored(CertificateUse.PEER)).isEqualTo(foreign);
    assertThat(secret("demo-ca-tls")).isNull();
  }

  @Test
  @DisplayName("stay as etcd-operator made them, and get a CA when they are due")
  void adopted() {
    ask("tls: {}");
    TlsIdentity theirs = selfSigned("demo-server-tls", true);

    assertThat(ensure().result()).isEqualTo(DONE);
    assertThat(ensure().trust()).isEmpty();
    assertThat(certificates.find(cluster.ref())).contains(theirs);
    assertThat(secret("demo-ca-tls")).isNull();

    now = X509.renewal(certificate(CertificateUse.SERVER));
    assertThat(condition()).contains("valid until 20", "step 1 of 3");
    assertThat(stored(CertificateUse.SERVER).certificate()).isEqualTo(theirs.certificate());
    assertThat(X509.parse(stored(CertificateUse.SERVER).trusted()))
        .hasSize(2)
        .contains(certificate(CertificateUse.SERVER));

    now = certificate(CertificateUse.SERVER).getNotAfter().toInstant().minusSeconds(1);
    assertThat(condition()).contains("TRUE", "demo-server-tls ends at");
    now = now.plusSeconds(1);
    assertThat(condition()).contains("FALSE", "demo-server-tls expired at " + now);
  }

  private String condition() {
    return ensure().condition().orElseThrow().toString();
  }

  @Test
  @DisplayName("replace those of others while the members serve in plain text and use none")
  void unused() throws Exception {
    ensure(NEW);
    selfSigned("demo-server-tls", true);
    ask("tls: {}");

    assertThat(ensure().trust()).isPresent();
    certificate(CertificateUse.SERVER).verify(certificate(CertificateUse.CA).getPublicKey());
  }

  @Test
  @DisplayName("let the members trust more CAs for their clients, and need a Secret that has some")
  void bundle() {
    ask("tls: {providerCfg: {autoCfg: {caBundleSecret: corporate}}}");
    assertThat(refusal(Reason.INVALID_SPEC)).contains("caBundleSecret must name a", "corporate");
    String corporate = selfSigned("corporate", false).trusted();

    assertThat(ensure().result()).isEqualTo(DONE);
    assertThat(stored(CertificateUse.SERVER).trusted())
        .isEqualTo(stored(CertificateUse.PEER).trusted() + corporate);
  }

  @Test
  @DisplayName("name the right that is missing, but not if a quota refuses them")
  void forbidden() {
    ask("tls: {}");
    var quota = (ResourceQuota) apply("v1", "ResourceQuota", "team", "");
    Map<String, Quantity> none = Map.of("count/secrets", new Quantity("0"));
    quota.setStatus(new ResourceQuotaStatus(none, none));
    admin.resource(quota).updateStatus();
    Secret any = new SecretBuilder().withMetadata(Ownership.metadata(cluster, "any")).build();
    eventually(
        "the quota is in force",
        Duration.ofMinutes(1),
        () -> catchThrowable(operator.resource(any).dryRun()::create),
        Objects::nonNull);
    assertThat(refusal(Reason.ACT_REFUSED)).contains("quota").doesNotContain("right");

    try (KubernetesClient nobody = world.as("nobody")) {
      certificates = certificatesOf(nobody);
      assertThat(refusal(Reason.INVALID_SPEC)).contains("right to get, create and patch Secrets");
    }
  }
}
