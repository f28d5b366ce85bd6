package dev.requorum.e2e.scenario.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.move.MoveOwner;
import dev.requorum.e2e.move.OldEtcd;
import dev.requorum.e2e.move.OldStatefulSet;
import dev.requorum.e2e.move.SteadyClient;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.stage.WithOwnOperator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithOwnOperator
@Tag(Scenario.ASSURANCE)
@Tag("M03")
@DisplayName("A move")
class TroubledMoveTest extends MoveScenario {
  @Test
  @DisplayName("goes back halfway, and the source gets its third member again")
  void goesBack() throws Exception {
    OldMachines old = new OldMachines(cluster, terminal.home());
    afterTest(old);
    terminal.type(
        "curl --noproxy '*' -fsS -X PUT -d value=1 %s/v2/keys/legacy".formatted(old.endpoint()));
    SteadyClient steady = clientOf(old);
    MoveOwner owner = join(old);
    owner.followUntil("keys of the v2 API");
    owner.followUntil("All new members vote");
    terminal.type(shown("move-in.md", "goBack"));
    cluster.awaitMessage("Ready", "The source has 2 of its 3 members");
    old.addAgain(2);
    cluster.await(
        "the move is back", () -> cluster.condition("Ready").getReason().equals("MovedBack"));
    assertThat(client.persistentVolumeClaims().list().getItems()).hasSize(3);
    cluster.delete();
    assertThat(old.etcdctl("member list").lines())
        .hasSize(3)
        .allMatch(line -> line.contains("started, old-"));
    assertLostNothing(steady);
  }

  @Test
  @DisplayName("notices that its members were removed, refuses a changed manifest, and goes on")
  void removed() {
    OldStatefulSet old = plain();
    SteadyClient steady = clientOf(old);
    MoveOwner owner = join(old);
    owner.followUntil("Stop the old member old-2");
    List<String> ids =
        cluster.status().members.stream()
            .filter(one -> one.name.startsWith("demo"))
            .map(one -> one.id)
            .toList();
    ids.forEach(
        id ->
            cluster.await(
                id + " is removed",
                () ->
                    !old.etcdctl("member list").contains(id)
                        || !old.etcdctl("member remove " + id).isEmpty()));
    cluster.awaitEvents("MembersRemoved");
    cluster.change("version: " + TestCluster.VERSION);
    cluster.awaitMessage("Ready", "Take the change of the manifest back");
    cluster.change("version: " + OldEtcd.VERSION);
    owner.typeAt("no longer lists demo-0, demo-1");
    owner.followUntil("It is the last one");
    cluster.change(GO_BACK);
    cluster.awaitMessage("Ready", "Point the Service back");
    owner.followUntil("MovedBack");
    assertThat(old.etcdctl("member list").lines()).singleElement().asString().contains("old-0");
    assertLostNothing(steady);
  }

  @Test
  @DisplayName(
      "does not take old pods that start empty for the cluster, and rebuilds it only with an approval")
  void emptyPods() {
    OldStatefulSet old = plain();
    old.etcdctl("put kept yes");
    MoveOwner owner = join(old);
    owner.followUntil("Stop the old member old-2");
    String identity = member(0).claimUid() + member(1).claimUid();
    List<String> pods = List.of("old-0", "old-1", "old-2");
    site.holdDown(namespace, pods);
    cluster.awaitEvents("MoveWithoutQuorum");
    assertNoRebuildFor(LONG_ENOUGH);

    cluster.holdDown(List.of(0, 1));
    old.statefulSet().scale(0);
    pods.forEach(pod -> client.persistentVolumeClaims().withName("data-" + pod).delete());
    cluster.await(
        "the old claims are gone",
        () -> client.persistentVolumeClaims().list().getItems().size() == 2);
    site.release(namespace, pods);
    old.statefulSet().scale(3);
    cluster.awaitEvents("SourceDiverged");
    assertThat(another("old").member(0).status().clusterId())
        .isEqualTo(cluster.status().move.clusterID);
    cluster.release(List.of(0, 1));
    assertNoRebuildFor(LONG_ENOUGH);
    assertThat(member(0).claimUid() + member(1).claimUid()).isEqualTo(identity);

    old.statefulSet().scale(0);
    owner.typeAt("approve a rebuild without them");
    owner.followUntil(END);
    cluster.awaitCompleted();
    assertMovedIn();
    assertThat(member(2).read("kept")).containsEntry("kept", "yes");
  }

  private OldStatefulSet plain() {
    OldStatefulSet old = new OldStatefulSet(cluster, "http", Map.of());
    old.start(Map.of(), secret);
    return old;
  }
}
