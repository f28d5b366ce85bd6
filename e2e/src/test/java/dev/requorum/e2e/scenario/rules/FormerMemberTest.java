package dev.requorum.e2e.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.Command;
import dev.requorum.fabric8.controlplane.Binaries;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Scenario.ASSURANCE)
@DisplayName("A lost member that runs again after the rebuild, where Kubernetes does not see it,")
class FormerMemberTest extends Scenario {
  @ParameterizedTest(name = "is refused and serves no clients after {0}")
  @CsvSource({
    "ForceNewCluster, because it was removed, false",
    "Restore, cluster ID mismatch, true"
  })
  void isRefused(String strategy, String refusal, boolean livesOn, @TempDir Path data) {
    start(PLAIN_TEXT, "recovery: {strategy: " + strategy + "}");
    String formerId = member(0).status().memberId();
    Baseline before = Baseline.of(cluster, 2);
    cluster.holdDown(List.of(0, 1));
    Command.run("cp", "-R", member(0).disk() + "/demo-0/.", data.toString());
    cluster.awaitPhase("ScalingOut");

    List<String> command =
        List.of(
            Binaries.path("etcd-" + TestCluster.VERSION).toString(),
            "--name=demo-0",
            "--data-dir=" + data,
            "--listen-client-urls=http://0.0.0.0:2379",
            "--advertise-client-urls=http://0.0.0.0:2379",
            "--listen-peer-urls=http://0.0.0.0:2380");
    var former = site.world().startProcess(namespace, command, Map.of());
    afterTest(former::kill);
    var survivor = member(2).local().process().orElseThrow();
    cluster.await(
        "the survivor logs its refusal",
        () -> survivor.log().lines().anyMatch(l -> l.contains(refusal) && l.contains(formerId)));
    cluster.release(List.of(0, 1));

    before.assertRecovered();
    assertThat(former.isAlive()).isEqualTo(livesOn);
    assertThat(former.log().contains("has been permanently removed")).isEqualTo(!livesOn);
    assertThat(former.log()).doesNotContain("ready to serve client requests");
    assertThat(member(2).etcdctl("member", "list")).doesNotContain(formerId);
  }
}
