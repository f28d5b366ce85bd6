package dev.requorum.ports.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What each implementation of {@link BackupPods} guarantees. */
public abstract class BackupPodsContract {

  private static final Duration LIMIT = Duration.ofHours(2);

  private BackupWorld world;
  private BackupPods pods;
  private ClusterRef cluster;

  protected abstract BackupWorld world();

  @BeforeEach
  void createWorld() {
    world = world();
    pods = world.pods();
    cluster = world.cluster();
  }

  @Test
  @DisplayName("A try carries its place, its deadline and its requests")
  void carriesItsOrder() {
    assertThat(pods.find(cluster)).isEmpty();

    BackupTry started = start("first", "second");

    assertThat(started.place()).contains(world.place());
    assertThat(started.deadline()).isEqualTo(started.createdAt().plus(LIMIT));
    assertThat(started.requests()).containsExactly("first", "second");
    assertThat(started.progress()).isInstanceOf(BackupTry.Starting.class);
    assertThat(started.removalDue()).isEmpty();
  }

  @Test
  @DisplayName("A second try does not start, and completing the start of the first changes nothing")
  void oneAtATime() {
    BackupTry first = start();

    assertThatThrownBy(() -> pods.start(cluster, order("late"))).isInstanceOf(PortFailure.class);
    pods.completeStart(cluster, first.uid());

    assertThat(current().uid()).isEqualTo(first.uid());
    assertThat(current().requests()).isEmpty();
  }

  @Test
  @DisplayName("A try whose pod is not accepted is refused, and leaves nothing")
  void refused() {
    world.refusePods();

    assertThat(pods.start(cluster, order())).isInstanceOf(Outcome.Refused.class);
    assertThat(pods.find(cluster)).isEmpty();
  }

  @Test
  @DisplayName("A try that has succeeded stays, and says what it stored")
  void succeeds() {
    start();
    world.succeed();

    assertThat(current().progress())
        .isInstanceOfSatisfying(
            BackupTry.Stored.class,
            stored -> assertThat(stored.backup().backup().name()).endsWith(".db.gz"));
  }

  @Test
  @DisplayName("A try that has failed stays, and says why")
  void fails() {
    start();
    world.fail();

    assertThat(current().progress())
        .isInstanceOfSatisfying(
            BackupTry.Failed.class, failed -> assertThat(failed.why()).isNotBlank());
  }

  @Test
  @DisplayName(
      "An evicted try says when its grace period ends, and is discarded without a word from its node")
  void evicted() {
    String uid = start().uid();
    world.evict();
    assertThat(current().removalDue()).isPresent();
    assertThat(current().node()).isPresent();

    pods.discard(cluster, uid);

    assertThat(pods.find(cluster)).isEmpty();
  }

  @Test
  @DisplayName("Discarding can be repeated, and spares a later try")
  void discardsOnlyItsOwn() {
    String first = start().uid();
    pods.discard(cluster, first);
    pods.discard(cluster, first);
    String second = start().uid();

    pods.discard(cluster, first);

    assertThat(current().uid()).isEqualTo(second).isNotEqualTo(first);
  }

  private BackupTry start(String... requests) {
    assertThat(pods.start(cluster, order(requests))).isEqualTo(Outcome.done());
    return current();
  }

  private BackupTry current() {
    return pods.find(cluster).orElseThrow();
  }

  private BackupOrder order(String... requests) {
    return new BackupOrder(
        Instant.parse("2026-01-31T12:00:00Z"),
        world.place(),
        Duration.ofDays(1),
        LIMIT,
        List.of("demo-0"),
        Map.of("demo-0", URI.create("http://demo-0:2379")),
        4096,
        List.of(requests));
  }
}
