package dev.requorum.resources.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.objects.EtcdStatefulSet;
import dev.requorum.resources.objects.Ownership;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The Secrets with a cluster's certificates")
class LostSecretsTest extends CertificatesFixture {

  private static final List<String> ALL = List.of("ca", "server", "peer", "client");

  private X509Certificate formerCa;
  private String trust;

  @BeforeEach
  void createCluster() {
    selfSigned("corporate", false);
    ask("tls: {providerCfg: {autoCfg: {caBundleSecret: corporate}}}");
    trust = ensure().trust().orElseThrow();
    ensure(NEW);
    edit(
        admin.resources(StatefulSet.class).inNamespace(namespace).withName("demo").require(),
        set -> set.getMetadata().getAnnotations().put(EtcdStatefulSet.TRUST, trust));
    formerCa = certificate(CertificateUse.CA);
    now = now.plusSeconds(45);
  }

  @Test
  @DisplayName(
      "are missed within a minute, and come back from the former CA, which is then replaced")
  void deleted() {
    assertThat(certificates.areDue(cluster.ref())).isFalse();
    delete(ALL);
    assertThat(certificates.areDue(cluster.ref())).as("no request before its time").isFalse();
    now = now.plusSeconds(45);
    assertThat(certificates.areDue(cluster.ref())).isTrue();

    assertThat(ensure().condition().orElseThrow().message()).contains("step 1 of 3");
    CertificateUse.MOUNTED.forEach(use -> assertThat(isOfFormerCa(use)).isTrue());
  }

  @Test
  @DisplayName("get a new CA in three steps if its key is lost, and peers trust no CA of clients")
  void keyLost() {
    delete(List.of("ca"));
    certificates = certificatesOf(operator);

    assertThat(ensure().condition().orElseThrow().message()).contains("step 1 of 3");
    CertificateUse.MOUNTED.forEach(use -> assertThat(isOfFormerCa(use)).isTrue());
    assertThat(X509.parse(stored(CertificateUse.PEER).trusted())).hasSize(2).startsWith(formerCa);
  }

  @Test
  @DisplayName("get what is missing from the next CA if the key is lost, and keep the rest")
  void keyAndPeerLost() {
    delete(List.of("ca", "peer"));
    certificates = certificatesOf(operator);

    assertThat(ensure().result()).isEqualTo(DONE);
    assertThat(isOfFormerCa(CertificateUse.PEER)).isFalse();
    assertThat(isOfFormerCa(CertificateUse.SERVER)).isTrue();
    assertThat(
            X509.signed(
                Set.copyOf(X509.parse(stored(CertificateUse.PEER).trusted())),
                certificate(CertificateUse.PEER)))
        .isTrue();
  }

  @Test
  @DisplayName("are reported as deleted while a paused cluster gets no new ones")
  void deletedWhilePaused() {
    delete(ALL);
    certificates = certificatesOf(operator);
    assertThat(certificates.ensure(cluster, false).condition().orElseThrow().toString())
        .contains("FALSE", "were deleted");
  }

  @ParameterizedTest(name = "with the reference to a former cluster: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("are adopted as they are after a restore")
  void restored(boolean withOwner) {
    var before = secret("demo-client-tls").getData();
    for (String use : ALL) {
      change(use, one -> one.getMetadata().getOwnerReferences().get(0).setUid("former"));
      change(use, one -> one.getMetadata().getOwnerReferences().removeIf(any -> !withOwner));
    }

    assertThat(ensure().trust()).contains(trust);
    assertThat(secret("demo-client-tls").getData()).isEqualTo(before);
    for (String use : ALL) {
      assertThat(secret("demo-" + use + "-tls").getMetadata().getOwnerReferences())
          .extracting("uid")
          .containsExactly(cluster.uid());
    }
  }

  @Test
  @DisplayName("are not adopted by a cluster that was deleted meanwhile")
  void clusterIsGone() {
    ALL.forEach(use -> change(use, one -> one.getMetadata().setOwnerReferences(List.of())));
    admin.resource(cluster).delete();

    assertThat(ensure().result()).isInstanceOf(Ensured.Overtaken.class);
    assertThat(secret("demo-ca-tls").getMetadata().getOwnerReferences()).isEmpty();
  }

  @Test
  @DisplayName("are not adopted if one is a copy or has no label, and nobody is told to delete it")
  void notRecognized() {
    ALL.forEach(use -> change(use, one -> one.getMetadata().setOwnerReferences(List.of())));
    change(
        "peer",
        one -> one.getMetadata().getLabels().put("operator.etcd.io/cluster-namespace", "prod"));
    assertThat(refusal(Reason.NAME_TAKEN))
        .contains("a cluster in namespace prod")
        .doesNotContainIgnoringCase("delete");

    change("peer", one -> one.getMetadata().setLabels(Ownership.selector(cluster)));
    assertThat(refusal(Reason.NAME_TAKEN))
        .contains("label it operator.etcd.io/cluster=")
        .doesNotContainIgnoringCase("delete")
        .hasSizeLessThanOrEqualTo(250);
    assertThat(secret("demo-ca-tls").getMetadata().getOwnerReferences()).isEmpty();

    change("peer", one -> one.getMetadata().setLabels(Map.of("operator.etcd.io/cluster", "demo")));
    assertThat(ensure().trust()).contains(trust);
  }

  private boolean isOfFormerCa(CertificateUse use) {
    return X509.signed(Set.of(formerCa), certificate(use));
  }

  private void change(String use, Consumer<Secret> change) {
    edit(secret("demo-" + use + "-tls"), change);
  }

  private void delete(List<String> uses) {
    uses.forEach(use -> admin.resource(secret("demo-" + use + "-tls")).delete());
  }
}
