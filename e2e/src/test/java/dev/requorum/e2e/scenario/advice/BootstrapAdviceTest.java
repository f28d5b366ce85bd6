package dev.requorum.e2e.scenario.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.world.BackupBucket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@InOrder
@DisplayName("The advice gives a new cluster its data")
class BootstrapAdviceTest extends AdviceScenario {
  private static final String FROM_DEMO = "bootstrap: {backup: {cluster: demo}}";

  @AutoClose private BackupBucket bucket;
  private Map<String, String> keys;

  @BeforeAll
  void backUp() {
    bucket = new BackupBucket(site.world(), namespace, false);
    // Only its backup is needed.
    startUnused(PLAIN_TEXT, "size: 1", bucket.backup("30d"));
    keys = member(0).writeSixKeys();
    new BackupOnDemand(cluster).make();
  }

  private TestCluster create(String name, String... fields) {
    TestCluster created = forThisTest(name);
    created.create(
        ObjectArrays.concat(new String[] {"size: 1", bucket.backup("30d")}, fields, String.class));
    return created;
  }

  @Test
  @DisplayName("if no backup fits: the owner corrects spec.bootstrap")
  void missing() {
    TestCluster copy = create("missing", "bootstrap: {backup: {cluster: dmeo}}");
    assertThat(awaitShown(copy, "SnapshotMissing")).contains("dmeo");

    copy.change(FROM_DEMO);

    awaitHealthyWith(copy, keys);
  }

  @Test
  @DisplayName("if the file is cut off: the owner replaces the file")
  void unusable() throws IOException {
    byte[] whole =
        Files.readAllBytes(bucket.directory().resolve(cluster.status().backup.latest.file));
    Path file = Files.write(bucket.directory().resolve("file"), Arrays.copyOf(whole, 300));
    TestCluster copy = create("unusable", "bootstrap: {snapshot: {file: file}}");
    awaitShown(copy, "SnapshotUnusable");

    Files.write(file, whole);

    awaitHealthyWith(copy, keys);
  }

  @Test
  @DisplayName("if its claim is too small: the owner raises volumeSizeRequest")
  void tooSmall() {
    TestCluster copy =
        create("small", FROM_DEMO, LOCAL_VOLUMES, "storageSpec: {volumeSizeRequest: 1Mi}");
    awaitShown(copy, "ClaimTooSmall");

    copy.change(LOCAL_VOLUMES);

    awaitHealthyWith(copy, keys);
  }

  @Test
  @DisplayName("if the bucket refuses its key: the owner names the right Secret")
  void failed() {
    apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: former-key}
        stringData: {AWS_ACCESS_KEY_ID: %s, AWS_SECRET_ACCESS_KEY: former}
        """,
        BackupBucket.ACCESS_KEY);
    TestCluster copy =
        create("failed", FROM_DEMO, "backup: {destination: {secretRef: {name: former-key}}}");
    assertThat(awaitShown(copy, "BootstrapFailed")).containsIgnoringCase("key");

    copy.change("backup: {destination: {secretRef: {name: s3}}}");

    awaitHealthyWith(copy, keys);
  }

  @Test
  @DisplayName("if it began empty: the owner corrects the name, in a cluster with another name")
  void startedEmpty() {
    TestCluster empty = create("empty", "bootstrap: {backup: {cluster: dmeo, emptyIfNone: true}}");
    assertThat(awaitShown(empty, "StartedEmpty")).contains("dmeo");

    TestCluster copy =
        create("not-empty", "bootstrap: {backup: {cluster: demo, emptyIfNone: true}}");

    awaitHealthyWith(copy, keys);
  }

  @Test
  @DisplayName("if spec.bootstrap came too late: the owner creates a cluster with another name")
  void ignored() {
    TestCluster late = create("late");
    late.awaitHealthy();
    Map<String, String> own = Map.of("own", "data");
    own.forEach(late.member(0)::put);
    late.change(FROM_DEMO);
    awaitShown(late, "BootstrapIgnored");

    TestCluster copy = create("in-time", FROM_DEMO);

    awaitHealthyWith(copy, keys);
    awaitHealthyWith(late, own);
  }
}
