package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.Damage;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.stage.Partition;
import dev.requorum.e2e.stage.PinnedVersions;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.fabric8.status.BackupStatus.Stored;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@Order(1)
@Tag(Scenario.ASSURANCE)
@ParameterizedClass(name = "etcd {0}")
@MethodSource("versions")
@DisplayName("With the oldest and the newest etcd that are promised,")
class EtcdVersionsTest extends Scenario {
  private static final String NOTHING_LOST = "No acknowledged write is lost";

  private final String version;
  @AutoClose private BackupBucket bucket;

  EtcdVersionsTest(String version) {
    this.version = version;
  }

  static List<String> versions() {
    return List.of(PinnedVersions.of("ETCD_OLDEST"), PinnedVersions.of("ETCD_NEWEST"));
  }

  /** A grown cluster: before 3.5.20, the first member's database lists the others as learners. */
  @BeforeEach
  void grow() {
    for (String program : List.of("etcd", "etcdctl", "etcdutl")) {
      assumeTrue(
          Binaries.find(program + "-" + version).isPresent(),
          "%s %s is missing: e2e/binaries/ensure.sh --for versions %1$s"
              .formatted(program, version));
    }
    bucket = new BackupBucket(site.world(), namespace, true);
    start("size: 1, version: " + version, NO_COMPACTION, "compaction: {keep: 10m}");
    cluster.change("size: 3");
    cluster.awaitHealthy();
  }

  @Test
  @DisplayName("a cluster is rebuilt from its last member, and a damaged member is replaced")
  void rebuiltAndReplaced() {
    Baseline before = Baseline.of(cluster, 0);
    cluster.loseDisks(List.of(1, 2));
    before.assertRecoveredBy("Restore");

    Map<String, String> keys = member(0).read("six/");
    String formerId = member(2).status().memberId();
    Damage.ZEROED_PAGES.strike(member(2));

    member(2).awaitReplaced(formerId);
    assertThat(member(2).read("six/")).isEqualTo(keys);
    assertThat(cluster.awaitEvents("MemberReplaced").get(0).getMessage())
        .contains("has a damaged database");
  }

  @Test
  @DisplayName("a cluster without disks comes back from its backup")
  void backup() {
    Map<String, String> keys = member(0).writeSixKeys();
    cluster.change(bucket.backup("30d"));
    new BackupOnDemand(cluster).make();

    cluster.loseAllDisks();

    cluster.awaitCompleted();
    assertThat(member(1).read("six/")).isEqualTo(keys);
  }

  @Test
  @DisplayName("a backup proves the log, and the log has the last write before all disks are lost")
  void continuousLog() {
    LogInBucket log = beginLog();
    member(0).put("before", "the proof");
    Stored proof = new BackupOnDemand(cluster).request("Succeeded").stored;
    assertThat(proof.logProof.result).as(proof.logProof.why).isEqualTo("Proven");
    Map<String, String> keys = member(0).writeSixKeys();
    log.awaitStored();

    cluster.loseAllDisks();

    cluster.awaitCompleted();
    assertThat(member(1).read("six/")).isEqualTo(keys);
    assertThat(cluster.recovery().dataLoss.message).contains("where its log ends");
  }

  @Test
  @DisplayName("a survivor that was cut off is not taken for a majority, and its sessions end")
  void survivorBehind() {
    String lease = rebuildFromMemberThatWasCutOff(() -> {});

    assertSoftly(
        softly -> {
          softly.assertThat(member(0).read("missed")).isEmpty();
          softly.assertThat(cluster.recovery().dataLoss.message).doesNotContain(NOTHING_LOST);
          softly.assertThat(member(0).read("lock")).isEmpty();
          softly.assertThat(member(0).etcdctl("lease", "timetolive", lease)).contains("expired");
        });
  }

  @Test
  @DisplayName("a survivor that was cut off is topped up from the log")
  void toppedUp() {
    LogInBucket log = beginLog();

    String lease =
        rebuildFromMemberThatWasCutOff(
            () -> {
              long written = member(1).status().revision();
              cluster.await("the log has revision " + written, () -> log.end() >= written);
            });

    assertSoftly(
        softly -> {
          softly.assertThat(member(0).read("missed")).containsValue("write");
          softly
              .assertThat(cluster.recovery().dataLoss.message)
              .contains("from demo-0 and the continuous log")
              .doesNotContain(NOTHING_LOST);
          softly.assertThat(member(0).read("lock")).isEmpty();
          softly.assertThat(member(0).etcdctl("lease", "timetolive", lease)).contains("expired");
        });
  }

  private LogInBucket beginLog() {
    LogInBucket log = new LogInBucket(cluster, bucket);
    log.begin(Duration.ofSeconds(1));
    return log;
  }

  /** The others write a key and release a lock, and are lost. Returns the lease of that lock. */
  private String rebuildFromMemberThatWasCutOff(Runnable beforeTheLoss) {
    String lease = Splitter.on(' ').splitToList(member(0).etcdctl("lease", "grant", "600")).get(1);
    member(0).etcdctl("put", "lock", "held", "--lease=" + lease);
    Partition cut = cutWithOperator(List.of(0), List.of(1, 2));
    member(1).awaitWrites();
    member(1).put("missed", "write");
    member(1).etcdctl("lease", "revoke", lease);
    beforeTheLoss.run();

    cluster.loseDisks(List.of(1, 2));
    cluster.awaitPhase("Rebuilding", "ScalingOut");
    cut.heal();
    cluster.awaitCompleted();
    return lease;
  }
}
