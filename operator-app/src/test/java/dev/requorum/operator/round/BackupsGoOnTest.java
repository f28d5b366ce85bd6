package dev.requorum.operator.round;

import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.TurnListener;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.Tokens;
import dev.requorum.operator.TestOperator;
import dev.requorum.operator.fleet.PlayedBackup;
import dev.requorum.operator.fleet.PlayedMembers;
import dev.requorum.ports.PortFailure;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.backup.ClusterBackups;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.status.Turns;
import dev.requorum.resources.world.OperatorWorld;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Binding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplate;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All cases share one cluster. Its rounds get manifests that the definition would not store. */
@DisplayName("The backups of a cluster with played members")
@ResourceLock("the addresses of played members")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class BackupsGoOnTest {

  private static final String LONG_AGO = "2020-01-01T00:00:00Z";

  private final TestCluster cluster = new TestCluster("c-0");
  private final PlayedBackup pod = new PlayedBackup(cluster);
  private final Set<Class<?>> unreadable = new HashSet<>();
  private Consumer<EtcdCluster> manifest = unchanged -> {};
  @AutoClose final PlayedMembers members = new PlayedMembers(cluster.namespace(), 1);
  @AutoClose private final KubernetesClient client = cluster.world().operator();

  @AutoClose
  private final ProcessWiring process =
      new ProcessWiring(
          new TestOperator(cluster.namespace()).config(),
          client,
          this::find,
          new ProcessWiring.Options(
              "operator", write -> true, TurnListener.none(), ports -> ports));

  private final Wiring wiring = process.current();

  @BeforeAll
  void start() {
    cluster.create(PlayedBackup.SPEC);
    eventually(
        () -> {
          round();
          assertThat(cluster.condition("Progressing")).contains("AsDesired");
        });
    assertBacksUp();
  }

  @AfterEach
  void repair() {
    manifest = unchanged -> {};
    unreadable.clear();
    pod.delete();
    patchStatus(cluster.object(EtcdCluster.class, ""), "backup: {failures: null}");
  }

  static Stream<Named<Consumer<EtcdCluster>>> manifests() {
    return Stream.of(
        Named.of("the interval is refused", it -> it.getSpec().backup.every = "10s"),
        Named.of("the retention is refused", it -> it.getSpec().backup.retention = "12h"),
        Named.of("the destination is refused", it -> it.getSpec().backup.destination.volume = null),
        Named.of("the version is refused", it -> it.getSpec().version = "latest"),
        Named.of("the size is refused", it -> it.getSpec().size = 0),
        Named.of(
            "the cluster is paused, and its size is refused",
            it -> {
              it.getSpec().paused = true;
              it.getSpec().size = 10;
            }));
  }

  @ParameterizedTest(name = "go on to the same claim if {0}")
  @MethodSource("manifests")
  void refused(Consumer<EtcdCluster> change) {
    manifest = change;

    assertThat(assertBacksUp().getSpec().getVolumes())
        .filteredOn(volume -> volume.getPersistentVolumeClaim() != null)
        .extracting("persistentVolumeClaim.claimName")
        .containsExactly("b");
    assertThat(cluster.condition("Progressing")).matches("False (InvalidSpec|Paused).*");
    assertThat(cluster.object(PodTemplate.class, "-backups").require().toString())
        .contains("claimName=b");
  }

  @ParameterizedTest(name = "go on if each request for the {0} fails")
  @ValueSource(classes = {Service.class, PodDisruptionBudget.class})
  void failing(Class<?> kind) {
    unreadable.add(kind);

    assertBacksUp();
    assertThat(cluster.condition("Progressing")).contains("PortFailed");
  }

  @Test
  @DisplayName("go on if the record of recoveries cannot be read")
  void unreadableRecord() {
    var stored = cluster.object(EtcdCluster.class, "");
    patchStatus(stored, "recovery: {id: i-1, phase: Detecting, detectedAt: yesterday}");
    try {
      assertBacksUp();
      assertThat(cluster.condition("RecoveryBlocked")).contains("RecordUnreadable");
    } finally {
      patchStatus(stored, "recovery: {id: null, phase: null, detectedAt: null}");
    }
  }

  @Test
  @DisplayName("end if another owner has the members, and BackedUp says so in time")
  void foreignMembers() {
    var set = cluster.object(StatefulSet.class, "");
    String ours = cluster.get().uid();
    backUpJustNow();
    OperatorWorld.edit(set, it -> it.getMetadata().getOwnerReferences().get(0).setUid("other"));
    try {
      patchStatus(
          cluster.object(EtcdCluster.class, ""),
          "backup: {latest: {takenAt: '%s'}}".formatted(LONG_AGO));
      makeDue();
      round();
      assertThat(backupPod()).isNull();
      assertThat(cluster.condition("BackedUp")).startsWith("False BackupOverdue");
    } finally {
      OperatorWorld.edit(set, it -> it.getMetadata().getOwnerReferences().get(0).setUid(ours));
    }
  }

  @Test
  @DisplayName("need a round when the newest one gets too old, even before the next try")
  void getsOld() {
    backUpJustNow();
    assertThat(wiring.backups.isDue(cluster.get())).isFalse();

    EtcdCluster later = cluster.get();
    later.getStatus().backup.latest.takenAt = Instant.now().minus(Duration.ofDays(61)).toString();

    assertThat(wiring.backups.isDue(later)).isTrue();
  }

  @Test
  @DisplayName("go on if the node of a pod falls silent")
  void silentNode() {
    String node = cluster.namespace() + "-other";
    cluster
        .world()
        .add(null, Node.class, node, "status: {conditions: [{type: Ready, status: 'True'}]}");
    makeDue();
    round();
    cluster
        .world()
        .add(
            cluster.namespace(), Binding.class, "c-0-backup", "target: {name: %s}".formatted(node));
    pod.begin("save");
    round();
    assertThat(cluster.get().getStatus().backup.failures).isNull();

    patchStatus(
        cluster.world().admin().nodes().withName(node),
        "conditions: [{type: Ready, status: Unknown}]");
    eventually(
        PlayedBackup.PROMPTLY,
        () -> {
          round();
          assertThat(backupPod()).isNull();
        });

    cluster.awaitWarning("BackupFailed", "the node %s of its pod does not report".formatted(node));
    assertBacksUp();
  }

  @Test
  @DisplayName("begin no requested one with a manifest that has changed since")
  void outdatedManifest() throws Exception {
    backUpJustNow();
    cluster.askForBackup("c-0-now");
    var request = cluster.object(EtcdBackup.class, "-now");
    try {
      wiring.backups.reconciler().reconcile(request.require(), null);
      manifest = it -> it.getMetadata().setGeneration(it.getMetadata().getGeneration() - 1);
      round();
      assertThat(backupPod()).isNull();

      manifest = unchanged -> {};
      round();
      assertThat(backupPod()).isNotNull();
    } finally {
      request.delete();
    }
  }

  @Test
  @DisplayName("give up a pod after twice the interval")
  void deadline() {
    makeDue();
    round();
    pod.begin("save");

    assertThat(tendAfter(Duration.ofDays(59))).isEmpty();
    assertThat(tendAfter(Duration.ofDays(61)))
        .singleElement()
        .asString()
        .contains("its pod did not end by");
  }

  @Test
  @DisplayName("fail with the name of the field if no valid destination was ever known")
  void noDestination() {
    manifest =
        it -> {
          it.getSpec().backup.destination.volume = null;
          it.getStatus().backup.latest.destination = null;
        };
    makeDue();

    round();

    assertThat(backupPod()).isNull();
    cluster.awaitWarning("BackupFailed", "spec.backup.destination.volume.claimName is required");
    manifest = unchanged -> {};
    assertBacksUp();
  }

  /** Returns the warnings of an operator whose clock is so far ahead. */
  private List<StatusReport.Warning> tendAfter(Duration time) {
    StatusReport report = Turns.healthy().report();
    new ClusterBackups(
            client, "operator", TlsIdentities.none(), Tokens.none(), () -> Instant.now().plus(time))
        .reconcile(
            cluster.get(), () -> Optional.of(Turns.healthy().turn()), report, Assertions::fail);
    return report.warnings();
  }

  /** Plays one backup on schedule to its end, and returns its pod. */
  private Pod assertBacksUp() {
    long revision = Instant.now().toEpochMilli();
    makeDue();
    round();
    Pod started = backupPod();
    assertThat(started).as("the pod of the backup").isNotNull();
    pod.succeed(revision);
    round();
    assertThat(cluster.get().getStatus().backup.latest.revision).isEqualTo(revision);
    round();
    assertThat(backupPod()).isNull();
    return started;
  }

  private void backUpJustNow() {
    String next = Instant.now().plus(Duration.ofDays(1)).toString();
    String backup =
        "backup: {latest: {takenAt: '%s'}, nextAt: '%s'}".formatted(Instant.now(), next);
    patchStatus(cluster.object(EtcdCluster.class, ""), backup);
    round();
    assertThat(cluster.condition("BackedUp")).startsWith("True");
  }

  private void makeDue() {
    patchStatus(
        cluster.object(EtcdCluster.class, ""), "backup: {nextAt: '%s'}".formatted(LONG_AGO));
  }

  private Pod backupPod() {
    return cluster.object(Pod.class, "-backup").get();
  }

  private void round() {
    EtcdCluster seen = cluster.get();
    manifest.accept(seen);
    try {
      ClusterRound.run(wiring, seen, (turn, policy) -> {});
    } catch (PortFailure e) {
      assertThat(unreadable).as("what makes a round fail: %s", e).isNotEmpty();
    }
  }

  private Optional<HasMetadata> find(HasMetadata wanted) {
    if (unreadable.contains(wanted.getClass())) {
      throw new PortFailure("read " + wanted.getKind(), "too many requests");
    }
    return Optional.ofNullable(client.resource(wanted).get());
  }
}
