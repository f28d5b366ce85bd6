package dev.requorum.operator.round;

import static dev.requorum.core.pace.StartQueue.PLACES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.api.EtcdCluster;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("When all places are taken and two new clusters wait")
@Tag("unit")
class NewClustersTest {

  private final List<EtcdCluster> all = new ArrayList<>();
  private boolean rebuilding;
  private final NewClusters clusters =
      new NewClusters(() -> all, () -> rebuilding, InstantSource.fixed(Instant.EPOCH));
  private final List<EtcdCluster> starting = Stream.generate(this::create).limit(PLACES).toList();
  private final EtcdCluster first = create();
  private final EtcdCluster second = create();

  @BeforeEach
  void allAsk() {
    assertThat(all.stream().filter(this::mayStart).toList()).isEqualTo(starting);
  }

  @Test
  @DisplayName("a cluster that has a place keeps it")
  void keepsItsPlace() {
    assertThat(starting).allMatch(this::mayStart);
  }

  @Test
  @DisplayName("the first one gets the place of a cluster that runs, even if the second asks first")
  void inOrder() {
    clusters.started(starting.get(0));

    assertThat(mayStart(second)).isFalse();
    assertThat(mayStart(first)).isTrue();
    assertThat(mayStart(second)).isFalse();
  }

  @Test
  @DisplayName("deleted clusters are in nobody's way")
  void deleted() {
    all.removeAll(List.of(starting.get(0), first));

    assertThat(mayStart(second)).isTrue();
  }

  @Test
  @DisplayName("a cluster that left the queue is in nobody's way")
  void left() {
    clusters.started(starting.get(0));
    clusters.leaveQueue(first);

    assertThat(mayStart(second)).isTrue();
  }

  @Test
  @DisplayName("a free place stays free while a cluster is rebuilt")
  void rebuilt() {
    clusters.started(starting.get(0));
    rebuilding = true;

    assertThat(mayStart(first)).isFalse();
  }

  private boolean mayStart(EtcdCluster cluster) {
    return clusters.ask(cluster).isEmpty();
  }

  private EtcdCluster create() {
    EtcdCluster cluster = new EtcdCluster();
    cluster.getMetadata().setUid(UUID.randomUUID().toString());
    all.add(cluster);
    return cluster;
  }
}
