package dev.requorum.ports.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What each implementation of {@link LogPods} guarantees. */
public abstract class LogPodsContract {

  private static final String TIMELINE = "etcd/demo.log/uid/first/";

  private LogWorld world;
  private ClusterRef cluster;

  protected abstract LogWorld world();

  @BeforeEach
  void createWorld() {
    world = world();
    cluster = world.cluster();
  }

  @Test
  @DisplayName("A pod carries its timeline and its members, and claims nothing before it runs")
  void carriesItsOrder() {
    assertThat(world.pods().find(cluster)).isEmpty();

    LogPod started = start();

    assertThat(started.timeline()).isEqualTo(TIMELINE);
    assertThat(started.members()).containsExactlyInAnyOrder("demo-0", "demo-1");
    assertThat(started.clientUrls()).contains(Set.copyOf(order().members().values()));
    assertThat(started.state()).isEqualTo(LogPod.State.UNDER_WAY);
    assertThat(started.progress().isKnown()).isFalse();
  }

  @Test
  @DisplayName("A second pod does not start")
  void oneAtATime() {
    String first = start().uid();

    assertThatThrownBy(() -> world.pods().start(cluster, order())).isInstanceOf(PortFailure.class);
    assertThat(current().uid()).isEqualTo(first);
  }

  @Test
  @DisplayName("A pod that is not accepted is refused, and leaves nothing")
  void refused() {
    world.refusePods();

    assertThat(world.pods().start(cluster, order())).isInstanceOf(Outcome.Refused.class);
    assertThat(world.pods().find(cluster)).isEmpty();
  }

  @Test
  @DisplayName(
      "A pod says how far it is. On a silent node that is unknown, but it can still be discarded")
  void progress() {
    String uid = start().uid();

    long revision = world.run();
    LogProgress said = current().progress().value().orElseThrow();
    assertThat(said.revision()).isEqualTo(revision);
    assertThat(said.completeAt()).isPresent();

    world.silence();
    assertThat(current().state()).isEqualTo(LogPod.State.UNDER_WAY);
    assertThat(current().progress().why()).get().asString().contains("does not answer");
    world.pods().discard(cluster, uid);
    assertThat(world.pods().find(cluster)).isEmpty();
  }

  @Test
  @DisplayName("A pod that has died stays, and does not end the log")
  void fails() {
    start();

    world.fail();

    assertThat(current().state()).isEqualTo(LogPod.State.GONE);
    assertThat(current().progress().why()).get().asString().isNotBlank();
  }

  @Test
  @DisplayName("A pod that has ended the log stays, and says why")
  void ends() {
    start();

    world.endLog();

    assertThat(current().state()).isEqualTo(LogPod.State.LOG_ENDED);
    assertThat(current().progress().why()).get().asString().contains("compacted");
  }

  @Test
  @DisplayName("A pod is outdated once the log has another place")
  void outdated() {
    assertThat(start().outdated()).isFalse();

    world.move();

    assertThat(current().outdated()).isTrue();
  }

  @Test
  @DisplayName("Discarding can be repeated, and spares a later pod")
  void discardsOnlyItsOwn() {
    String first = start().uid();
    world.pods().discard(cluster, first);
    world.pods().discard(cluster, first);
    String second = start().uid();

    world.pods().discard(cluster, first);

    assertThat(current().uid()).isEqualTo(second).isNotEqualTo(first);
  }

  private LogPod start() {
    assertThat(world.pods().start(cluster, order())).isEqualTo(Outcome.done());
    return current();
  }

  private LogPod current() {
    return world.pods().find(cluster).orElseThrow();
  }

  private LogOrder order() {
    Map<String, URI> members =
        new TreeMap<>(
            Map.of(
                "demo-0",
                URI.create("http://demo-0:2379"),
                "demo-1",
                URI.create("http://demo-1:2379")));
    return new LogOrder(
        Instant.parse("2026-01-31T12:00:00Z"),
        TIMELINE,
        world.clusterId(),
        1,
        Duration.ofSeconds(1),
        members);
  }
}
