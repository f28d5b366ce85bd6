package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.RestoreOnDemand;
import dev.requorum.e2e.install.Terminal;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.fabric8.objects.ClaimAnnotations;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdRestore;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@InOrder
@Tag(Scenario.ASSURANCE)
@DisplayName("An EtcdRestore of a cluster with passwords, an encrypted log, and mode Never")
class GoBackTest extends Scenario {
  @AutoClose private BackupBucket bucket;
  private Map<String, String> keys;
  private Instant beforeMistake;
  private long afterMistake;

  @BeforeAll
  void deleteTheWrongPrefix() {
    // Longer than any wait here, so that only heartbeats can let a restore go on.
    useOperator(Map.of("SILENT_NODE_DELAY", "10m"));
    bucket = new BackupBucket(site.world(), namespace, true);
    start(
        bucket.backup("30d"),
        NO_COMPACTION,
        "backup: {continuous: {every: 1s}, %s}"
            .formatted(AgeKey.create().storeIn(cluster, "backup-key", "key.txt")),
        "compaction: {keep: 10m}, recovery: {mode: Never}, auth: {}");
    cluster.await("the log runs", () -> cluster.status().backup.log.completeAt != null);
    keys = member(0).writeSixKeys();
    long written = member(0).status().revision();
    cluster.await("the log has the keys", () -> cluster.status().backup.log.revision >= written);
    beforeMistake = Instant.now();
    member(0).etcdctl("del", "--prefix", "six/");
    member(0).put("later", "than the mistake");
    afterMistake = member(0).status().revision();
  }

  @Test
  @Order(1)
  @DisplayName("says what is wrong with a moment or a key, and stops nothing")
  void refused() {
    String before = cluster.identity();

    assertThatThrownBy(() -> restore("no-zone").ask("at: '2026-12-23T09:14:07'"))
        .hasMessageContaining("spec.at must be a time with a zone");
    assertRefused("no-such-day", "at: '2026-02-30T09:14:07Z'", "spec.at must be a time");
    assertRefused("future", "at: '2126-01-01T00:00:00Z'", "is in the future");
    assertRefused("too-early", "at: '2020-01-01T00:00:00Z'", "from before 2020-01-01T00:00:00Z");
    assertRefused("never-stored", "revision: 999999999", "revision 999999999 is not stored");
    Map<String, String> key = replaceKey(Map.of());
    assertRefused("no-key", "revision: " + afterMistake, "Add its key to Secret backup-key");
    replaceKey(key);

    assertThat(cluster.identity()).isEqualTo(before);
  }

  @Test
  @Order(2)
  @DisplayName("is called off if its pod fails, and the members run with their data again")
  void calledOff() {
    String clusterId = member(0).status().clusterId();
    RestoreOnDemand restore = restore("called-off").ask("at: '%s'".formatted(beforeMistake));
    restore.await("AwaitingApproval");
    Map<String, String> key = replaceKey(Map.of());

    restore.approve();

    assertThat(restore.await("Failed").message)
        .contains("called off, and no data was changed", "backup-key");
    replaceKey(key);
    cluster.awaitHealthy();
    assertThat(member(0).status().clusterId()).isEqualTo(clusterId);
    assertThat(member(0).read("later")).isNotEmpty();
    assertThat(cluster.events("QuorumLost")).isEmpty();
    cluster.await(
        "what it wrote is deleted",
        () -> member(0).claimAnnotation(ClaimAnnotations.KEPT).isEmpty());
  }

  @Test
  @Order(3)
  @DisplayName(
      "brings the prefix back, though the operator is replaced meanwhile, and keeps the former data")
  void goesBack() {
    String clusterId = member(0).status().clusterId();
    long seen = member(0).status().revision();
    RestoreOnDemand restore = restore("undo").ask("at: '%s'".formatted(beforeMistake));

    EtcdRestore.Status planned = restore.approve();
    cluster.awaitPhase("Rebuilding");
    operator().replace();
    cluster.awaitPhase("ScalingOut");
    // These claims are younger than the long delay, so a member that moves would hold up the next.
    operator().close();
    useOperator(Map.of());

    assertThat(restore.await("Succeeded").message)
        .contains("went back to revision " + planned.data.revision);
    assertThat(planned.plan.discardedRevisionsAtLeast)
        .isGreaterThanOrEqualTo(seen - planned.data.revision);
    assertThat(cluster.members())
        .allMatch(member -> member.has(keys) && member.read("later").isEmpty());
    assertThat(member(0).status().clusterId()).isNotEqualTo(clusterId);
    assertThat(member(0).status().revision()).isGreaterThan(seen);
    assertThat(cluster.each(member -> member.revisionIn("/var/lib/etcd")))
        .allMatch(revision -> revision >= afterMistake);
    assertThat(cluster.recovery().dataLoss.retainedRevision).isEqualTo(planned.data.revision);
    cluster.await(
        "the result is backed up",
        () -> cluster.status().backup.latest.revision > seen + 1_000_000);
  }

  @Test
  @Order(4)
  @DisplayName("does not restore twice if it is created again, with the approval still there")
  void once() {
    int attempts = cluster.attempts();
    restore("undo").resource().delete();

    EtcdRestore.Status again =
        restore("undo").ask("at: '%s'".formatted(beforeMistake)).await("AwaitingApproval");

    assertThat(cluster.resource().get().annotation(EtcdCluster.APPROVE_RECOVERY))
        .isNotEmpty()
        .isNotEqualTo(Optional.of(again.plan.hash));
    assertThat(cluster.attempts()).isEqualTo(attempts);
    restore("undo").resource().delete();
  }

  @Test
  @Order(5)
  @DisplayName("goes to a revision that the first restore has discarded, by the plugin")
  void forward(@TempDir Path home) throws Exception {
    Terminal terminal = kubectl(home);

    String said =
        terminal.type(
            "echo yes | deploy/kubectl-requorum restore demo -n %s --revision %d"
                .formatted(namespace, afterMistake));

    assertThat(said).contains("goes back to revision " + afterMistake, "Succeeded: ");
    assertThat(member(1).read("later")).isNotEmpty();
    assertThat(member(1).read("six/")).isEmpty();
  }

  private RestoreOnDemand restore(String name) {
    return new RestoreOnDemand(cluster, name);
  }

  private void assertRefused(String name, String moment, String why) {
    assertThat(restore(name).ask(moment).await("Failed").message).contains(why);
  }

  /** Returns the entries that the Secret had. */
  private Map<String, String> replaceKey(Map<String, String> entries) {
    var secret = client.secrets().withName("backup-key");
    Map<String, String> before = secret.require().getData();
    secret.edit(was -> was.edit().withData(entries).build());
    return before;
  }
}
