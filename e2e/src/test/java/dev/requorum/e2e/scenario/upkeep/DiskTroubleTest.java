package dev.requorum.e2e.scenario.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.Command;
import dev.requorum.e2e.world.WorldPod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@Tag("D07")
@DisplayName("A disk that is whole")
class DiskTroubleTest extends Scenario {
  @Test
  @DisplayName(
      "and full is grown once the manifest has a limit. Until then, the condition names the size")
  void full() {
    start(PLAIN_TEXT, "storageSpec: {storageClassName: growing, volumeSizeRequest: 200Mi}");
    Baseline before = Baseline.of(cluster, 0);
    String claim = member(2).claimUid();
    member(2).local().restartLate();
    assertThat(Command.succeeds("cat /dev/zero >" + member(2).disk().resolve("filler"))).isFalse();
    cluster.await(
        "the database of demo-2 cannot grow",
        () -> {
          EtcdHttpClient.inPlainText().putMebibytes(member(0), 1);
          return !member(2).tryPut("probe", "1");
        });

    assertThat(cluster.awaitMessage("SpaceLeft", "is full, so demo-2 does not run").getMessage())
        .contains("It needs 456Mi");
    assertThat(cluster.condition("SpaceLeft").getReason()).isEqualTo("VolumeFull");
    cluster.change("storageSpec: {volumeSizeLimit: 400Mi}");

    cluster.await("demo-2 is back", () -> member(2).tryPut("probe", "1"));
    before.assertNothingLost();
    assertThat(member(2).claimUid()).isEqualTo(claim);
    assertThat(member(2).claim().require().getStatus().getCapacity())
        .containsValue(new Quantity("400Mi"));
  }

  @Test
  @DisplayName("and slow is said to be slow, and its member gives up the lead")
  void slow() {
    assumeTrue(WorldPod.canSlowDisk(), "strace cannot delay the writes of a process here");
    useOperator(Map.of("DISK_INTERVAL", "5s"));
    start();
    cluster.awaitCondition("DisksFast", "True");
    TestMember leader = cluster.leader();

    Runnable mend = leader.local().slowDisk(Duration.ofMillis(150));
    afterTest(mend::run);

    assertThat(cluster.awaitCondition("DisksFast", "False").getMessage())
        .startsWith("The disk of " + leader.name());
    cluster.awaitEvents("DiskSlow");
    assertThat(leader.status().leads()).isFalse();
    mend.run();
    cluster.awaitCondition("DisksFast", "True");
  }
}
