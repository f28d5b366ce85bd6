package dev.requorum.ports.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.disk.ReadOrder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What every {@link DiskReader} guarantees, and {@link Workload#setAside}, which goes with it. */
public abstract class DiskReaderContract extends WorkloadFixture {
  /** What a test of a reader needs beside the workload. */
  public interface Disks {
    WorkloadWorld workloads();

    DiskReader reader();

    /** Lets this reading end. Returns what it has found on the disk. */
    DiskContent finish(ClusterRef cluster, ReadOrder order);
  }

  private Disks disks;
  private DiskReader reader;

  protected abstract Disks disks();

  @BeforeEach
  void twoMembers() {
    disks = disks();
    givenCluster(disks.workloads(), 2);
    reader = disks.reader();
  }

  @Test
  @DisplayName(
      "A reading is under way, then has its result until it is discarded. Each act can be repeated")
  void life() {
    ReadOrder order = order(volume(last).uid());
    assertThat(readings()).isEmpty();

    assertDone(reader.start(cluster, order));
    assertDone(reader.start(cluster, order));
    Optional<Instant> started = readings().get(0).started();
    assertThat(readings())
        .containsExactly(new DiskReading(last, "a1", Optional.empty()).withStarted(started));

    DiskReading finished =
        new DiskReading(last, "a1", Optional.of(Fact.known(disks.finish(cluster, order))))
            .withStarted(started);
    assertThat(readings()).containsExactly(finished);
    assertThat(pods()).extracting(PodView::name).containsExactly(first, last);

    assertDone(reader.discard(cluster, finished));
    assertDone(reader.discard(cluster, finished));
    assertThat(readings()).isEmpty();
  }

  @Test
  @DisplayName("Another claim than that of the order is not read")
  void anotherClaim() {
    assertRefused(reader.start(cluster, order(volume(first).uid())));
    assertThat(readings()).isEmpty();
  }

  @Test
  @DisplayName(
      "A volume is set aside and kept, unless its etcd has started or ended since it was seen")
  void setAside() {
    PodView running = pod(last);
    VolumeView former = volume(last);
    world.crash(cluster, last, "CrashLoopBackOff");
    assertRefused(workload.setAside(cluster, running, former.uid()));
    assertThat(volume(last).terminating()).isFalse();

    PodView crashed = pod(last);
    assertDone(workload.setAside(cluster, crashed, former.uid()));
    world.settle(cluster);

    VolumeView after = volume(last);
    assertThat(after.uid()).isNotEqualTo(former.uid());
    assertThat(world.keeps(former.persistentVolume().orElseThrow().name())).isTrue();
    assertDone(workload.setAside(cluster, crashed, former.uid()));
    assertThat(volume(last)).as("set aside once").isEqualTo(after);
  }

  private ReadOrder order(String claim) {
    return new ReadOrder(last, claim, Optional.empty(), pod(last).node(), true, "a1");
  }

  private List<DiskReading> readings() {
    return reader.find(cluster).value().orElseThrow();
  }
}
