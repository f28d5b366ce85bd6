package dev.requorum.e2e.scenario.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.EtcdHttpClient;
import dev.requorum.e2e.stage.Scenario;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@DisplayName("A full database")
class FullDatabaseTest extends Scenario {

  private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

  @Test
  @DisplayName(
      "with passwords accepts writes again after a compaction, as soon as spec.upkeep allows it")
  void heals() {
    // It does not compact by itself, or it would not fill up.
    start("etcdOptions: [--quota-backend-bytes=16000000], upkeep: {enabled: false}");
    var keys = member(0).writeSixKeys();
    EtcdHttpClient writer = EtcdHttpClient.of(cluster);
    cluster.await(
        "etcd refuses writes", () -> isFullAfter(() -> writer.putMebibytes(member(0), 4)));
    cluster.awaitCondition("Available", "False");
    cluster.awaitEvents("DatabaseFilling");
    applications.of(cluster).requirePasswords("requorum", "demo");

    member(0).etcdctl("compact", "--physical", String.valueOf(member(0).status().revision()));
    Set<String> onlyTargets = ConcurrentHashMap.newKeySet();
    var service = client.services().withName("demo-client");
    cluster.change("upkeep: null");

    cluster.await(
        "all members are healthy again",
        () -> {
          Optional.ofNullable(service.require().getSpec().getSelector().get(POD_NAME))
              .ifPresent(onlyTargets::add);
          return cluster.isHealthy();
        });
    assertThat(onlyTargets).as("the leader, and its successor").hasSizeGreaterThan(1);
    cluster.await(
        "clients come to all members",
        () -> !service.require().getSpec().getSelector().containsKey(POD_NAME));
    assertThat(cluster.condition("SpaceLeft").getStatus()).isEqualTo("True");
    applications.awaitWrites();
    member(0).put("after", "the alarm");
    assertThat(member(2).has(keys)).isTrue();
  }

  @Test
  @Tag("A05")
  @DisplayName("says that history fills it, and is healed by spec.compaction")
  void history() {
    start("etcdOptions: [--quota-backend-bytes=16000000]");
    EtcdHttpClient writer = EtcdHttpClient.of(cluster);
    cluster.await(
        "etcd refuses writes",
        () ->
            isFullAfter(
                () ->
                    IntStream.range(0, 50)
                        .forEach(version -> writer.put(member(0), "large", "x".repeat(64_000)))));
    cluster.awaitMessage("SpaceLeft", "Most of its values are history: set spec.compaction");

    cluster.change("compaction: {keep: 2s}");

    cluster.await(
        "the history is gone",
        () -> !cluster.condition("SpaceLeft").getMessage().contains("history"));
    cluster.awaitHealthy();
    applications.awaitWrites();
  }

  private static boolean isFullAfter(Runnable writes) {
    try {
      writes.run();
      return false;
    } catch (UncheckedIOException e) {
      return e.getMessage().contains("database space exceeded");
    }
  }
}
