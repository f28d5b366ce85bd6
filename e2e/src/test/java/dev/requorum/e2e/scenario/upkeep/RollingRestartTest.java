package dev.requorum.e2e.scenario.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.PinnedVersions;
import dev.requorum.e2e.stage.RetryingClient;
import dev.requorum.e2e.stage.Scenario;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Order(1)
@Tag(Scenario.ASSURANCE)
@DisplayName("A client that tries each member")
class RollingRestartTest extends Scenario {
  private static final int DATA_MIB = Site.setting("DATA_MIB").map(Integer::parseInt).orElse(64);
  private static final String REPLACE =
      "metadata: {annotations: {operator.etcd.io/replace-volume: 'true'}}";

  @Test
  @DisplayName(
      "sees no failed write during a patch upgrade, a minor one, and a move to new volumes")
  void noFailedWrite() {
    start("version: " + PinnedVersions.of("ETCD_BEFORE"));
    EtcdHttpClient.of(cluster).putMebibytes(member(0), DATA_MIB);
    List<String> claims = cluster.each(TestMember::claimUid);

    try (RetryingClient writer = new RetryingClient(cluster)) {
      roll(() -> cluster.change("version: 3.5.36, etcdOptions: [--auto-compaction-retention=1h]"));
      roll(() -> cluster.change("version: " + TestCluster.VERSION));
      roll(() -> cluster.members().forEach(member -> Yaml.patch(member.claim(), REPLACE)));

      int written = writer.assertNoWriteFailed();
      assertThat(member(0).read(RetryingClient.PREFIX)).hasSize(written);
    }
    assertThat(cluster.each(TestMember::claimUid)).doesNotContainAnyElementsOf(claims);
    assertThat(cluster.attempts()).isZero();
  }

  private void roll(Runnable change) {
    List<String> pods = cluster.each(TestMember::podUid);
    Stopwatch time = Stopwatch.createStarted();
    change.run();
    cluster.await(
        "all members are restarted",
        () -> Collections.disjoint(pods, cluster.each(TestMember::podUid)) && cluster.isHealthy());
    System.out.printf("all members restarted with %d MiB of data in %s%n", DATA_MIB, time);
  }
}
