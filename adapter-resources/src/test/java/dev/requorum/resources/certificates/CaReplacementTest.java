package dev.requorum.resources.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import dev.requorum.core.trust.CaEngine;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.objects.EtcdStatefulSet;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.validation.TlsAsked;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test starts from the Secrets that an earlier release stored. */
@DisplayName("The replacement of a CA")
class CaReplacementTest extends CertificatesFixture {

  record Released(String trust, Map<CertificateUse, Map<String, String>> secrets) {}

  private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");
  private static final Released[] AFTER_STEP =
      Serialization.unmarshal(
          CaReplacementTest.class.getResourceAsStream("released-secrets.yaml"), Released[].class);

  /** What cert-manager issued; empty for a CA of the cluster's own. */
  private final Map<CertificateUse, TlsIdentity> issued = new EnumMap<>(CertificateUse.class);

  /** The step whose Secrets the members use. */
  private int membersAt;

  @BeforeEach
  void createCluster() {
    namespace = "released";
    admin.secrets().inNamespace(namespace).delete();
    cluster = world.find(namespace, "demo");
    if (cluster == null) {
      apply("v1", "Namespace", namespace, "");
      cluster = world.create(namespace, "demo", "");
    }
    ask(
        "tls: {providerCfg: {autoCfg: {organizations: [ours], altNames: {dnsNames: [etcd.example.com], ipAddresses: [192.0.2.1]}}}}");
    cluster.getMetadata().setAnnotations(Map.of(EtcdCluster.ROTATE_CA, "2026-01-31T13:00:00Z"));
  }

  @ParameterizedTest(name = "after step {0}, cert-manager: {1}")
  @CsvSource({"1, false", "2, false", "1, true", "2, true"})
  @DisplayName(
      "goes on when clients had time, and the members are ready. A refused manifest holds only our own CA")
  void goesOn(int step, boolean certManager) {
    restore(step, certManager);
    assertStays(step, true);
    now = now.plus(HOUR);
    if (!certManager) {
      assertStays(step, false);
    }
    membersAt = step - 1;
    assertStays(step, true);

    membersAt = step;
    assertThat(look(!certManager).trust()).contains(AFTER_STEP[step + 1].trust());
    Set<X509Certificate> newCa =
        Set.copyOf(X509.parse(released(3, CertificateUse.CA).certificate()));
    for (CertificateUse use : CertificateUse.MOUNTED) {
      assertThat(stored(use).trusted()).isEqualTo(released(step + 1, use).trusted());
      assertThat(X509.signed(newCa, certificate(use))).isTrue();
    }
    if (!certManager) {
      assertThat(secret("demo-ca-tls").getData())
          .isEqualTo(AFTER_STEP[step + 1].secrets().get(CertificateUse.CA));
    }
  }

  @Test
  @Tag("A02")
  @DisplayName(
      "is not needed for the names of the Service for clients, and no member restarts for them")
  void namesOfClientService() {
    restore(0, false);

    assertStays(0, true);

    assertThat(certificate(CertificateUse.SERVER).toString())
        .contains(
            "DNSName: demo-client.released.svc\n",
            "DNSName: demo-client.released.svc.cluster.local");
  }

  @Test
  @DisplayName("begins at the time in the annotation, if the manifest is accepted")
  void asked() {
    restore(0, false);
    assertStays(0, true);
    now = now.plus(HOUR);
    assertStays(0, false);
    assertBegins();
  }

  @Test
  @DisplayName("does not begin again until a third of the new CA's time is left")
  void due() {
    restore(3, false);
    assertStays(3, true);
    now = now.plus(Duration.ofHours(3650 * 16));
    assertThat(look(true).condition().orElseThrow().message()).contains("step 1 of 3");
  }

  @Test
  @DisplayName("begins with trust alone, also if cert-manager has issued only one new certificate")
  void oneIssued() {
    restore(0, true);
    CertificateUse.MOUNTED.forEach(use -> issued.put(use, released(0, use)));
    assertStays(0, true);
    issued.put(CertificateUse.PEER, released(3, CertificateUse.PEER));
    assertBegins();
    assertStays(1, true);
  }

  @Test
  @DisplayName("gives clients time after each step, however old the Secrets are")
  void oldSecrets() {
    restore(0, true);
    now = now.plus(Duration.ofDays(1));
    assertBegins();
    membersAt = 1;
    assertStays(1, true);
    now = now.plus(HOUR);
    look(true);
    membersAt = 2;
    assertStays(2, true);
  }

  @Test
  @DisplayName("goes on if the time of the last step in a Secret cannot be read")
  void unreadableTime() {
    restore(1, true);
    var noted = Map.of("operator.etcd.io/ca-step-at", "yesterday");
    edit(secret("demo-peer-tls"), one -> one.getMetadata().setAnnotations(noted));

    assertStays(1, true);
    now = now.plus(HOUR);
    assertThat(look(true).trust()).contains(AFTER_STEP[2].trust());
  }

