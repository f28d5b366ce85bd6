package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.core.restore.KeyRestores;
import dev.requorum.e2e.application.PacedClient;
import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.HistoryPod;
import dev.requorum.e2e.fixture.KeysOnDemand;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.install.Terminal;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.resources.api.EtcdUser;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@InOrder
@Tag(Scenario.ASSURANCE)
@Tag("B09")
@DisplayName("Keys that were deleted in a cluster with TLS, users and an encrypted log")
class KeysBackTest extends Scenario {
  private static final String PREFIX = "/shop/orders/";
  private static final int KEYS = 1500;

  @AutoClose private BackupBucket bucket;
  private long before;
  private long mistake;

  @BeforeAll
  void deleteTheWrongPrefix() {
    bucket = new BackupBucket(site.world(), namespace, false);
    start(
        bucket.backup("30d"),
        NO_COMPACTION,
        "backup: {continuous: {every: 1s}, %s}"
            .formatted(AgeKey.create().storeIn(cluster, "backup-key", "key.txt")),
        "compaction: {keep: 10m}, auth: {}");
    cluster.await("the log runs", () -> cluster.status().backup.log.completeAt != null);
    try (PacedClient shop = new PacedClient(cluster, any -> {})) {
      shop.importKeys(PREFIX, KEYS);
      before = shop.put("/other", 1);
      shop.deleteAll(PREFIX);
      mistake = shop.put("/other", 1);
    }
    member(0).put(PREFIX + "999", "again");
  }

  @Test
  @Order(1)
  @DisplayName("come back by the plugin while no member stops, and that can be undone")
  void plugin(@TempDir Path home) throws Exception {
    List<String> pods = cluster.each(TestMember::podUid);
    Terminal terminal = kubectl(home);
    String restore =
        "export PATH=$PATH:$PWD/deploy; echo yes | "
            + shown("go-back.md", "--prefix /shop/orders/ --revision").strip();

    String said = terminal.type(restore.replace("4711", "" + before));

    assertThat(said)
        .contains(
            "1,499 keys come back. 1 was written since",
            "not atomic",
            "Succeeded: Wrote 1,499 of 1,499 keys");
    assertThat(count(PREFIX)).isEqualTo(KEYS);
    assertThat(
            terminal.type(
                restore.replace("4711", said.substring(said.lastIndexOf(' ')).strip())
                    + " --mode Exact"))
        .contains("1,499 keys are deleted");
    assertThat(member(0).read(PREFIX)).isEqualTo(Map.of(PREFIX + "999", "again"));
    assertThat(cluster.each(TestMember::podUid)).isEqualTo(pods);
    awaitNothingLeft();
  }

  @Test
  @Order(2)
  @DisplayName(
      "come back under another prefix, the only one that the pod may use, though pod and operator die")
  void into() {
    KeysOnDemand copy = ask("copy", "into: /copy/, revision: " + before);
    copy.await("AwaitingApproval");
    EtcdUser user = client.resources(EtcdUser.class).withName(copy.podName()).require();
    assertThat(user.getSpec().access).extracting("prefix").containsExactly("/copy/");
    assertThat(copy.pod().runInContainer(List.of("/bin/cat", "/client/username")))
        .isEqualToIgnoringWhitespace(user.getStatus().username);
    member(0).put("/copy/999", "meanwhile");

    copy.approve().await("Running");
    client.pods().withName(copy.podName()).withGracePeriod(0).delete();
    operator().replace();

    assertThat(copy.await("Succeeded").progress)
        .extracting("written", "changedMeanwhile")
        .containsExactly(KEYS - 1L, 1L);
    assertThat(count("/copy/")).isEqualTo(KEYS);
    assertThat(member(0).read("/copy/999")).containsValue("meanwhile");
    awaitNothingLeft();
  }

  @Test
  @Order(3)
  @DisplayName("stay away if the prefix, the moment or the key of the files is wrong")
  void refused() {
    assertThatThrownBy(() -> new KeysOnDemand(cluster, "all").ask("prefix: '', revision: 1"))
        .hasMessageContaining("spec.prefix must not be empty");
    assertThatThrownBy(() -> ask("inside", "into: /shop/, revision: 1"))
        .hasMessageContaining("must not overlap");
    assertRefused("empty", "revision: " + mistake, "The prefix had 0 keys");
    assertRefused("early", "at: '2020-01-01T00:00:00Z'", "from before 2020-01-01T00:00:00Z");
    var secret = client.secrets().withName("backup-key");
    Map<String, String> key = secret.require().getData();
    secret.edit(was -> was.edit().withData(Map.<String, String>of()).build());
    assertRefused("no-key", "revision: " + before, "Add its key to Secret backup-key");
    secret.edit(was -> was.edit().withData(key).build());
    assertThat(count(PREFIX)).isOne();
  }

  @Test
  @Order(4)
  @DisplayName("are in the history while the quorum is lost, and need a new plan after the rebuild")
  void rebuilt() {
    KeysOnDemand keys = ask("rebuilt", "revision: " + before);
    String former = keys.await("AwaitingApproval").plan.hash;
    cluster.change("recovery: {mode: Never}");
    keepDeleting(List.of(1, 2));
    cluster.awaitReason("RecoveryOff");
    cluster.annotate(KeyRestores.APPROVAL, former);

    assertThat(keys.await("Pending").message).contains("quorum");
    assertThat(new HistoryPod(cluster).ofLastHour("/shop/"))
        .contains("deleted 1,500 keys in " + PREFIX)
        .doesNotContain("again");
    cluster.change("recovery: {mode: Automatic}");
    cluster.awaitCompleted();

    assertThat(keys.await("AwaitingApproval").plan.hash).isNotEqualTo(former);
    assertThat(count(PREFIX)).isOne();
    keys.approve().await("Succeeded");
    assertThat(count(PREFIX)).isEqualTo(KEYS);
  }

  @Test
  @Order(5)
  @DisplayName(
      "come back from a backup alone, with a password, in a cluster that asks for no certificate")
  void password() {
    TestCluster other = forThisTest("other");
    other.start(TLS, "size: 1, auth: {clientCertificates: false}", bucket.backup("30d"));
    Map<String, String> keys = other.member(0).writeSixKeys();
    long revision = new BackupOnDemand(other).make();
    other.member(0).etcdctl("del", "--prefix", "six/");

    new KeysOnDemand(other, "six")
        .ask("prefix: six/, revision: " + revision)
        .approve()
        .await("Succeeded");

    assertThat(other.member(0).has(keys)).isTrue();
  }

  private KeysOnDemand ask(String name, String fields) {
    return new KeysOnDemand(cluster, name).ask("prefix: " + PREFIX + ", " + fields);
  }

  private void assertRefused(String name, String fields, String why) {
    assertThat(ask(name, fields).await("Failed").message).contains("Nothing was written", why);
  }

  private long count(String prefix) {
    try (PacedClient shop = new PacedClient(cluster, any -> {})) {
      return shop.count(prefix);
    }
  }

  private void awaitNothingLeft() {
    cluster.await(
        "pod, Secrets and user are gone",
        () ->
            Stream.concat(
                        client.pods().list().getItems().stream(),
                        client.secrets().list().getItems().stream())
                    .noneMatch(one -> one.getMetadata().getName().contains("-keys-"))
                && !member(0).etcdctl("user", "list").contains("-keys-"));
  }
}
