package dev.requorum.resources.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.Reason;
import dev.requorum.resources.objects.ObjectsFixture;
import dev.requorum.resources.objects.Ownership;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/** The cluster {@code demo} with its Secrets. */
abstract class CertificatesFixture extends ObjectsFixture {

  static final Duration HOUR = Duration.ofHours(1);
  static final String OPTIONS =
      "commonName: etcd, organizations: [ours], validityDuration: 30d, altNames: {dnsNames: [etcd.example.com], ipAddresses: [192.0.2.1]}";

  Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  ClusterCertificates certificates = certificatesOf(operator);

  ClusterCertificates certificatesOf(KubernetesClient user) {
    return new ClusterCertificates(user, () -> now, HOUR, any -> "k8s.example");
  }

  CertificateState ensure() {
    return certificates.ensure(cluster, true);
  }

  String refusal(Reason reason) {
    return refusal(reason, ensure().result());
  }

  /** Creates an object from the YAML after its name. */
  HasMetadata apply(String apiVersion, String kind, String name, String rest) {
    String yaml = "apiVersion: %s\nkind: %s\nmetadata: {name: %s}\n%s";
    return admin
        .resource(yaml.formatted(apiVersion, kind, name, rest))
        .inNamespace(namespace)
        .create();
  }

  /** Creates a Secret with a certificate that signs itself, as etcd-operator does. */
  TlsIdentity selfSigned(String name, boolean owned) {
    TlsIdentity pem = KeyedCertificate.newCa(name, now).pem();
    Secret secret = new SecretBuilder().withMetadata(Ownership.metadata(cluster, name)).build();
    if (!owned) {
      secret.getMetadata().setOwnerReferences(List.of());
      secret.getMetadata().setLabels(Ownership.selector(cluster));
    }
    secret.setStringData(
        Map.of("tls.crt", pem.certificate(), "tls.key", pem.key(), "ca.crt", pem.certificate()));
    return ClusterSecrets.read(operator.resource(secret).create(), "tls");
  }

  Secret secret(String name) {
    return operator.secrets().inNamespace(namespace).withName(name).get();
  }

  TlsIdentity stored(CertificateUse use) {
    return ClusterSecrets.read(secret(use.secret(cluster)), "tls");
  }

  X509Certificate certificate(CertificateUse use) {
    return KeyedCertificate.parse(stored(use)).orElseThrow().certificate();
  }

  List<String> names(CertificateUse use) throws GeneralSecurityException {
    return certificate(use).getSubjectAlternativeNames().stream().map(n -> "" + n.get(1)).toList();
  }

  /** Both issuers make the same certificates of {@link #OPTIONS}. */
  void assertOptions() throws GeneralSecurityException {
    String local = "demo.%s.svc.cluster.local".formatted(namespace);
    String own = "demo.%s.svc.k8s.example".formatted(namespace);
    assertThat(names(CertificateUse.PEER)).containsExactly("*." + local, local, "*." + own, own);
    assertThat(names(CertificateUse.SERVER))
        .containsAll(names(CertificateUse.PEER))
        .contains("etcd.example.com", "localhost", "192.0.2.1");
    assertThat(certificate(CertificateUse.CLIENT).getSubjectAlternativeNames()).isNull();
    List<X509Certificate> cas = X509.parse(stored(CertificateUse.PEER).trusted());
    assertThat(cas).hasSize(1);
    for (CertificateUse use : CertificateUse.MOUNTED) {
      certificate(use).verify(cas.get(0).getPublicKey());
      assertThat(stored(use).trusted()).isEqualTo(X509.pem(cas));
      assertThat(certificate(use).getSubjectX500Principal()).hasToString("CN=etcd, O=ours");
      assertThat(certificate(use).getExtendedKeyUsage())
          .hasSize(use == CertificateUse.CLIENT ? 1 : 2);
    }
    TlsIdentity identity = certificates.find(cluster.ref()).orElseThrow();
    assertThat(KeyedCertificate.parse(identity).orElseThrow()).hasToString("CN=requorum, O=ours");
    ensure();
    assertThat(certificates.find(cluster.ref())).containsSame(identity);
  }
}
