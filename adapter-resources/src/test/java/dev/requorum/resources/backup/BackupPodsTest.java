package dev.requorum.resources.backup;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.status.BackupStatus;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.jetcd.Tokens;
import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.resources.api.EtcdClusterStatus;
import dev.requorum.resources.objects.ObjectsFixture;
import dev.requorum.resources.status.Turns;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The pods that make and fetch backups")
class BackupPodsTest extends ObjectsFixture {

  private static final String TEXT = "a$(KEY)b$$c";
  private static final String IN_BUCKET =
      "destination: {provider: s3, secretRef: {name: s3}, prefix: 'TEXT', s3: {bucket: etcd}}";

  /** The kubelet replaces $(NAME) by the value of that variable, and $$ by $. */
  private static final Pattern REPLACED = Pattern.compile("\\$\\$|\\$\\(KEY\\)");

  private static final String TO_CLAIM = "destination: {provider: volume, volume: {claimName: b}}";
  private static final TlsIdentity OWN = new TlsIdentity("certificate", "key", "ca");

  private final ClusterBackups backups =
      new ClusterBackups(
          operator, "operator:1", any -> Optional.of(OWN), Tokens.none(), InstantSource.system());

  @Test
  @DisplayName("get the text of spec.backup as it is, and not the value of a variable in it")
  void textOfBackup() {
    ask("backup: {%s}".formatted(IN_BUCKET).replace("TEXT", TEXT));

    assertThat(asContainersGetIt(startBackup().getSpec())).contains(TEXT).doesNotContain("secret!");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "snapshot: {file: 'TEXT', destination: {provider: volume, volume: {claimName: b}}}",
        "backup: {cluster: demo, " + IN_BUCKET + "}",
        "etcd: {endpoints: ['http://old:2379/TEXT'], secretRef: {name: old}}"
      })
  @DisplayName("get the text of spec.bootstrap as it is")
  void textOfBootstrap(String source) {
    ensure(NEW);
    ask("bootstrap: {%s}".formatted(source).replace("TEXT", TEXT));

    PodSpec pod =
        new BootstrapFetch(new ApiServer(operator), "operator:1")
            .addTo(membersPod(), cluster, new ClaimRoom("claim", 1));

    assertThat(asContainersGetIt(pod)).contains(TEXT).doesNotContain("secret!");
  }

  @Test
  @DisplayName("get the operator's certificate, although the owner has a Secret demo-backup")
  void secretOfTheOwner() {
    world.add(namespace, Secret.class, "demo-backup", "stringData: {password: mine}");
    ask("tls: {}, backup: {%s}".formatted(TO_CLAIM));

    Pod pod = startBackup();

    List<Secret> ofPod =
        admin.secrets().inNamespace(namespace).list().getItems().stream()
            .filter(secret -> secret.hasOwnerReferenceFor(pod))
            .toList();
    assertThat(ofPod).singleElement().extracting(Secret::getType).isEqualTo("kubernetes.io/tls");
    assertThat(pod.getSpec().getVolumes())
        .filteredOn(volume -> volume.getSecret() != null)
        .extracting("secret.secretName")
        .contains(ofPod.get(0).getMetadata().getName())
        .doesNotContain("demo-backup");
  }

  @Test
  @DisplayName("get the small CPU request and a Secret of their own if a node has no room")
  void fullNode() {
    ask("tls: {}, backup: {%s}".formatted(TO_CLAIM));
    assertThat(cpuRequests(startBackup())).containsExactly("100m", "50m", "50m", "50m");
    OperatorWorld.patchStatus(
        admin.pods().inNamespace(namespace).withName("demo-backup"),
        "phase: Failed, reason: OutOfcpu");

    Pod second = startBackup();

    assertThat(cpuRequests(second)).containsExactly("10m", "50m", "50m", "10m");
    assertThat(admin.secrets().inNamespace(namespace).list().getItems())
        .filteredOn(secret -> secret.hasOwnerReferenceFor(second))
        .singleElement()
        .satisfies(
            secret -> {
              assertThat(secret.getData()).containsKeys("tls.crt", "tls.key", "ca.crt");
              assertThat(second.getSpec().getVolumes())
                  .filteredOn(volume -> volume.getSecret() != null)
                  .extracting("secret.secretName")
                  .contains(secret.getMetadata().getName());
            });
  }

  @Test
  @DisplayName("get the resources of spec.taskPods for Java, and those of the members for etcd")
  void resources() {
    ask("taskPods: {resources: {requests: {cpu: 300m}}}, backup: {%s}".formatted(TO_CLAIM));

    assertThat(cpuRequests(startBackup())).containsExactly("300m", "50m", "50m", "300m");
  }

  private static Stream<String> cpuRequests(Pod pod) {
    return Stream.of(pod.getSpec().getInitContainers(), pod.getSpec().getContainers())
        .flatMap(List::stream)
        .map(container -> container.getResources().getRequests().get("cpu").toString());
  }

  @Test
  @DisplayName("get the labels and annotations of spec.taskPods and of Azure, but not the members'")
  void metadata() {
    ask(
        """
        podTemplate: {metadata: {labels: {tier: etcd}}},
        taskPods: {metadata: {labels: {team: a, app.kubernetes.io/name: mine}, annotations: {mesh: none}}},
        backup: {destination: {provider: azure, serviceAccountName: default, azure: {account: abc, container: etcd}}}""");

    ObjectMeta pod = startBackup().getMetadata();

    assertThat(pod.getLabels())
        .containsEntry("team", "a")
        .containsEntry("azure.workload.identity/use", "true")
        .containsEntry("app.kubernetes.io/name", "requorum")
        .doesNotContainKey("tier");
    assertThat(pod.getAnnotations()).containsEntry("mesh", "none");
  }

  @Test
  @DisplayName("get a claim for the largest database twice, if the owner names a class")
  void scratchOnClaim() {
    ask("taskPods: {scratch: {storageClassName: fast}}, backup: {%s}".formatted(TO_CLAIM));

    assertThat(startBackup().getSpec().getVolumes())
        .filteredOn("name", "scratch")
        .extracting("ephemeral.volumeClaimTemplate.spec")
        .extracting("storageClassName", "resources.requests.storage")
        .containsExactly(tuple("fast", new Quantity("456Mi")));
  }

  @ParameterizedTest
  @CsvSource({"1Gi, 456Mi", "400Mi, 1Mi"})
  @DisplayName("request that room of their node, unless the limit in their namespace is lower")
  void scratchOnNode(String limit, String requested) {
    // Nodes are listed by their names, and the first one counts.
    world.add(
        null, Node.class, "0-" + namespace, "status: {allocatable: {ephemeral-storage: 9Gi}}");
    String defaults = "default: {ephemeral-storage: %s}, defaultRequest: {ephemeral-storage: 1Mi}";
    world.add(
        namespace,
        LimitRange.class,
        "storage",
        "spec: {limits: [{type: Container, %s}]}".formatted(defaults.formatted(limit)));
    ask("backup: {%s}".formatted(TO_CLAIM));

    Container store = startBackup().getSpec().getContainers().get(0);

    assertThat(store.getResources().getRequests())
        .containsEntry("ephemeral-storage", new Quantity(requested));
  }

  @AfterEach
  void removeNode() {
    admin.nodes().withName("0-" + namespace).delete();
  }

  private Pod startBackup() {
    ensure(NEW);
    cluster.setStatus(new EtcdClusterStatus());
    cluster.getStatus().backup = new BackupStatus();
    cluster.getStatus().backup.nextAt = "2026-01-01T00:00:00Z";
    eventually(() -> assertThat(world.get(Pod.class, namespace, "demo-1")).isNotNull());
    Turns healthy = cluster.getSpec().tls == null ? Turns.healthy() : Turns.healthy().overTls();
    healthy.database(2, 100 << 20, 1 << 20);
    backups.reconcile(
        cluster, () -> Optional.of(healthy.turn()), healthy.report(), Assertions::fail);
    return world.get(Pod.class, namespace, "demo-backup");
  }

  private PodSpec membersPod() {
    var members = admin.apps().statefulSets().inNamespace(namespace).withName("demo").require();
    return members.getSpec().getTemplate().getSpec();
  }

  /** The commands, arguments and variables of all containers, if KEY is "secret!". */
  private static String asContainersGetIt(PodSpec pod) {
    return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
        .flatMap(BackupPodsTest::texts)
        .map(text -> REPLACED.matcher(text).replaceAll(found -> replacement(found.group())))
        .collect(Collectors.joining("\n"));
  }

  private static String replacement(String found) {
    return found.equals("$$") ? "\\$" : "secret!";
  }

  private static Stream<String> texts(Container container) {
    Stream<String> values = container.getEnv().stream().map(EnvVar::getValue).map(String::valueOf);
    return Stream.of(container.getCommand().stream(), container.getArgs().stream(), values)
        .flatMap(texts -> texts);
  }
}
