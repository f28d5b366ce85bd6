package dev.requorum.operator.deploy;

import static dev.requorum.resources.world.OperatorWorld.repository;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.Program;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@DisplayName(
    "In a real API server, for a user who may only write EtcdClusters, the chart's admission policy")
class AdmissionPolicyTest {

  private static final String VALUES =
      """
      admissionPolicy:
        enabled: true
        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
        images: ['example.com/team-image:*']
        serviceAccounts: [team-account]
        secrets: [team-secret*]
        claims: [first, team-claim, a.b]
        issuers: [Issuer/team-issuer]
      """;
  private static final List<String> ALLOWED =
      List.of("team-image", "team-account", "team-secret", "team-claim", "team-issuer");
  private static final String FOREIGN_KEYS =
      "backup: {destination: {provider: s3, s3: {bucket: etcd}, secretRef: {name: payroll}}}";

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();
  @AutoClose private final KubernetesClient tenant = world.as("tenant");

  @BeforeAll
  void install(@TempDir Path work) throws Exception {
    Optional<Path> helm = Binaries.find("helm");
    assumeTrue(helm.isPresent(), "$REQUORUM_BIN lacks helm: run e2e/binaries/ensure.sh helm");
    world.add(
        namespace,
        Role.class,
        "tenant",
        "rules: [{apiGroups: [operator.etcd.io], resources: [etcdclusters], verbs: [get, create, patch]}]");
    world.add(
        namespace,
        RoleBinding.class,
        "tenant",
        "roleRef: {kind: Role, name: tenant}, subjects: [{kind: User, name: tenant}]");
    eventually(
        () -> assertThatCode(draft("older", FOREIGN_KEYS)::create).doesNotThrowAnyException());

    Files.writeString(work.resolve("values.yaml"), VALUES.formatted(namespace));
    Object[] template = {
      helm.get(),
      "template",
      repository("deploy/chart"),
      "-f",
      "values.yaml",
      "-s",
      "templates/admission.yaml"
    };
    world.admin().resourceList(Program.run(work, template).result()).create();
    Kubectl.awaitRefusal(draft("demo", FOREIGN_KEYS), "must not use payroll");
  }

  static List<NamingField> fields() {
    return NamingField.limited();
  }

  @ParameterizedTest
  @MethodSource("fields")
  @DisplayName("accepts in each field the names of its own list, and no others")
  void limits(NamingField field) {
    for (String name : ALLOWED) {
      if (name.equals("team-" + field.kind())) {
        assertAccepted(field.naming(name));
      } else {
        assertThatThrownBy(tried(field.naming(name)))
            .hasMessageContainingAll("spec." + field.path() + " must not use", name);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      imageRegistry: example.com/team-image-2 | admissionPolicy.images allows example.com/team-image:*
      imageRegistry: 'example.com/team-image:5000/etcd' | spec.imageRegistry must not use
      backup: {destination: {provider: volume, volume: {claimName: a-b}}} | admissionPolicy.claims allows first, team-claim, a.b
      backup: {destination: {provider: volume, volume: {claimName: not-first}}} | must not use not-first
      tls: {provider: cert-manager, providerCfg: {certManagerCfg: {issuerKind: ClusterIssuer, issuerName: team-issuer}}} | ClusterIssuer/team-issuer
      podTemplate: {spec: {volumes: [{name: a, projected: {sources: [serviceAccountToken: {path: token}]}}]}} | serviceAccountToken must not use default
      podTemplate: {spec: {volumes: [{name: a, projected: {sources: [podCertificate: {signerName: a/b, keyType: ED25519}]}}]}} | must not use podCertificate
      podTemplate: {spec: {volumes: [{name: a, emptyDir: {}}, {name: b, hostPath: {path: /data}}]}} | volumes must not use hostPath
      podTemplate: {spec: {volumes: [{name: a, csi: {driver: a, nodePublishSecretRef: {name: payroll}}}]}} | volumes must not use csi
      podTemplate: {spec: {volumes: [{name: a, ephemeral: {volumeClaimTemplate: {spec: {dataSource: {kind: PersistentVolumeClaim, name: payroll}}}}}]}} | volumes must not use ephemeral
      """)
  @DisplayName("refuses similar names, and volumes that need no name to reach what is not allowed")
  void refused(String fields, String words) {
    assertThatThrownBy(tried(fields)).hasMessageContaining(words);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "size: 3",
        "tls: {}, auth: {}, podTemplate: {spec: {imagePullSecrets: [name: team-secret-2]}}",
        "podTemplate: {spec: {serviceAccountName: team-account, volumes: [{name: a, projected: {sources: [serviceAccountToken: {path: token}]}}]}}"
      })
  @DisplayName("accepts the operator's default image and own Secrets, and what a * stands for")
  void accepted(String fields) {
    assertAccepted(fields);
  }

  @Test
  @DisplayName("leaves other namespaces alone")
  void elsewhere() {
    assertThat(world.create(world.newNamespace(), "demo", FOREIGN_KEYS)).isNotNull();
  }

  @Test
  @DisplayName(
      "lets an older cluster be run and recovered, but allows no other change until it complies")
  void older() {
    var older = draft("older", FOREIGN_KEYS);
    Kubectl.patch(
        older,
        "metadata: {annotations: {%s: abc}, labels: {a: b}, finalizers: [example.com/hold]}",
        EtcdCluster.APPROVE_RECOVERY);
    Kubectl.patch(
        older,
        "spec: {size: 5, paused: true, recovery: {mode: Approve}, upkeep: {enabled: false}}");
    Kubectl.patch(older, "metadata: {finalizers: null}, spec: {paused: null}");
    try (KubernetesClient operator = world.operator()) {
      OperatorWorld.patchStatus(
          operator.resource(world.find(namespace, "older")), "memberCount: 3");
    }

    for (String change :
        List.of(
            "backup: {destination: {s3: {endpoint: 'https://example.com'}}}",
            "etcdOptions: [--debug]")) {
      assertThatThrownBy(() -> Kubectl.patch(older, "spec: {%s}", change))
          .hasMessageContaining("must not use payroll");
    }
    Kubectl.patch(older, "spec: {backup: {destination: {secretRef: {name: team-secret}}}}");
    assertThatThrownBy(() -> Kubectl.patch(older, "spec: {%s}", FOREIGN_KEYS))
        .hasMessageContaining("must not use payroll");
  }

  private void assertAccepted(String fields) {
    assertThatCode(tried(fields)).doesNotThrowAnyException();
  }

  private ThrowingCallable tried(String fields) {
    return draft("demo", fields).dryRun()::create;
  }

  private Resource<GenericKubernetesResource> draft(String name, String fields) {
    String yaml =
        SampleClusters.manifest(fields)
            .replace(
                "namespace: test, name: demo",
                "namespace: %s, name: %s".formatted(namespace, name));
    return tenant.resource(Serialization.unmarshal(yaml, GenericKubernetesResource.class));
  }
}
