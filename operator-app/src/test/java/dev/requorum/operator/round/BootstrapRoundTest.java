package dev.requorum.operator.round;

import static dev.requorum.resources.world.OperatorWorld.edit;
import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static dev.requorum.resources.world.TestCluster.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.TurnListener;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.operator.TestOperator;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.status.ExplainCommand;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** No pod runs here. The tests say how each one ends. */
@DisplayName("A new cluster with spec.bootstrap")
class BootstrapRoundTest {

  private static final String IN_CLAIM = "destination: {provider: volume, volume: {claimName: b}}";
  private static final String FROM_BACKUP = "bootstrap: {backup: {cluster: old, " + IN_CLAIM + "}}";
  private static final String FROM_FILE = "bootstrap: {snapshot: {file: a.zip, " + IN_CLAIM + "}}";
  private static final String NONE = "the claim b has no backup of prod/old";
  private static final String RESERVED = "operator.etcd.io/reserved-for-bootstrap";
  private static final String TRY = "operator.etcd.io/bootstrap-try";

  private final TestCluster demo = new TestCluster("demo");
  private final Resource<Pod> pod = demo.object(Pod.class, "-bootstrap");
  private final Resource<PersistentVolumeClaim> claim =
      new TestCluster(demo.world(), demo.namespace(), "etcd-data-demo")
          .object(PersistentVolumeClaim.class, "-0");

  @AutoClose private final KubernetesClient client = demo.world().operator();

  @AutoClose
  private final ProcessWiring process =
      new ProcessWiring(
          new TestOperator(demo.namespace()).config(),
          client,
          any -> Optional.empty(),
          new ProcessWiring.Options(
              "operator:1", write -> true, TurnListener.none(), ports -> ports));

  private final Wiring wiring = process.current();

  @Test
  @DisplayName("says which backup it began with")
  void restored() {
    begin(FROM_BACKUP);
    String backup =
        """
        {"namespace": "prod", "cluster": "old", "file": "f", "takenAt": "2026-12-23T09:00:00Z",
         "revision": 7, "etcdVersion": "3.6.16", "sha256": "a"}""";
    end("initContainerStatuses", "fetch-backup", 0, backup);
    end("containerStatuses", "end-sessions", 0, "");

    assertThat(startedAs()).isEqualTo("existing");
    assertThat(demo.condition("Bootstrapped"))
        .isEqualTo(
            "True DataRestored: The cluster began with the backup of prod/old that was taken at 2026-12-23T09:00:00Z, up to revision 7");
    assertThat(explained()).contains("Data       The cluster began with the backup of prod/old");
  }

  @Test
  @DisplayName("keeps the data that it reported, also if spec.bootstrap is removed at once")
  void removedOnceReported() {
    begin(FROM_FILE);
    end("containerStatuses", "restore", 0, "");
    runUntil(() -> demo.condition("Bootstrapped").startsWith("True DataRestored"));

    demo.edit(cluster -> cluster.getSpec().bootstrap = null);

    assertThat(startedAs()).isEqualTo("existing");
  }

  @Test
  @DisplayName("does not start on what the late pod of a try that was given up restored")
  void latePod() {
    begin(FROM_FILE);
    Pod late = pod.get();
    pod.withGracePeriod(0).delete();
    runUntil(() -> pod.get() != null);
    pod.withGracePeriod(0).delete();

    late.getMetadata().setResourceVersion(null);
    client.resource(late).create();
    end("containerStatuses", "restore", 0, "");
    runUntil(() -> pod.get() == null);
    runUntil(() -> pod.get() != null);
    end("containerStatuses", "restore", 0, "");

    assertThat(startedAs()).isEqualTo("existing");
    String inUse = ClaimAnnotations.of(claim.get()).directory().orElseThrow();
    assertThat(Serialization.asJson(late)).doesNotContain(inUse);
  }

  @Test
  @DisplayName("does not advise to wait for a backup while it is stuck")
  void stuckWithBackups() {
    begin(FROM_FILE + ", backup: {" + IN_CLAIM + "}");
    failFetch(65, "a.zip is empty");

    assertThat(demo.condition("BackedUp")).contains("There is no backup yet");
    assertThat(explained()).containsOnlyOnce("To do").contains("Replace the file");
  }

