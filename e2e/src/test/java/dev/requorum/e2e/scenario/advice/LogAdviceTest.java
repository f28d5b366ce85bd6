package dev.requorum.e2e.scenario.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.world.BackupBucket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The advice helps a cluster with a continuous log")
class LogAdviceTest extends AdviceScenario {
  @AutoClose private BackupBucket bucket;

  @Test
  @DisplayName("that stores nothing: all say what would be lost, until the bucket is back")
  void deadBucket() throws IOException {
    bucket = new BackupBucket(site.world(), namespace, false);
    start(
        "size: 1",
        PLAIN_TEXT,
        NO_COMPACTION,
        bucket.backup("30d"),
        "compaction: {keep: 10m}, backup: {continuous: {every: 1s}}");
    cluster.awaitCondition("LogCurrent", "True");

    Path elsewhere = Files.move(bucket.directory(), bucket.directory().resolveSibling("elsewhere"));
    Map<String, String> keys = member(0).writeSixKeys();

    assertThat(awaitShown(cluster, "LogBehind")).contains("seconds of writes", "bucket");
    assertThat(cluster.status().explanation.text)
        .contains("seconds of writes", "goes on by itself");

    Files.move(elsewhere, bucket.directory());

    cluster.awaitCondition("LogCurrent", "True");
    assertThat(cluster.events("LogBehind"))
        .filteredOn(event -> event.getMessage().contains("seconds of writes"))
        .hasSize(1);
    awaitHealthyWith(cluster, keys);
  }
}
