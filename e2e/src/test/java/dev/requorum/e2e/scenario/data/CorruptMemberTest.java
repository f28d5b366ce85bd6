package dev.requorum.e2e.scenario.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.resources.api.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows "A member is corrupt" in docs/quorum-lost.md. */
@Tag(Scenario.ASSURANCE)
@DisplayName("If a disk changes a value,")
class CorruptMemberTest extends Scenario {
  private static final String RIGHT = "count-100";

  @ParameterizedTest(name = "etcd {0}")
  @CsvSource({"3.6.16, --corrupt-check-time=10s", "3.5.36, --experimental-corrupt-check-time=10s"})
  @Tag("D03")
  @DisplayName(
      "the corrupt leader is replaced, whichever member the alarm names, and the alarm ends")
  void corruptLeader(String version, String check) throws IOException {
    start(
        PLAIN_TEXT,
        "version: " + version,
        Application.compacting(check),
        "recovery: {mode: Never}");
    member(0).put("stock", RIGHT);
    TestMember corrupt = member(2);
    String formerId = corrupt.status().memberId();
    changeOnDisk(corrupt, "count-999");
    cluster.await(corrupt + " leads", () -> takesTheLead(corrupt));

    assertThat(cluster.awaitMessage("Progressing", "mode is Never").getMessage())
        .startsWith("The data of demo-2 differs");
    new BackupOnDemand(cluster).makeOnClaim();
    assertThat(cluster.status().backup.latest.corruptMembers).containsExactly("demo-2");

    cluster.change("recovery: {mode: Automatic}");
    corrupt.awaitReplaced(formerId);
    assertAllAreSound();
    assertThat(cluster.attempts()).isZero();
  }

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.6.16", "3.5.36"})
  @Tag("D03")
  @DisplayName(
      "and etcd does not notice, the next backup does, and the corrupt follower is replaced")
  void corruptFollower(String version) throws IOException {
    start(PLAIN_TEXT, "version: " + version);
    member(0).put("stock", RIGHT);
    String formerId = member(2).status().memberId();
    changeOnDisk(member(2), "count-999");

    new BackupOnDemand(cluster).makeOnClaim();

    member(2).awaitReplaced(formerId);
    assertAllAreSound();
    assertThat(cluster.recovery().replacements)
        .extracting(one -> one.memberId)
        .containsExactly(formerId);
  }

  @Test
  @DisplayName("and no majority agrees, the cluster is rebuilt from the member that a human chose")
  void noMajority() throws IOException {
    start(PLAIN_TEXT, Application.compacting("--corrupt-check-time=10s"));
    member(0).put("stock", RIGHT);

    changeOnDisk(member(1), "count-777");
    changeOnDisk(member(2), "count-999");

    cluster.awaitMessage("Progressing", "no majority of the 3 voters agrees");
    putAside(member(1));
    putAside(member(2));

    cluster.awaitMessage("RecoveryBlocked", "to confirm the data of demo-0");
    cluster.annotate(EtcdCluster.APPROVE_RECOVERY, cluster.recovery().plan.hash);
    cluster.awaitCompleted();
    assertAllAreSound();
  }

  private void changeOnDisk(TestMember member, String value) throws IOException {
    Path database;
    try (Stream<Path> files = Files.walk(member.disk())) {
      database = files.filter(file -> file.endsWith("snap/db")).findFirst().orElseThrow();
    }
    cluster.await(
        member + " has stored the value",
        () -> contentOf(database.toFile(), ISO_8859_1).contains(RIGHT));
    member.local().hold();
    cluster.await(member + " has stopped", () -> member.local().process().isEmpty());
    Files.writeString(
        database, Files.readString(database, ISO_8859_1).replace(RIGHT, value), ISO_8859_1);
    member.local().release();
    cluster.await(member + " is back", () -> member.voters().size() == 3);
  }

  private boolean takesTheLead(TestMember member) {
    String id = member.status().memberId();
    cluster.members().stream()
        .filter(one -> one.status().leads())
        .findFirst()
        .ifPresent(leader -> leader.etcdctl("move-leader", id));
    return member.status().leads();
  }

  private static void putAside(TestMember member) {
    member
        .volume()
        .edit(
            volume ->
                volume
                    .edit()
                    .editSpec()
                    .withPersistentVolumeReclaimPolicy("Retain")
                    .endSpec()
                    .build());
    member.claim().delete();
    member.pod().delete();
  }

  private void assertAllAreSound() {
    member(0).awaitWrites();
    assertThat(member(0).etcdctl("alarm", "list")).isBlank();
    assertThat(cluster.members()).allMatch(member -> member.has(Map.of("stock", RIGHT)));
  }
}
