package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.RestoreOnDemand;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@InOrder
@Order(1)
@DisplayName("With a bucket whose server has a private CA,")
class BackupTest extends Scenario {
  private static final String SECRET =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: old-etcd}
      stringData: {ETCDCTL_USER: root, ETCDCTL_PASSWORD: %s}
      """;

  @AutoClose private BackupBucket bucket;
  private String backedUp;
  private Map<String, String> keys;
  private String file;

  @BeforeAll
  void openBucket() {
    bucket = new BackupBucket(site.world(), namespace, true);
    backedUp = bucket.backup("30d");
    operator();
  }

  @Test
  @Order(1)
  @DisplayName("a cluster is backed up on schedule, and another one says why it is not")
  void onSchedule() {
    TestCluster wrong = forThisTest("wrong");
    wrong.create("size: 1", bucket.backup("1m").replace("etcd-backups", "others"));
    start(PLAIN_TEXT, "size: 1, version: 3.5.36");
    keys = member(0).writeSixKeys();
    long written = member(0).status().revision();

    // A backup is overdue after two intervals, which must be longer than this test waits for it.
    cluster.change(bucket.backup("3m"));

    cluster.awaitCondition("BackedUp", "True");
    var status = cluster.status().backup;
    cluster.change("backup: null");
    file = status.latest.file;
    assertThat(status.latest.revision).isGreaterThanOrEqualTo(written);
    assertThat(status.failures).isNull();
    assertThat(bucket.directory().resolve(file)).hasSize(status.latest.bytes);
    assertThat(wrong.awaitMessage("BackedUp", "there is no bucket others").getMessage())
        .containsPattern(
            "^There is no backup yet. \\d+ tr(y|ies) failed: there is no bucket others at https://");
  }

  @Test
  @Order(2)
  @DisplayName("clusters of a newer version start from that backup, a zip, or the running etcd")
  void bootstrap() throws IOException {
    var clusters = Stream.of("backup", "file", "live").map(this::forThisTest).toList();
    byte[] zip = asK3sPacksIt(bucket.directory().resolve(file));
    Files.write(bucket.directory().resolve("whole"), zip);
    Files.write(bucket.directory().resolve("half"), Arrays.copyOf(zip, zip.length / 2));

    clusters.get(0).create(backedUp, "size: 2, bootstrap: {backup: {cluster: demo}}");
    clusters.get(1).create(backedUp, "size: 1, bootstrap: {snapshot: {file: half}}");
    clusters.get(2).create("size: 1", from(cluster));
    clusters.get(1).awaitMessage("Progressing", "half is cut off");
    clusters.get(1).change("bootstrap: {snapshot: {file: whole}}");

    clusters.forEach(this::assertIsACopy);
    clusters.get(0).awaitMessage("Bootstrapped", "began with the backup of " + namespace + "/demo");
  }

  private static byte[] asK3sPacksIt(Path backup) throws IOException {
    var packed = new ByteArrayOutputStream();
    try (var snapshot = new GZIPInputStream(Files.newInputStream(backup));
        var zip = new ZipOutputStream(packed)) {
      zip.putNextEntry(new ZipEntry("on-demand-node-1643147887"));
      snapshot.transferTo(zip);
    }
    return packed.toByteArray();
  }

  @Test
  @Tag(ASSURANCE)
  @Order(3)
  @DisplayName("a cluster starts from an etcd with passwords, and grows if the operator has a user")
  void bootstrapWithPasswords() {
    TestCluster old = forThisTest("old");
    applications.start(old, "size: 1, version: 3.5.36");
    Map<String, String> written = old.member(0).writeSixKeys();
    applications.of(old).requirePasswords("requorum", "moved");
    apply(SECRET, Application.PASSWORD);
    TestCluster moved = forThisTest("moved");

    moved.start(TLS, from(old), "size: 2, bootstrap: {etcd: {secretRef: {name: old-etcd}}}");

    assertThat(moved.members()).allMatch(member -> member.has(written));
  }

  private static String from(TestCluster running) {
    return "bootstrap: {etcd: {endpoints: ['http://" + running.member(0).host() + ":2379']}}";
  }

  private void assertIsACopy(TestCluster copy) {
    copy.awaitHealthy();
    assertThat(copy.members()).allMatch(member -> member.has(keys));
    assertThat(copy.member(0).status().clusterId()).isNotEqualTo(member(0).status().clusterId());
  }

  @Test
  @Order(4)
  @Tag("S27")
  @Tag(ASSURANCE)
  @DisplayName(
      "a cluster with passwords that loses all disks comes back from its newest backup, which is encrypted")
  void allDisksLost() {
    TestCluster lost = forThisTest("lost");
    String encryption = AgeKey.create().storeIn(lost, "backup-key", "key.txt");
    applications.start(
        lost, TLS, backedUp, "backup: {compression: zstd, %s}".formatted(encryption));
    applications.of(lost).requirePasswords("requorum", "lost");
    Map<String, String> written = lost.member(0).writeSixKeys();
    long kept = new BackupOnDemand(lost).make();
    lost.member(0).put("six/after", "the backup");
    lost.member(0).awaitSeen();

    lost.loseAllDisks();

    lost.awaitCompleted();
    applications.of(lost).awaitWrite();
    assertThat(lost.member(1).read("six/")).isEqualTo(written);
    var loss = lost.recovery().dataLoss;
    assertThat(loss.retainedRevision).isEqualTo(kept);
    assertThat(loss.lostRevisionsAtLeast).isPositive();
    assertThat(loss.message).contains("rebuilt from the backup of ");
    assertThat(lost.status().backup.latest.file).endsWith(".db.zst.age");
  }

  @Test
  @Order(5)
  @DisplayName("a cluster without a log goes back to its last backup before a time")
  void goBack() {
    TestCluster back = forThisTest("back");
    applications.start(back, backedUp, "size: 1");
    Map<String, String> written = back.member(0).writeSixKeys();
    long kept = new BackupOnDemand(back).make();
    back.member(0).etcdctl("del", "--prefix", "six/");
    RestoreOnDemand restore =
        new RestoreOnDemand(back, "undo").ask("at: '%s'".formatted(Instant.now()));

    assertThat(restore.approve().message)
        .contains("revision " + kept, "no log continues that backup");

    restore.await("Succeeded");
    applications.of(back).awaitWrite();
    assertThat(back.member(0).read("six/")).isEqualTo(written);
  }

  @Test
  @Order(6)
  @Tag(ASSURANCE)
  @DisplayName("twelve clusters of one that lose their disks come back, each with its own data")
  void manyLost() {
    var clusters = IntStream.range(0, 12).mapToObj(number -> another("many-" + number)).toList();
    clusters.forEach(each -> each.create("size: 1", backedUp, Application.compacting()));
    Map<TestCluster, Long> kept = new HashMap<>();
    for (TestCluster each : clusters) {
      each.awaitHealthy();
      applications.liveIn(each);
      each.member(0).put("whose", each.name());
      kept.put(each, new BackupOnDemand(each).make());
    }

    clusters.forEach(TestCluster::loseAllDisks);

    for (TestCluster each : clusters) {
      each.awaitPhase("Completed");
      assertThat(each.member(0).read("whose")).containsValue(each.name());
      assertThat(each.recovery().dataLoss.retainedRevision).isEqualTo(kept.get(each));
    }
  }

  @Test
  @Order(20)
  @Tag(ASSURANCE)
  @DisplayName(
      "a cluster without a backup starts empty if it may, or once its bootstrap is removed")
  void firstDay() {
    TestCluster inGit = forThisTest("in-git");
    TestCluster strict = forThisTest("strict");

    inGit.create(backedUp, "size: 1, bootstrap: {backup: {cluster: in-git, emptyIfNone: true}}");
    strict.create(backedUp, "size: 1, bootstrap: {backup: {cluster: strict}}");
    strict.awaitMessage("Progressing", "has no backup of");
    strict.change("bootstrap: null");

    inGit.awaitHealthy();
    strict.awaitHealthy();
    assertThat(inGit.condition("Bootstrapped").getReason()).isEqualTo("StartedEmpty");
  }
}