  @Test
  @DisplayName("starts empty if it was never backed up and may, but not if the bucket is away")
  void emptyIfNone() {
    begin(FROM_BACKUP.replace("cluster: old", "cluster: old, emptyIfNone: true"));
    assertThat(failFetch(1, "no answer")).startsWith("False BootstrapFailed");
    assertThat(failFetch(65, "a file is damaged")).startsWith("False SnapshotUnusable");
    assertThat(demo.get(StatefulSet.class)).isNull();

    failFetch(67, NONE);

    assertThat(startedAs()).isEqualTo("new");
    assertThat(demo.condition("Bootstrapped"))
        .isEqualTo("False StartedEmpty: The cluster began empty: " + NONE);
    demo.awaitWarning("StartedEmpty", NONE);
  }

  @Test
  @DisplayName("starts empty once a bootstrap that failed is removed")
  void takenBack() {
    begin(FROM_BACKUP);
    String failure = failFetch(67, NONE);

    demo.edit(cluster -> cluster.getSpec().bootstrap = null);

    assertThat(startedAs()).isEqualTo("new");
    assertThat(failure).isEqualTo("False SnapshotMissing: spec.bootstrap failed: " + NONE);
    assertThat(demo.condition("Bootstrapped")).startsWith("no condition");
  }

  @Test
  @DisplayName("starts empty also if an earlier release tried the bootstrap that is removed")
  void takenBackAfterUpgrade() {
    beginInEarlierRelease();

    demo.edit(cluster -> cluster.getSpec().bootstrap = null);

    assertThat(startedAs()).isEqualTo("new");
  }

  @Test
  @DisplayName("starts on what the pod of an earlier release restored")
  void restoredAfterUpgrade() {
    beginInEarlierRelease();

    end("containerStatuses", "restore", 0, "");

    assertThat(startedAs()).isEqualTo("existing");
  }

  @Test
  @DisplayName("tries a corrected manifest at once, after removing what the last try wrote")
  void corrected() {
    begin(FROM_FILE);
    failFetch(65, "a.zip is empty");
    assertThat(explained())
        .containsOnlyOnce("a.zip is empty")
        .contains("Replace the file")
        .doesNotContainIgnoringCase("enlarge");

    demo.edit(cluster -> cluster.getSpec().bootstrap.snapshot.file = "b.zip");

    runUntil(() -> orderOfPod().contains("b.zip"));
    assertThat(pod.get().getSpec().getInitContainers())
        .extracting(Container::getName)
        .containsExactly("remove-earlier-tries", "fetch-backup");
  }

  @Test
  @DisplayName("gets a larger claim if the manifest asks for it")
  void tooSmall() {
    begin(FROM_FILE);
    assertThat(orderOfPod()).contains("\"bytes\":" + (1L << 30));
    assertThat(failFetch(68, "a.zip is large")).startsWith("False ClaimTooSmall");

    demo.edit(cluster -> cluster.getSpec().storageSpec.volumeSizeRequest = new Quantity("2Gi"));

    runUntil(() -> orderOfPod().contains("\"bytes\":" + (2L << 30)));
  }

  @Test
  @DisplayName("blames its claim only if that is what is full")
  void full() {
    begin(FROM_FILE);
    assertThat(failFetch(1, "no space left on device")).startsWith("False BootstrapFailed");

    end("initContainerStatuses", "fetch-backup", 0, "");
    end("containerStatuses", "restore", 1, "Error: write db: no space left on device");
    run();

    assertThat(demo.condition("Progressing"))
        .isEqualTo("False ClaimTooSmall: spec.bootstrap failed: claim etcd-data-demo-0 is full");
  }

  @Test
  @DisplayName("says that it is ignored, if a claim may have data")
  void ignored() {
    String bound =
        "spec: {volumeName: old, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";
    demo.world().add(demo.namespace(), PersistentVolumeClaim.class, "etcd-data-demo-1", bound);
    create(FROM_FILE);
    run();
    assertThat(demo.condition("Bootstrapped"))
        .startsWith("False BootstrapIgnored")
        .contains("claim etcd-data-demo-1");
    assertThat(pod.get()).isNull();
  }

  @Test
  @DisplayName("says that it has no effect on a cluster that has lived")
  void tooLate() {
    liveIn(Optional.empty());

    assertThat(pod.get()).isNull();
    assertThat(demo.condition("Bootstrapped"))
        .startsWith("False BootstrapIgnored: spec.bootstrap has no effect");
  }

