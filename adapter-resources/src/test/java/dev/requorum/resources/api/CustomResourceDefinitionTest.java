package dev.requorum.resources.api;

import static dev.requorum.resources.validation.SampleClusters.manifest;
import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("O01")
@DisplayName("The CustomResourceDefinition, in a real API server,")
class CustomResourceDefinitionTest {

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tls:
          version: 3.6.16, size: 1
          version: 3.5.11, size: 1
          version: v3.40.0-alpha.0, size: 1
          version: 3.5.100, size: 1
          imageRegistry: registry.example.com:5000/etcd
          storageSpec: {accessModes: ReadWriteOnce, storageClassName: standard, volumeSizeRequest: 64Mi, \
            volumeSizeLimit: 64Mi}
          storageSpec: {accessModes: ReadWriteMany, pvcName: shared, volumeSizeRequest: 1Gi}
          etcdOptions: ['--quota-backend-bytes=8589934592', '--auto-compaction-retention', '1h']
          podTemplate: {metadata: {labels: {team: a}, annotations: {b: c}}, spec: {nodeSelector: {disk: fast}, \
            tolerations: [{key: etcd, operator: Exists}], affinity: {podAntiAffinity: \
            {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname}]}}}}
          podTemplate: {spec: {resources: {requests: {cpu: 1, memory: 1Gi}, limits: {memory: 1Gi}}, \
            priorityClassName: high-priority, imagePullSecrets: [{name: login}], securityContext: {runAsUser: 0, \
            runAsNonRoot: false}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, \
            whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: demo}}}]}}
          tls: {provider: auto, providerCfg: {autoCfg: {commonName: etcd, validityDuration: 365d}}}
          tls: {provider: cert-manager, providerCfg: {certManagerCfg: {commonName: etcd, issuerKind: ClusterIssuer, \
            issuerName: selfsigned}}}
          recovery: {gracePeriod: 5s, downGracePeriod: 1h30m}
          recovery: {gracePeriod: 1h}
          recovery: {strategy: ForceNewCluster, mode: Never, maxAttempts: 10, attemptWindow: 168h, coolDown: 24h, \
            revisionBump: 1000000000000000}
          """)
  @DisplayName("accepts a manifest written for etcd-operator, and one with our fields")
  void accepted(String fields) {
    assertThat(world.create(namespace, manifest(fields))).isNotNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          size: null | spec.size
          version: null | spec.version
          size: 0 | spec.size
          size: -1 | spec.size
          size: 10 | spec.size
          version: latest | spec.version
          version: 2.3.8 | spec.version
          version: v3.4.37 | spec.version must be 3.5.11 or newer
          version: 3.5.9 | spec.version must be 3.5.11 or newer
          version: 3.5.10-rc.1 | spec.version must be 3.5.11 or newer
          etcdOptions: ['--quota-backend-bytes=1', '--name=x'] | spec.etcdOptions must not set --name=x
          etcdOptions: ['-data-dir'] | spec.etcdOptions must not set -data-dir
          etcdOptions: ['--initial-cluster-state new'] | spec.etcdOptions must not set --initial-cluster-state new
          etcdOptions: [--force-new-cluster] | spec.etcdOptions must not set --force-new-cluster
          etcdOptions: ['--listen-client-urls=http://x'] | spec.etcdOptions must not set --listen-client-urls=http://x
          etcdOptions: ['--peer-cert-file=x'] | spec.etcdOptions must not set --peer-cert-file=x
          etcdOptions: ['--config-file=x'] | spec.etcdOptions must not set --config-file=x
          storageSpec: {} | spec.storageSpec.volumeSizeRequest
          storageSpec: {volumeSizeRequest: 1Ki} | spec.storageSpec.volumeSizeRequest must be at least 1Mi
          storageSpec: {volumeSizeRequest: 2Gi, volumeSizeLimit: 1Gi} | spec.storageSpec.volumeSizeLimit
          storageSpec: {volumeSizeRequest: 1Gi, accessModes: ReadOnlyMany} | spec.storageSpec.accessModes
          storageSpec: {volumeSizeRequest: 1Gi, accessModes: ReadWriteMany} | spec.storageSpec.pvcName is required
          podTemplate: {spec: {resources: {requests: {cpu: lots}}}} | spec.podTemplate.spec.resources must have quantities
          podTemplate: {spec: {resources: {requests: {memory: 2Gi}, limits: {memory: 1Gi}}}} | spec.podTemplate.spec.resources.requests must not be greater
          podTemplate: {spec: {priorityClassName: High Priority}} | spec.podTemplate.spec.priorityClassName must be the name of a PriorityClass
          podTemplate: {spec: {imagePullSecrets: [{}]}} | spec.podTemplate.spec.imagePullSecrets must name a Secret
          podTemplate: {spec: {securityContext: {runAsUser: 0}}} | must also have runAsNonRoot: false
          podTemplate: {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: Never}]}} | spec.podTemplate.spec.topologySpreadConstraints must have these four
          tls: {provider: vault} | spec.tls.provider
          tls: {provider: cert-manager} | spec.tls.provider cert-manager needs an issuer
          tls: {provider: cert-manager, providerCfg: {certManagerCfg: {issuerKind: Issuer}}} | certManagerCfg.issuerName must name an issuer
          tls: {provider: cert-manager, providerCfg: {certManagerCfg: {issuerName: x}}} | certManagerCfg.issuerKind must be Issuer or ClusterIssuer
          tls: {providerCfg: {autoCfg: {validityDuration: soon}}} | spec.tls.providerCfg.autoCfg.validityDuration
          recovery: {gracePeriod: soon} | spec.recovery.gracePeriod
          recovery: {gracePeriod: 0s} | spec.recovery.gracePeriod must be from 1s to 24h
          recovery: {downGracePeriod: 25h} | spec.recovery.downGracePeriod must be from 1s to 24h
          recovery: {downGracePeriod: 59s} | spec.recovery.downGracePeriod must not be shorter
          recovery: {gracePeriod: 10m, downGracePeriod: 5m} | spec.recovery.downGracePeriod must not be shorter
          recovery: {strategy: restore} | spec.recovery.strategy
          recovery: {mode: automatic} | spec.recovery.mode
          recovery: {maxAttempts: 0} | spec.recovery.maxAttempts
          recovery: {maxAttempts: 11} | spec.recovery.maxAttempts
          recovery: {attemptWindow: 59s} | spec.recovery.attemptWindow must be from 1m to 168h
          recovery: {coolDown: 25h} | spec.recovery.coolDown must be from 1s to 24h
          recovery: {revisionBump: 0} | spec.recovery.revisionBump
          recovery: {revisionBump: 1000000000000001} | spec.recovery.revisionBump
          """)
  @DisplayName("refuses an invalid field, and names it")
  void refused(String fields, String named) {
    assertRefused(() -> world.create(namespace, manifest(fields)), named);
  }

  @Test
  @DisplayName("has defaults for a recovery, except for the strategy")
  void recoveryDefaults() {
    RecoverySpec stored = world.create(namespace, manifest("")).getSpec().recovery;

    assertThat(stored)
        .extracting("mode", "strategy", "maxAttempts", "revisionBump")
        .containsExactly("Automatic", null, 3, 1_000_000_000L);
    assertThat(stored)
        .extracting("gracePeriod", "downGracePeriod", "attemptWindow", "coolDown")
        .containsExactly("60s", "10m", "1h", "1m");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.b", "1a", "a123456789b123456789c123456789d123456789e1234567890"})
  @DisplayName("refuses a name that no Service or pod could have")
  void names(String name) {
    assertRefused(
        () -> world.create(namespace, manifest("").replace("demo", name)), "metadata.name must");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | storageSpec: {volumeSizeRequest: 1Gi} | spec.storageSpec is immutable
          storageSpec: {volumeSizeRequest: 1Gi} | '' | spec.storageSpec is immutable
          storageSpec: {SHARED, pvcName: a} | storageSpec: {SHARED, pvcName: b} | pvcName is immutable
          storageSpec: {volumeSizeRequest: 1Gi} | storageSpec: {SHARED, pvcName: a} | accessModes is immutable
          tls: {provider: auto} | '' | spec.tls cannot be removed from an existing cluster
          auth: {}                              | ''                                    | spec.auth cannot be removed from an existing cluster
          """)
  @DisplayName("refuses to change where the data is, and to remove TLS or authentication")
  void immutable(String before, String after, String named) {
    String shared = "volumeSizeRequest: 1Gi, accessModes: ReadWriteMany";
    world.create(namespace, manifest(before.replace("SHARED", shared)));

    assertRefused(() -> update(after.replace("SHARED", shared)), named);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          access: []                                    | spec.access
          access: [{prefix: a, permission: read}]       | spec.access[0].permission
          access: [{permission: Read}]                  | spec.access[0].prefix
          login: Token                                  | spec.login
          clusterRef: {name: other}                     | spec.clusterRef is immutable
          secret: {name: other}                         | spec.secret.name is immutable
          secret: {keys: {ca: ca.pem}}                  | spec.secret.keys can rename only
          """)
  @DisplayName("of EtcdUser refuses an invalid change, and names the field")
  void user(String change, String named) {
    world.add(
        namespace,
        EtcdUser.class,
        "app",
        "spec: {clusterRef: {name: demo}, access: [{prefix: '', permission: Read}]}");
    var user = world.admin().resources(EtcdUser.class).inNamespace(namespace).withName("app");
    String patch =
        Serialization.unmarshal("spec: {%s}".formatted(change), JsonNode.class).toString();

    assertRefused(() -> user.patch(PatchContext.of(PatchType.JSON_MERGE), patch), named);
  }

  @Test
  @DisplayName("lets all else change, and TLS be added")
  void mutable() {
    world.create(namespace, manifest("version: v3.5.21, storageSpec: {volumeSizeRequest: 1Gi}"));

    update(
        "size: 5, etcdOptions: [--debug], recovery: {gracePeriod: 90s}, storageSpec:"
            + " {volumeSizeRequest: 2Gi, volumeSizeLimit: 3Gi, volumeRetention: Delete,"
            + " storageClassName: fast}");
    EtcdCluster stored = update("version: v3.5.21, tls: {}, storageSpec: {volumeSizeRequest: 1Gi}");

    assertThat(stored.getSpec().storageSpec.volumeSizeRequest).hasToString("1Gi");
  }

  @Test
  @DisplayName("lets the size be scaled, within its limits")
  void scale() {
    world.create(namespace, manifest("size: 3"));
    var cluster =
        world.admin().resources(EtcdCluster.class).inNamespace(namespace).withName("demo");
    OperatorWorld.patchStatus(cluster, "currentReplicas: 2");

    assertThat(cluster.scale().getStatus().getReplicas()).isEqualTo(2);
    assertRefused(() -> cluster.scale(0), "spec.size");
    assertRefused(() -> cluster.scale(10), "spec.size");
    cluster.scale(cluster.scale().edit().editSpec().withReplicas(5).endSpec().build());
    assertThat(cluster.get().getSpec().size).isEqualTo(5);
  }

  @Test
  @DisplayName("has kubectl show what is going on now, and not how the last recovery ended")
  void printerColumns() throws IOException {
    assertThat(columns(shipped("crd.yaml")))
        .extracting("name")
        .containsExactly("Size", "Ready", "Available", "Status", "Version", "Age");
    var cluster = world.admin().resource(world.create(namespace, manifest("")));
    String condition =
        "{type: %s, status: '%s', reason: %s, message: '', lastTransitionTime: '%s'}";
    String available = condition.formatted("Available", "Unknown", "QuorumUndetermined", EPOCH);
    String progressing = condition.formatted("Progressing", "False", "MemberUnreachable", EPOCH);
    String status = "recovery: {phase: Completed}, conditions: [%s, %s]";
    OperatorWorld.patchStatus(cluster, status.formatted(available, progressing));

    var http = world.admin().getHttpClient();
    String path = "apis/operator.etcd.io/v1alpha1/namespaces/%s/etcdclusters".formatted(namespace);
    var get = http.newHttpRequestBuilder().uri(world.admin().getMasterUrl() + path);
    get.header("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io");
    String table = http.sendAsync(get.build(), String.class).join().body();

    assertThat(Serialization.unmarshal(table, JsonNode.class).at("/rows/0/cells"))
        .map(JsonNode::asText)
        .contains("Unknown", "MemberUnreachable")
        .doesNotContain("Completed");
  }

  @ParameterizedTest(name = "deploy/base/crd/{0}")
  @CsvSource({
    "crd.yaml, etcdclusters",
    "etcdbackups.yaml, etcdbackups",
    "etcdrestores.yaml, etcdrestores",
    "etcdkeyrestores.yaml, etcdkeyrestores",
    "etcdusers.yaml, etcdusers"
  })
  @DisplayName("is shipped as this build generates it, except for the order of the columns")
  void checkedIn(String file, String plural) throws IOException {
    assertThat(sorted(shipped(file)))
        .as(
            "copy the definition of %s in adapter-resources/target/classes/META-INF/fabric8 over it, and"
                + " put the columns, which the generator sorts, in their order",
            plural)
        .isEqualTo(sorted(OperatorWorld.definition(plural)));
  }

  private static CustomResourceDefinition shipped(String file) throws IOException {
    return Serialization.unmarshal(
        Files.readString(OperatorWorld.repository("deploy/base/crd/" + file)),
        CustomResourceDefinition.class);
  }

  private static CustomResourceDefinition sorted(CustomResourceDefinition definition) {
    columns(definition).sort(Comparator.comparing(CustomResourceColumnDefinition::getName));
    return definition;
  }

  private static List<CustomResourceColumnDefinition> columns(CustomResourceDefinition definition) {
    return definition.getSpec().getVersions().get(0).getAdditionalPrinterColumns();
  }

  private static void assertRefused(Runnable write, String named) {
    assertThatThrownBy(write::run)
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining(named);
  }

  private EtcdCluster update(String fields) {
    EtcdCluster stored = world.find(namespace, "demo");
    stored.setSpec(SampleClusters.cluster(fields).getSpec());
    return world.admin().resource(stored).unlock().update();
  }
}