  @Test
  @DisplayName("hands out what cert-manager renews while a member holds up the last step")
  void renewal() {
    restore(2, true);
    membersAt = 0;
    KeyedCertificate ca = KeyedCertificate.parse(released(3, CertificateUse.CA)).orElseThrow();
    TlsIdentity pair = ca.issue(CertificateProfile.ofCa("renewed"), now).pem();
    issued.put(
        CertificateUse.PEER,
        new TlsIdentity(pair.certificate(), pair.key(), issued.get(CertificateUse.PEER).trusted()));

    look(true);

    assertThat(stored(CertificateUse.PEER).certificate()).isEqualTo(pair.certificate());
  }

  @ParameterizedTest(name = "renamed: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "also begins with trust alone if the CA keeps its key, but gets another name or root")
  void sameKey(boolean renamed) {
    restore(0, true);
    CertificateUse.MOUNTED.forEach(use -> issued.put(use, released(0, use)));
    KeyedCertificate ca = KeyedCertificate.parse(released(0, CertificateUse.CA)).orElseThrow();
    KeyedCertificate other = KeyedCertificate.newCa("other", now);
    KeyedCertificate signer = renamed ? new KeyedCertificate(other.certificate(), ca.key()) : ca;
    TlsIdentity pair = signer.issue(CertificateProfile.ofCa("renewed"), now).pem();
    String cas = ca.pem().certificate() + other.pem().certificate();
    String chain = pair.certificate() + (renamed ? "" : cas);
    issued.put(CertificateUse.PEER, new TlsIdentity(chain, pair.key(), cas));

    assertBegins();
  }

  private void assertBegins() {
    look(true);
    TlsIdentity before = released(0, CertificateUse.PEER);
    assertThat(stored(CertificateUse.PEER).certificate()).isEqualTo(before.certificate());
    assertThat(stored(CertificateUse.PEER).trusted())
        .startsWith(before.trusted())
        .isNotEqualTo(before.trusted());
  }

  /**
   * No member restarts. Only the certificate of the servers may change, for the names of the
   * Service for clients.
   */
  private void assertStays(int step, boolean accepted) {
    assertThat(look(accepted).trust()).contains(AFTER_STEP[step].trust());
    for (CertificateUse use : List.of(CertificateUse.PEER, CertificateUse.CLIENT)) {
      assertThat(stored(use)).isEqualTo(released(step, use));
    }
    TlsIdentity before = released(step, CertificateUse.SERVER);
    assertThat(stored(CertificateUse.SERVER).trusted()).isEqualTo(before.trusted());
    assertThat(certificate(CertificateUse.SERVER).getIssuerX500Principal())
        .isEqualTo(X509.parse(before.certificate()).get(0).getIssuerX500Principal());
  }

  private CertificateState look(boolean accepted) {
    TlsAsked asked = TlsAsked.by(cluster).orElseThrow();
    ClusterApi api = new ClusterApi(new ApiServer(operator), cluster);
    TlsRound round = new TlsRound(api, asked, "cluster.local", accepted, now, members());
    return issued.isEmpty()
        ? new OwnIssuer(round, Optional.empty()).issue(Optional.empty()).state()
        : new CertManagerIssuer(round).handOut(issued).state();
  }

  private void restore(int step, boolean certManager) {
    AFTER_STEP[step]
        .secrets()
        .keySet()
        .forEach(use -> operator.resource(secretAfter(step, use)).create());
    membersAt = step;
    now = START.plus(HOUR.multipliedBy(step));
    if (certManager) {
      CertificateUse.MOUNTED.forEach(use -> issued.put(use, released(3, use)));
      now = Instant.now(); // that release stored no time, so the creation of the Secrets counts
    }
  }

  private TlsIdentity released(int step, CertificateUse use) {
    return ClusterSecrets.read(secretAfter(step, use), "tls");
  }

  private Secret secretAfter(int step, CertificateUse use) {
    return new SecretBuilder()
        .withMetadata(Ownership.metadata(cluster, use.secret(cluster)))
        .withData(AFTER_STEP[step].secrets().get(use))
        .build();
  }

  /** Members that run with the Secrets of step {@link #membersAt}, as their StatefulSet says. */
  private CaEngine members() {
    String members =
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: demo, annotations: {%s: '%s'}}
        spec:
          replicas: 0
          selector: {matchLabels: {app: demo}}
          template:
            metadata: {labels: {app: demo}}
            spec: {containers: [{name: etcd, image: etcd, args: ['--advertise-client-urls=https://demo:2379']}]}
        """;
    admin
        .resource(members.formatted(EtcdStatefulSet.TRUST, AFTER_STEP[membersAt].trust()))
        .inNamespace(namespace)
        .serverSideApply();
    PodView pod =
        new PodView(
            "demo-0",
            "uid",
            Optional.empty(),
            Optional.of("192.0.2.1"),
            Optional.empty(),
            true,
            true,
            false,
            false,
            Serving.TLS,
            false,
            0,
            "");
    WorkloadView seen =
        new WorkloadView(
            Fact.known(Optional.empty()),
            Fact.known(List.of(pod)),
            Fact.known(List.of()),
            Fact.known(List.of()),
            Fact.known(Optional.empty()));
    return new CaEngine(
        cluster.ref(),
        Reflection.newProxy(Workload.class, (proxy, observe, arguments) -> seen),
        (member, url) -> Optional.of(released(membersAt, CertificateUse.PEER).certificate()),
        HOUR);
  }
}
