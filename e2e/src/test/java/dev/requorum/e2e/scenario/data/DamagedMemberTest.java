package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Damage;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.api.model.Event;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Order(1)
@Tag("D02")
@DisplayName("One member of three crashes at each start")
class DamagedMemberTest extends Scenario {
  @Test
  @Tag(ASSURANCE)
  @DisplayName("with a damaged database: it is replaced, its volume is kept, and nothing is lost")
  void isReplaced() {
    start();
    assertReplaced(Damage.ZEROED_PAGES, "has a damaged database");
  }

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.6.16", "3.5.36"})
  @Tag(ASSURANCE)
  @DisplayName(
      "and so is each one whose WAL is damaged, whose snapshot file is gone, or whose volume is empty")
  void otherDamage(String version) {
    start(
        PLAIN_TEXT,
        "version: " + version,
        "recovery: {maxAttempts: 10}",
        Application.compacting("--snapshot-count=10"));
    assertReplaced(Damage.CHANGED_WAL, "has a damaged WAL");
    // The member that took its place began with a snapshot from the leader.
    assertReplaced(Damage.EMPTIED, "is empty");
    assertReplaced(Damage.CUT_WAL, "has a damaged WAL");
    assertReplaced(Damage.NO_SNAPSHOT_FILE, "has a damaged WAL");
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("with a wrong option: its disk shows no damage, and it is not replaced")
  void onlyCrashes() {
    start(PLAIN_TEXT);
    List<String> claims = cluster.each(TestMember::claimUid);
    cluster.members().forEach(member -> member.local().restartLate());
    cluster.change("etcdOptions: [--no-such-option]");

    cluster.await(
        "a disk shows no damage",
        () ->
            cluster.status().members.stream()
                .anyMatch(member -> String.valueOf(member.disk).startsWith("shows no damage")));
    assertNoRebuildFor(LONG_ENOUGH);
    cluster.change("etcdOptions: null");
    cluster.await(
        "all members start again",
        () -> cluster.members().stream().allMatch(member -> member.tryPut("probe", "1")));
    cluster.awaitHealthy();

    assertThat(cluster.each(TestMember::claimUid)).isEqualTo(claims);
    assertThat(cluster.recovery().replacements).isEmpty();
  }

  private void assertReplaced(Damage damage, String finding) {
    Baseline before = Baseline.of(cluster, 0);
    TestMember damaged = member(2);
    String formerId = damaged.status().memberId();
    var volume = damaged.volume();
    String kept = volume.require().getMetadata().getName();

    damage.strike(damaged);

    damaged.awaitReplaced(formerId);
    before.assertNothingLost();
    assertThat(cluster.events("MemberReplaced"))
        .extracting(Event::getMessage)
        .contains(
            "The disk of demo-2 %s. The member is replaced, and PersistentVolume %s is kept"
                .formatted(finding, kept));
    assertThat(volume.require().getSpec().getPersistentVolumeReclaimPolicy()).isEqualTo("Retain");
    cluster.await("no pod reads a disk", () -> client.pods().list().getItems().size() == 3);
  }
}
