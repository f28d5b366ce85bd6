package dev.requorum.ports.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What every {@link RecoveryRecords} guarantees. */
@Tag("S06")
public abstract class RecoveryRecordsContract {

  private RecoveryRecords records;
  private ClusterRef cluster;

  /** The port under test; each call is another process with the same store. */
  protected abstract RecoveryRecords records();

  /** A new cluster about which nothing was stored yet. */
  protected abstract ClusterRef newCluster();

  /** Something about the cluster changes that is not its record. */
  protected abstract void touch(ClusterRef cluster);

  /** What is stored becomes something that cannot be understood. */
  protected abstract void spoil(ClusterRef cluster);

  @BeforeEach
  void aClusterWithoutRecord() {
    records = records();
    cluster = newCluster();
  }

  @Test
  @Tag("S07")
  @DisplayName(
      "The record is empty at first. Each next one replaces it, and a successor reads that")
  void successorReads() {
    Versioned stored = records.load(cluster);
    assertThat(stored.record()).isEqualTo(RecoveryRecord.empty());

    var shrinking = List.of(SampleRecords.completed(), SampleRecords.detecting(), stored.record());
    for (var record : Stream.concat(SampleRecords.all().stream(), shrinking.stream()).toList()) {
      stored = records.store(cluster, record, stored.version()).orElseThrow();
      assertThat(stored.record()).isEqualTo(record);
      assertThat(records().load(cluster)).isEqualTo(stored);
    }
  }

  @Test
  @DisplayName("An update on an old version is lost, says so, and stores nothing")
  void lostUpdate() {
    Versioned seen = records.load(cluster);
    store(SampleRecords.rebuilding());

    assertThat(records.store(cluster, SampleRecords.detecting(), seen.version())).isEmpty();
    assertThat(records.load(cluster).record()).isEqualTo(SampleRecords.rebuilding());
  }

  @Test
  @DisplayName("A cluster that changed otherwise keeps its record")
  void touched() {
    store(SampleRecords.rebuilding());
    touch(cluster);

    assertThat(records.load(cluster).record()).isEqualTo(SampleRecords.rebuilding());
  }

  @Test
  @DisplayName("Of several writers on the same version exactly one wins")
  void oneWinner() throws InterruptedException {
    String version = records.load(cluster).version();
    Callable<Boolean> write =
        () -> records().store(cluster, SampleRecords.detecting(), version).isPresent();
    ExecutorService writers = Executors.newFixedThreadPool(4);
    try {
      assertThat(writers.invokeAll(List.of(write, write, write, write)))
          .map(Future::get)
          .containsOnlyOnce(true);
    } finally {
      writers.shutdownNow();
    }
  }

  @Test
  @DisplayName("A record that cannot be understood is a failure, never an empty record")
  void garbage() {
    store(SampleRecords.rebuilding());
    spoil(cluster);

    assertThatThrownBy(() -> records.load(cluster)).isInstanceOf(PortFailure.class);
  }

  @Test
  @DisplayName("A cluster that does not exist cannot be loaded, and nothing is stored for it")
  void noCluster() {
    ClusterRef nowhere = new ClusterRef(cluster.namespace(), "nobody");

    assertThatThrownBy(() -> records.load(nowhere)).isInstanceOf(PortFailure.class);
    assertThat(records.store(nowhere, RecoveryRecord.empty(), "1")).isEmpty();
  }

  private void store(RecoveryRecord next) {
    assertThat(records.store(cluster, next, records.load(cluster).version())).isPresent();
  }
}
