package dev.requorum.operator;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.requorum.fabric8.status.BackupStatus;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.Tokens;
import dev.requorum.operator.fleet.PlayedBackup;
import dev.requorum.operator.fleet.PlayedMembers;
import dev.requorum.ports.ClusterRef;
import dev.requorum.resources.api.BackupSpec;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.backup.ClusterBackups;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.status.Turns;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@DisplayName("An EtcdBackup, on a real API server with played members and a played pod")
@ResourceLock("the addresses of played members")
class EtcdBackupTest {

  private final TestCluster cluster = new TestCluster("c-0");
  private final PlayedBackup pod = new PlayedBackup(cluster);
  @AutoClose private final TestOperator operator = new TestOperator(cluster.namespace());
  @AutoClose final PlayedMembers members = new PlayedMembers(cluster.namespace(), 1);
  private String firstPod;

  @BeforeEach
  void askCalmCluster() {
    cluster.create(PlayedBackup.SPEC);
    operator.start();
    cluster.awaitCondition("Progressing", "AsDesired");
    cluster.askForBackup("first");
    firstPod = pod.awaitPod("");
  }

  @Test
  @DisplayName("is served by the next pod, tells its steps, and keeps its result")
  void served() throws IOException {
    cluster.askForBackup("second");
    pod.begin("save");
    await("first", "Running: step 1 of 4: saving a snapshot");
    await("second", "Pending: waiting for another backup to end");
    HttpServer reports =
        pod.report("{\"work\": \"SAVING\", \"bytes\": 3145728, \"total\": 8388608}");
    try {
      await(
          "first",
          "Running: step 1 of 4: saving a snapshot, and comparing it with the members (3 of 8 MiB saved)");
    } finally {
      reports.stop(0);
    }
    pod.begin("save", "restore");
    await("first", "Running: step 2 of 4: restoring it");

    operator.close();
    pod.succeed(42);
    operator.start();
    await("first", "Succeeded: everything up to revision 42 is in u/1-42.db.gz");
    EtcdBackup finished = find("first");
    assertThat(finished.getStatus().stored.revision).isEqualTo(42);
    pod.awaitPod(firstPod);
    BackupStatus before = cluster.get().getStatus().backup;
    assertThat(before.latest.revision).isEqualTo(42);

    pod.fail("the bucket is full");
    await("second", "Failed: the bucket is full");
    cluster.awaitWarning("BackupFailed", "");
    pod.awaitNoPod();
    assertThat(cluster.get().getStatus().backup.failures).isEqualTo(1);
    assertThat(cluster.get().getStatus().backup.nextAt).isEqualTo(before.nextAt);
    assertThat(find("first").getMetadata()).isEqualTo(finished.getMetadata());
  }

  @Test
  @DisplayName(
      "stays where its pod stored it, also if the destination changes or is removed for a moment")
  void remembered() {
    BackupSpec moved = cluster.get().getSpec().backup;
    moved.destination.volume.claimName = "other";
    cluster.edit(manifest -> manifest.getSpec().backup = moved);
    eventually(() -> assertThat(cluster.get().getStatus().observedGeneration).isEqualTo(2));
    pod.succeed(42);
    await("first", "Succeeded");
    pod.awaitPod(firstPod);

    cluster.edit(manifest -> manifest.getSpec().backup = null);
    pod.awaitNoPod();
    cluster.edit(manifest -> manifest.getSpec().backup = moved);

    var backups =
        new ClusterBackups(
                cluster.world().admin(),
                "no image",
                TlsIdentities.none(),
                Tokens.none(),
                Instant::now)
            .source();
    ClusterRef ref = cluster.get().ref();
    PodSpec member = cluster.get(StatefulSet.class).getSpec().getTemplate().getSpec();
    PodSpec restore = backups.fetching(ref, backups.newest(ref).orElseThrow().name(), member);
    assertThat(restore.getVolumes())
        .map(Volume::getPersistentVolumeClaim)
        .filteredOn(Objects::nonNull)
        .map(claim -> claim.getClaimName())
        .containsExactly("b");
  }

  @Test
  @DisplayName("says why its pod does not start, and fails after minutes or if the pod is deleted")
  void podDoesNotStart() {
    String trouble = "its pod does not start: secret \"s3\" not found";
    pod.warn("secret \"s3\" not found");
    await("first", "Running: " + trouble);
    Instant later = Instant.now().plus(Duration.ofMinutes(6));
    StatusReport report = Turns.healthy().report();
    new ClusterBackups(
            cluster.world().admin(), "no image", TlsIdentities.none(), Tokens.none(), () -> later)
        .reconcile(
            cluster.get(), () -> Optional.of(Turns.healthy().turn()), report, Assertions::fail);
    assertThat(report.warnings().get(0).message()).contains("1 try failed: " + trouble);

    pod.delete();
    await("first", "Failed: its pod was deleted before it ended");
    pod.awaitNoPod();
  }

  @Test
  @DisplayName("fails without a cluster that has spec.backup, and its pod is deleted")
  void refused() {
    pod.begin("save");
    await("first", "Running: step 1 of 4");
    cluster.edit(manifest -> manifest.getSpec().backup = null);
    await("first", "Failed: EtcdCluster c-0 has no spec.backup");
    pod.awaitNoPod();

    cluster.askForBackup("later");
    await("later", "Failed: EtcdCluster c-0 has no spec.backup");
    new TestCluster(cluster.world(), cluster.namespace(), "nowhere").askForBackup("none");
    await("none", "Failed: there is no EtcdCluster nowhere in namespace " + cluster.namespace());
  }

  private EtcdBackup find(String name) {
    return cluster.world().get(EtcdBackup.class, cluster.namespace(), name);
  }

  private void await(String name, String expected) {
    eventually(
        PlayedBackup.PROMPTLY,
        () -> {
          EtcdBackup.Status now = find(name).getStatus();
          assertThat(now == null ? "" : now.phase + ": " + now.message).startsWith(expected);
        });
  }
}
