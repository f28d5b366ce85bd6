package dev.requorum.e2e.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.ShippedManifest;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InOrder
@Order(1)
@Tag(Scenario.ASSURANCE)
@DisplayName("A recovery waits, and says why,")
class BlockedRecoveryTest extends Scenario {
  private Baseline before;
  private Path filler;
  private String originalData;

  @Test
  @Order(1)
  @Tag("S01")
  @DisplayName("while the operator may not list nodes")
  void nodesForbidden() {
    operator();
    client.rbac().clusterRoleBindings().withName("requorum-nodes-" + namespace).delete();
    // Room for the original, for what the failed restores leave, and for a database that grows.
    start(LOCAL_VOLUMES, "storageSpec: {volumeSizeRequest: 384Mi}");
    EtcdHttpClient.of(cluster).putMebibytes(member(0), 24);
    before = Baseline.of(cluster, 0);
    leaveEightMebibytes();

    var deleting = keepDeleting(List.of(1, 2));

    assertThat(cluster.awaitMessage("RecoveryBlocked", "forbidden").getStatus()).isEqualTo("True");
    assertThat(cluster.phase()).isEmpty();
    assertThat(cluster.attempts()).isZero();
    assertThat(cluster.replicas()).isEqualTo(3);
    ShippedManifest.grantRights(site, namespace);
    deleting.awaitRebuilding();
  }

  private void leaveEightMebibytes() {
    var disk = member(0).disk().toFile();
    assertThat(disk.getTotalSpace()).isEqualTo(384L << 20);
    filler = disk.toPath().resolve("filler");
    // etcd may take room between the look at the disk and the allocation.
    cluster.await(
        "the volume is filled",
        () -> {
          long free = disk.getUsableSpace() + filler.toFile().length();
          Command.run("fallocate", "--length=" + (free - (8 << 20)), filler.toString());
          return true;
        });
  }

  @Test
  @Order(2)
  @Tag("S23")
  @DisplayName("while the survivor's volume has no room for a copy of its database")
  void noRoom() throws IOException {
    cluster.await("all restores have failed", () -> cluster.blocked().equals("RestoreFailed"));

    assertThat(cluster.condition("RecoveryBlocked").getMessage())
        .contains("no space left on device", "Enlarge the claim", "demo-restore");
    assertThat(cluster.recovery().plan.databaseBytes).isGreaterThan(24L << 20);
    originalData = checksums();
    Files.delete(filler);
    cluster.restorePod().delete();
  }

  @Test
  @Order(3)
  @Tag("S19")
  @Tag("O03")
  @DisplayName("while there is no member list, and then ends with the original data unchanged")
  void noMemberList() {
    cluster.awaitPhase("ScalingOut");
    int replicas = cluster.replicas();

    member(0).local().pause();
    cluster.awaitReason("MemberListUnusable");
    assertThat(cluster.phase()).isEqualTo("ScalingOut");
    assertThat(cluster.replicas()).isGreaterThanOrEqualTo(replicas);
    member(0).local().resume();

    before.assertRecoveredBy("Restore");
    assertThat(cluster.attempts()).isEqualTo(1);
    assertThat(cluster.condition("RecoveryBlocked").getStatus()).isEqualTo("False");
    assertThat(checksums()).contains("snap/db").isEqualTo(originalData);
  }

  private String checksums() {
    return Command.run(
        "find", member(0).disk() + "/demo-0/member", "-type", "f", "-exec", "cksum", "{}", "+");
  }
}
