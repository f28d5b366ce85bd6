package dev.requorum.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.quorum.DataComparison;
import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.JetcdMemberProbe;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberProbe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches for a false verdict of the operator's comparison. {@code COMPARISONS} sets how many are
 * made on each version.
 */
@Tag(Scenario.ASSURANCE)
@Tag("D03")
@DisplayName("Comparisons in a row of a cluster in use")
class ComparisonsInARowTest {
  private static final int COMPARISONS = Program.count("COMPARISONS", 1000);
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @ParameterizedTest(name = "etcd {0}")
  @ValueSource(strings = {"3.5.36", "3.6.16"})
  @DisplayName("find no difference between sound members, but do find a changed value")
  void inARow(String version, @TempDir Path directory) {
    try (BareCluster cluster = new BareCluster(version, 3, directory, Application.COMPACTION);
        Application application =
            Application.at(List.copyOf(cluster.urls(cluster.names).values()));
        EtcdChannels channels = new EtcdChannels()) {
      MemberProbe probe = new JetcdMemberProbe(channels);
      cluster.etcdctl("demo-0", "put", "stock", "count-100");

      for (int number = 0; number < COMPARISONS; number++) {
        if (number % 10 == 0) {
          application.awaitWrite();
        }
        assertThat(compare(probe, cluster))
            .as("comparison %d", number)
            .isEqualTo(DataComparison.Result.ALL_AGREE);
      }

      cluster.changeOnDisk("demo-1", "count-100", "count-999");
      assertThat(compare(probe, cluster)).isEqualTo(DataComparison.Result.MINORITY_DIFFERS);
    }
  }

  /** As for the operator, a comparison counts only if it covers all voters. */
  private static DataComparison.Result compare(MemberProbe probe, BareCluster cluster) {
    List<MemberEndpoint> voters =
        cluster.urls(cluster.names).entrySet().stream()
            .map(one -> new MemberEndpoint(one.getKey(), one.getValue(), Optional.empty()))
            .toList();
    return Await.untilPresent(
        "all voters are compared",
        LIMIT,
        () ->
            probe
                .hashes(voters)
                .map(ComparisonsInARowTest::of)
                .filter(found -> found.hashes().size() == voters.size())
                .map(DataComparison::result),
        () -> "some gave no hash, or that of other revisions");
  }

  private static DataComparison of(Map<MemberId, DataHash> hashes) {
    Map<String, DataHash> byId = new HashMap<>();
    hashes.forEach((id, hash) -> byId.put(id.toString(), hash));
    return DataComparison.ofSameRevisions(byId.keySet(), byId);
  }
}