  @Test
  @DisplayName("says nothing of data that an earlier release may have restored")
  void restoredByEarlierRelease() {
    liveIn(Optional.of("20261125-034918-0-1"));

    assertThat(demo.condition("Bootstrapped")).startsWith("no condition");
  }

  @Test
  @DisplayName("neither trusts nor deletes a pod of another owner that has the name of its own")
  void foreignPod() {
    String theirs = "spec: {containers: [{name: restore, image: a}]}";
    demo.world().add(demo.namespace(), Pod.class, "demo-bootstrap", theirs);
    end("containerStatuses", "restore", 0, "");
    create(FROM_FILE);
    run();
    run();
    assertThat(demo.condition("Progressing"))
        .startsWith("False NameTaken")
        .contains("demo-bootstrap belongs to no controller");

    demo.edit(cluster -> cluster.getSpec().bootstrap = null);
    runUntil(() -> demo.get(StatefulSet.class) != null);
    assertThat(pod.get().isMarkedForDeletion()).isFalse();
  }

  private void create(String bootstrap) {
    demo.create("storageSpec: {volumeSizeRequest: 1Gi}, " + bootstrap);
  }

  /** Leaves a pod under way, and a claim that has got a volume. */
  private void begin(String bootstrap) {
    create(bootstrap);
    runUntil(() -> pod.get() != null);
    edit(claim, live -> live.getSpec().setVolumeName("of-" + demo.namespace()));
  }

  private void beginInEarlierRelease() {
    begin(FROM_BACKUP);
    edit(claim, live -> live.getMetadata().getAnnotations().remove(RESERVED));
    edit(claim, live -> live.getMetadata().getAnnotations().remove(TRY));
    edit(
        pod, live -> live.getMetadata().getAnnotations().remove("operator.etcd.io/bootstrap-hash"));
    edit(
        pod,
        live ->
            live.getMetadata().getAnnotations().remove("kubectl.kubernetes.io/default-container"));
  }

  /** Leaves a cluster that has lived, with its data in that directory or at the top. */
  private void liveIn(Optional<String> directory) {
    create(FROM_FILE);
    patchStatus(demo.object(EtcdCluster.class, ""), "observedGeneration: 1");
    String version = demo.get().getMetadata().getResourceVersion();
    LastKnown known = SampleRecords.steady().lastKnown();
    var record =
        SampleRecords.steady()
            .withLastKnown(new LastKnown(true, known.clusterId(), known.members(), directory));
    assertThat(wiring.ports.records().store(demo.get().ref(), record, version)).isPresent();
    runUntil(() -> demo.get(StatefulSet.class) != null);
  }

  /** Returns what the next round says under Progressing. */
  private String failFetch(int exitCode, String message) {
    end("initContainerStatuses", "fetch-backup", exitCode, message);
    patchStatus(pod, "phase: Failed");
    run();
    return demo.condition("Progressing");
  }

  private void end(String list, String container, int exitCode, String message) {
    String status = "%s: [{name: %s, state: {terminated: {exitCode: %d, message: %s}}}]";
    patchStatus(pod, status.formatted(list, container, exitCode, Serialization.asJson(message)));
  }

  /** What the container that fetches is told; empty text without a pod. */
  private String orderOfPod() {
    return Optional.ofNullable(pod.get()).stream()
        .flatMap(live -> live.getSpec().getInitContainers().stream())
        .flatMap(container -> container.getArgs().stream())
        .reduce("", String::concat);
  }

  /** Runs rounds until the members start, and returns whether as a new or an existing cluster. */
  private String startedAs() {
    runUntil(() -> demo.get(StatefulSet.class) != null);
    assertThat(pod.get()).isNull();
    assertThat(claim.get().getMetadata().getAnnotations()).doesNotContainKey(RESERVED);
    return demo.object(ConfigMap.class, "-state").get().getData().get("ETCD_INITIAL_CLUSTER_STATE");
  }

  private String explained() {
    var text = new ByteArrayOutputStream();
    var out = new PrintStream(text, true, UTF_8);
    ExplainCommand.run(
        new ByteArrayInputStream(Serialization.asJson(demo.get()).getBytes(UTF_8)), out, out);
    return text.toString(UTF_8);
  }

  private void runUntil(BooleanSupplier done) {
    eventually(
        () -> {
          run();
          assertThat(done.getAsBoolean()).as(demo.condition("Progressing")).isTrue();
        });
  }

  private void run() {
    ClusterRound.run(wiring, demo.get(), (turn, policy) -> {});
  }
}
