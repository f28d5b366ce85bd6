package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.backup.SegmentName;
import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.fabric8.status.BackupStatus.Stored;
import dev.requorum.fabric8.status.LogStatus;
import dev.requorum.resources.api.EtcdBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InOrder
@Tag(Scenario.ASSURANCE)
@DisplayName("With a continuous log, which is encrypted,")
class ContinuousLogTest extends Scenario {
  @AutoClose private BackupBucket bucket;
  private String backedUp;
  private String encrypted;

  @Test
  @Order(1)
  @DisplayName(
      "the status says up to when all is stored, also after its pod and its member were killed")
  void stored() {
    bucket = new BackupBucket(site.world(), namespace, true);
    backedUp = bucket.backup("30d");
    encrypted =
        "backup: {compression: zstd, %s}"
            .formatted(AgeKey.create().storeIn(cluster, "backup-key", "key.txt"));
    start(
        backedUp,
        encrypted,
        NO_COMPACTION,
        "compaction: {keep: 10m}, recovery: {coolDown: 1s}, backup: {continuous: {every: 1s}}");
    awaitStored();
    String since = log().since;

    client.pods().withName("demo-log").withGracePeriod(0).delete();
    TestMember followed =
        cluster.members().stream()
            .filter(member -> member.status().leads())
            .findAny()
            .orElseThrow();
    String killed = followed.podUid();
    followed.pod().delete();
    cluster.await(
        "the member is back",
        () -> !followed.podUid().equals(killed) && followed.tryPut("back", "again"));
    cluster.awaitHealthy();

    awaitStored();
    assertThat(log().since).isEqualTo(since);
  }

  @Test
  @Order(2)
  @DisplayName("a cluster starts from the moment before a prefix was deleted, or from a revision")
  void bootstrap() {
    Map<String, String> keys = member(0).writeSixKeys();
    long revision = member(0).status().revision();
    Instant moment = awaitStored();
    member(0).etcdctl("del", "--prefix", "six/");
    awaitStored();
    TestCluster byTime = forThisTest("by-time");
    TestCluster byRevision = forThisTest("by-revision");

    byTime.create(
        "size: 1",
        backedUp,
        encrypted,
        "bootstrap: {backup: {cluster: demo, at: '%s'}}".formatted(moment));
    byRevision.create(
        "size: 1",
        backedUp,
        encrypted,
        "bootstrap: {backup: {cluster: demo, revision: 999999999}}");
    byRevision.awaitMessage("Progressing", "revision 999999999 is not stored");
    byRevision.change("bootstrap: {backup: {revision: %d}}".formatted(revision));

    for (TestCluster copy : List.of(byTime, byRevision)) {
      copy.awaitHealthy();

      assertThat(copy.member(0).read("six/")).isEqualTo(keys);
    }
    byRevision.awaitMessage("Bootstrapped", "and its log up to revision " + revision);
  }

  @Test
  @Order(3)
  @DisplayName("a backup proves it, also with a former key. A gap moves since, and costs no backup")
  void proven() throws IOException {
    cluster.change(
        "backup: {%s}".formatted(AgeKey.create().storeIn(cluster, "next-key", "key.txt")));
    member(0).writeSixKeys();
    Stored whole = backUp();
    assertThat(whole.logProof.result).as(whole.logProof.why).isEqualTo("Proven");
    cluster.await("the proof is on record", () -> whole.revision.equals(log().provenRevision));
    String since = log().since;

    member(0).writeSixKeys();
    awaitStored();
    try (Stream<Path> files = Files.walk(bucket.directory().resolve(log().timeline))) {
      for (Path file : files.toList()) {
        if (SegmentName.of(file.toString())
            .filter(name -> name.first() <= whole.revision + 1 && name.last() > whole.revision)
            .isPresent()) {
          Files.delete(file);
        }
      }
    }
    Stored broken = backUp();

    assertThat(broken.logProof.result).as(broken.logProof.why).isEqualTo("Broken");
    cluster.awaitMessage("BackedUp", "is broken");
    cluster.awaitEvents("LogBroken");
    cluster.await("since has moved", () -> log().since.equals(broken.logProof.at));
    assertThat(log().since).isGreaterThan(since);
    assertThat(log())
        .extracting("after", "provenRevision")
        .containsExactly(broken.revision, whole.revision);
  }

  @Test
  @Order(4)
  @DisplayName("the last write before all disks were lost is kept, and a new timeline begins")
  void allDisksLost() {
    String timeline = log().timeline;
    Map<String, String> keys = member(0).writeSixKeys();
    long written = member(0).status().revision();

    cluster.loseAllDisks();

    cluster.awaitCompleted();
    assertThat(member(1).read("six/")).isEqualTo(keys);
    assertThat(cluster.recovery().dataLoss.retainedRevision).isGreaterThanOrEqualTo(written);
    assertThat(cluster.recovery().dataLoss.message).contains("where its log ends");
    cluster.await("another timeline", () -> !log().timeline.equals(timeline));
    awaitStored();
  }

  @Test
  @Order(5)
  @DisplayName(
      "authentication causes a backup, and the log goes on. Without the field, its pod goes")
  void users() {
    String before = cluster.status().backup.latest.file;
    cluster.change("auth: {}");
    cluster.await("another backup", () -> !cluster.status().backup.latest.file.equals(before));

    awaitStored();

    cluster.change("backup: {continuous: null}");

    cluster.await(
        "the log is gone", () -> log() == null && client.pods().withName("demo-log").get() == null);
  }

  private Stored backUp() {
    Stored stored = new BackupOnDemand(cluster).request("Succeeded").stored;
    client.resources(EtcdBackup.class).withName("demo").delete();
    return stored;
  }

  private LogStatus log() {
    return cluster.status().backup.log;
  }

  /** Returns a time by which the log had received all that is written now. */
  private Instant awaitStored() {
    long written = member(0).status().revision();
    Instant now = Instant.now();
    cluster.await(
        "the log has it",
        () ->
            log().ended == null
                && log().revision >= written
                && Instant.parse(log().completeAt).isAfter(now));
    return Instant.now();
  }
}
