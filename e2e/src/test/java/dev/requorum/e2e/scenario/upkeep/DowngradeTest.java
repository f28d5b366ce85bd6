package dev.requorum.e2e.scenario.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.fixture.AdmissionPolicy;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.PinnedVersions;
import dev.requorum.e2e.stage.RetryingClient;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.objects.StatefulSets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@Tag("B11")
@DisplayName("When spec.version goes back by a minor version,")
class DowngradeTest extends Scenario {

  private static final String OLDER = "3.5.36";
  private static final String NEWEST = PinnedVersions.of("ETCD_NEWEST");

  @Test
  @DisplayName(
      "no write fails, and there is a backup before and one after, which restores the cluster")
  void whole() {
    start();
    new LogInBucket(cluster, bucket()).begin(Duration.ofSeconds(1));
    Map<String, String> keys = member(0).writeSixKeys();
    long revision = member(0).status().revision();
    try (RetryingClient writer = new RetryingClient(cluster)) {
      cluster.change("version: " + OLDER);
      awaitAllRun(OLDER);
      int written = writer.assertNoWriteFailed();
      assertThat(member(0).read(RetryingClient.PREFIX)).hasSize(written);
    }
    var backups = cluster.resource().require().backupRecord().backups();
    assertThat(backups.get(0).etcdVersion()).endsWith(OLDER);
    assertThat(backups.get(1).etcdVersion()).endsWith(TestCluster.VERSION);
    assertThat(backups.get(1).backup().revision()).isGreaterThanOrEqualTo(revision);
    assertThat(cluster.status().backup.latest.logProof.result).isEqualTo("Proven");
    assertThat(cluster.attempts()).isZero();

    cluster.loseAllDisks();
    cluster.awaitCompleted();
    assertThat(member(1).read("six/")).isEqualTo(keys);
  }

  @Test
  @DisplayName("a member that is lost halfway is replaced, and the owner can still return")
  void memberLost() {
    start();
    Map<String, String> keys = member(0).writeSixKeys();
    TestMember older = stopHalfway();
    String formerId = older.status().memberId();
    older.claim().delete();
    older.pod().delete();
    cluster.await(
        "it is replaced",
        () -> !older.status().memberId().equals(formerId) && older.voters().size() == 3);

    cluster.change("version: " + TestCluster.VERSION);
    evictions().remove();
    awaitAllRun(TestCluster.VERSION);
    assertThat(older.read("six/")).isEqualTo(keys);
    assertThat(cluster.attempts()).isZero();
  }

  @Test
  @DisplayName("a majority that is lost halfway is rebuilt from the member that has gone back")
  void majorityLost() {
    start();
    Map<String, String> keys = member(0).writeSixKeys();
    cluster.loseDisks(
        cluster.membersExcept(stopHalfway()).stream().map(TestMember::ordinal).toList());
    assertRebuiltAndDowngraded(keys);
  }

  @Test
  @DisplayName("a cluster that loses all disks halfway comes back from the backup of 3.6")
  void allLost() {
    start();
    Map<String, String> keys = member(0).writeSixKeys();
    cluster.change(bucket().backup("30d"));
    stopHalfway();
    assertThat(cluster.status().backup.latest.etcdVersion).endsWith(TestCluster.VERSION);
    cluster.loseAllDisks();
    assertRebuiltAndDowngraded(keys);
  }

  @Test
  @DisplayName("a backup that was made halfway restores the cluster afterwards")
  void backupOfHalfway() {
    start();
    Map<String, String> keys = member(0).writeSixKeys();
    stopHalfway();
    cluster.change(bucket().backup("30d"));
    new BackupOnDemand(cluster).make();
    evictions().remove();
    awaitAllRun(OLDER);
    cluster.loseAllDisks();
    assertRebuiltAndDowngraded(keys);
  }

  @Test
  @DisplayName("a cluster with authentication goes from 3.7 to 3.6")
  void fromNewest() {
    assumeTrue(
        Binaries.find("etcd-" + NEWEST).isPresent(),
        "etcd %s is missing: e2e/binaries/ensure.sh --for versions".formatted(NEWEST));
    start("auth: {}, version: " + NEWEST);
    cluster.awaitCondition("AuthenticationOn", "True");
    Map<String, String> keys = member(0).writeSixKeys();

    cluster.change("version: " + TestCluster.VERSION);

    awaitAllRun(TestCluster.VERSION);
    assertThat(member(1).read("six/")).isEqualTo(keys);
    assertThat(cluster.attempts()).isZero();
  }

  private void assertRebuiltAndDowngraded(Map<String, String> keys) {
    cluster.awaitPhase("Completed");
    evictions().remove();
    awaitAllRun(OLDER);
    assertThat(member(1).read("six/")).isEqualTo(keys);
    assertThat(cluster.attempts()).isOne();
  }

  /** Lets the operator restart only its first member, and returns that. */
  private TestMember stopHalfway() {
    TestMember first = cluster.membersExcept(cluster.leader()).get(1);
    evictions().install("CREATE", "pods/eviction", "request.name == '%s'".formatted(first.name()));
    afterTest(evictions()::remove);
    cluster.change("version: " + OLDER);
    cluster.awaitMessage("Progressing", evictions().name());
    assertThat(versions()).containsOnlyOnce(OLDER);
    return first;
  }

  private AdmissionPolicy evictions() {
    return new AdmissionPolicy(site, namespace, "halfway-" + namespace);
  }

  private BackupBucket bucket() {
    BackupBucket bucket = new BackupBucket(site.world(), namespace, true);
    afterTest(bucket::close);
    return bucket;
  }

  private List<String> versions() {
    return cluster.status().members.stream().map(member -> member.version).toList();
  }

  private void awaitAllRun(String version) {
    cluster.await(
        "all members run " + version + ", and the downgrade is over",
        () ->
            versions().stream().allMatch(version::equals)
                && StatefulSets.view(cluster.statefulSet().require()).downgrade().isEmpty()
                && cluster.isHealthy());
  }
}
