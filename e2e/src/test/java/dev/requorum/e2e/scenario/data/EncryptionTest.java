package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.fixture.AgeKey;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.install.Terminal;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.resources.api.EtcdBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@InOrder
@Tag(Scenario.ASSURANCE)
@DisplayName("With encrypted backups,")
class EncryptionTest extends Scenario {
  private final AgeKey first = AgeKey.create();
  private final AgeKey second = AgeKey.create();
  @AutoClose private BackupBucket bucket;
  private Map<String, String> keys;

  @Test
  @Order(1)
  @DisplayName("nothing is stored while the key is missing")
  void missingKey() {
    bucket = new BackupBucket(site.world(), namespace, false);
    start(
        PLAIN_TEXT,
        "size: 1, recovery: {coolDown: 1s}",
        bucket.backup("30d"),
        "backup: {encryption: {secretRef: {name: first}}}");

    assertThat(new BackupOnDemand(cluster).request("Failed").message)
        .contains("Secret first does not exist", "age-keygen");

    assertThat(bucket.directory().resolve(namespace)).doesNotExist();
    client.resources(EtcdBackup.class).delete();
  }

  @Test
  @Order(2)
  @DisplayName("the programs age and gzip open the file, as the manual says")
  void byHand(@TempDir Path home) throws IOException, InterruptedException {
    first.storeIn(cluster, "first", "key.txt");
    keys = member(0).writeSixKeys();
    long revision = new BackupOnDemand(cluster).make();
    Terminal terminal = Terminal.with(home, "age", "etcdutl");
    terminal.write("key.txt", first.secret());
    Files.copy(
        bucket.directory().resolve(cluster.status().backup.latest.file),
        home.resolve("backup.db.gz.age"));

    String said = terminal.type(Terminal.shown("backups.md", "age --decrypt"));

    assertThat(said).contains(", %d, ".formatted(revision));
  }

  @Test
  @Order(3)
  @DisplayName("a new cluster starts from the backup, with a key of its own for later ones")
  void bootstrap() {
    TestCluster copy = forThisTest("copy");

    copy.start(
        "size: 1",
        bucket.backup("30d"),
        "backup: {%s}".formatted(second.storeIn(copy, "second", "key.txt")),
        "bootstrap: {backup: {cluster: demo, encryption: {secretRef: {name: first}}}}");

    assertThat(copy.member(0).has(keys)).isTrue();
  }

  @Test
  @Order(4)
  @DisplayName("a rebuild finds the key in the Secret that the manifest named at that time")
  void formerSecret() {
    cluster.change("backup: {encryption: null}");

    cluster.loseAllDisks();

    cluster.awaitCompleted();
    assertThat(member(0).has(keys)).isTrue();
  }

  @Test
  @Order(5)
  @DisplayName("a rebuild names a key that was overwritten, and goes on when that is back")
  void overwrittenKey() {
    cluster.change("backup: {encryption: {secretRef: {name: second}}}");
    client.resources(EtcdBackup.class).delete();
    new BackupOnDemand(cluster).make();
    AgeKey.create().storeIn(cluster, "second", "key.txt");

    cluster.loseAllDisks();
    cluster.await("it is blocked", () -> cluster.blocked().equals("RestoreFailed"));
    assertThat(cluster.condition("RecoveryBlocked").getMessage())
        .contains(second.recipient(), "Secret second");
    second.storeIn(cluster, "second", "former.txt");
    cluster.restorePod().delete();

    cluster.awaitCompleted();
    assertThat(member(0).has(keys)).isTrue();
    assertThat(cluster.events("BackupUnusable")).isEmpty();
  }
}
