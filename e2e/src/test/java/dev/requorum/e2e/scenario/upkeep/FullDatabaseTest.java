package dev.requorum.e2e.scenario.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.Scenario;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@DisplayName("A full database with passwords")
class FullDatabaseTest extends Scenario {
  @Test
  @DisplayName("accepts writes again after a compaction, as soon as spec.upkeep allows it")
  void heals() {
    // It does not compact by itself, or it would not fill up.
    start("etcdOptions: [--quota-backend-bytes=16000000], upkeep: {enabled: false}");
    var keys = member(0).writeSixKeys();
    EtcdHttpClient writer = EtcdHttpClient.of(cluster);
    cluster.await("etcd refuses writes", () -> fill(writer));
    cluster.awaitCondition("Available", "False");
    cluster.awaitEvents("DatabaseFilling");
    applications.of(cluster).requirePasswords("requorum", "demo");

    member(0).etcdctl("compact", "--physical", String.valueOf(member(0).status().revision()));
    cluster.change("upkeep: null");

    cluster.awaitHealthy();
    assertThat(cluster.condition("SpaceLeft").getStatus()).isEqualTo("True");
    applications.awaitWrites();
    member(0).put("after", "the alarm");
    assertThat(member(2).has(keys)).isTrue();
  }

  /** Overwrites some keys, and says whether the database is full. */
  private boolean fill(EtcdHttpClient writer) {
    try {
      writer.putMebibytes(member(0), 4);
      return false;
    } catch (UncheckedIOException e) {
      return e.getMessage().contains("database space exceeded");
    }
  }
}
