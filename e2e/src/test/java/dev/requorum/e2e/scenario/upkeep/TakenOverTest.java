package dev.requorum.e2e.scenario.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.install.Terminal;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Order(1)
@Tag(Scenario.ASSURANCE)
@DisplayName("A cluster that etcd-operator made is taken over without a restart,")
class TakenOverTest extends Scenario {
  private static final Path OBJECTS =
      Path.of("../adapter-resources/src/test/resources/made-by-etcd-operator.yaml");
  private static final String TLS_OPTIONS =
      """
      - --cert-file=/etc/etcd-certs/server/tls.crt
      - --key-file=/etc/etcd-certs/server/tls.key
      - --trusted-ca-file=/etc/etcd-certs/server/ca.crt
      - --client-cert-auth
      - --peer-cert-file=/etc/etcd-certs/peer/tls.crt
      - --peer-key-file=/etc/etcd-certs/peer/tls.key
      - --peer-trusted-ca-file=/etc/etcd-certs/peer/ca.crt
      - --peer-client-cert-auth
      """;
  private static final String MOUNTS =
      """
      - {name: server-secret, mountPath: /etc/etcd-certs/server, readOnly: true}
      - {name: peer-secret, mountPath: /etc/etcd-certs/peer, readOnly: true}
      """;
  private static final String VOLUMES =
      """
      volumes:
        - {name: server-secret, secret: {secretName: demo-server-tls}}
        - {name: peer-secret, secret: {secretName: demo-peer-tls}}
      """;

  @Test
  @DisplayName("is changed and recovered, and gets a StatefulSet of ours when its own is deleted")
  void inPlainText() throws IOException {
    Baseline before = takeOver(Files.readString(OBJECTS), List.of());

    cluster.change("etcdOptions: [--auto-compaction-retention=1h, --snapshot-count=5000]");
    awaitAll("the new option", etcd -> etcd.getArgs().contains("--snapshot-count=5000"));
    cluster.change("size: 4");
    cluster.awaitHealthy();
    cluster.loseProcesses(List.of(0, 2));
    cluster.awaitCompleted();
    cluster.statefulSet().withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    awaitAll("our readiness probe", etcd -> etcd.getReadinessProbe() != null);

    before.assertRecovered();
  }

  private void awaitAll(String what, Predicate<Container> has) {
    cluster.await(
        "all have " + what, () -> cluster.each(TestMember::container).stream().allMatch(has));
    cluster.awaitHealthy();
  }

  @Test
  @DisplayName("keeps its certificates, and is recovered")
  void overTls() throws IOException {
    List<Secret> secrets = certificatesOfALostCa();
    String objects =
        Files.readString(OBJECTS)
            .replace("http://", "https://")
            .replaceAll("  version: v3.6.16\n", "$0" + TLS.indent(2))
            .replaceAll(" {12}- --auto-compaction-retention=1h\n", "$0" + TLS_OPTIONS.indent(12))
            .replaceAll("volumeMounts:\n", "$0" + MOUNTS.indent(12))
            .replaceAll("dnsPolicy: ClusterFirst\n", "$0" + VOLUMES.indent(6));

    Baseline before = takeOver(objects, secrets);
    assertThat(cluster.certificate("server").require().getData())
        .isEqualTo(secrets.get(0).getData());
    cluster.loseProcesses(List.of(0, 2));

    before.assertRecovered();
    EtcdHttpClient.of(cluster).put(member(0), "hello", "world");
  }

  @Test
  @DisplayName(
      "unless it has EtcdMember objects: then it is not touched, and its data can be moved")
  void withEtcdMembers(@TempDir Path home) throws Exception {
    Terminal terminal = kubectl(home);
    List<Secret> secrets = certificatesOfALostCa();
    new EtcdMembers(cluster)
        .create(secrets, TLS_OPTIONS.lines().map(line -> line.substring(2)).toList());
    member(2).awaitWrites();
    Map<String, String> keys = member(0).writeSixKeys();
    cluster.await(
        "all pods are ready",
        () -> client.pods().list().getItems().stream().allMatch(Readiness::isPodReady));
    String versions =
        "kubectl get pods,pvc,secrets,services,configmaps,statefulsets,pdb,etcdmembers -o custom-columns=:.metadata.name,:.metadata.resourceVersion";
    String before = terminal.type(versions);

    operator().start();

    String advice = cluster.awaitEvents("ForeignMembers").get(0).getMessage();
    assertThat(cluster.awaitCondition("Ready", "False").getMessage()).isEqualTo(advice);
    assertThat(terminal.type(versions)).isEqualTo(before);
    String manifest =
        shown("install.md", "name: moved").replace(".etcd.svc", "." + namespace + ".svc");
    assertThat(manifest).contains(advice.substring(advice.indexOf("bootstrap:")));

    site.apply(namespace, manifest);
    terminal.type(shown("install.md", "finalizers"));

    cluster.await(
        "the former cluster is gone",
        () ->
            cluster.members(List.of(0, 1, 2)).stream()
                .allMatch(one -> one.pod().get() == null && one.claim().get() == null));
    assertThat(another("moved").each(member -> member.has(keys))).containsOnly(true);
    another("moved").member(0).put("after", "the move");
  }

  /** Those of a former cluster of the same name. */
  private List<Secret> certificatesOfALostCa() {
    startUnused(); // Only its certificates are needed.
    List<Secret> secrets =
        Stream.of("server", "peer", "client")
            .map(use -> cluster.certificate(use).require())
            .toList();
    secrets.forEach(
        secret ->
            secret.setMetadata(
                new ObjectMetaBuilder().withName(secret.getMetadata().getName()).build()));
    cluster.delete();
    cluster.await(
        "it is gone",
        () ->
            client.secrets().list().getItems().isEmpty()
                && client.pods().list().getItems().isEmpty());
    client.persistentVolumeClaims().delete();
    operator().kill();
    return secrets;
  }

  /** Starts all members at once, whereas etcd-operator adds one after the other. */
  private Baseline takeOver(String manifests, List<Secret> secrets) {
    String here = manifests.replace(".etcd.svc", "." + namespace + ".svc");
    List<HasMetadata> objects = new ArrayList<>(site.client().resourceList(here).items());
    objects.addAll(1, secrets);
    objects.forEach(object -> object.getMetadata().setNamespace(namespace));
    client.resource(objects.remove(0)).create();
    cluster.change("recovery: {gracePeriod: 5s, downGracePeriod: 8s}");
    for (HasMetadata object : objects) {
      var owner = object.addOwnerReference(cluster.resource().require());
      owner.setController(true);
      owner.setBlockOwnerDeletion(true);
      if (object instanceof ConfigMap state) {
        state.getData().put("ETCD_INITIAL_CLUSTER_STATE", "new");
      }
      client.resource(object).create();
    }
    member(2).awaitWrites();
    Yaml.patch(cluster.state(), "data: {ETCD_INITIAL_CLUSTER_STATE: existing}");
    applications.liveIn(cluster);
    Baseline before = Baseline.of(cluster, 1);
    List<String> pods = cluster.each(TestMember::podUid);

    operator().start();
    cluster.awaitHealthy();
    assertThat(cluster.each(TestMember::podUid)).isEqualTo(pods);
    return before;
  }
}
