package dev.requorum.core.sim;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.disk.DiskReading;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.WorkloadPart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The pods that read disks. Each reads in its first second, and has its result a second later. */
final class DiskPods implements DiskReader {
  private static final DiskContent.Space ROOMY = new DiskContent.Space(1L << 30, 1L << 29);

  private static final class Reader {
    final ReadOrder order;
    final Claim claim;
    final Instant started;
    Optional<DiskContent> read = Optional.empty();
    Optional<Fact<DiskContent>> result = Optional.empty();

    Reader(ReadOrder order, Claim claim, Instant started) {
      this.started = started;
      this.order = order;
      this.claim = claim;
    }
  }

  private final Map<String, Reader> byStamp = new TreeMap<>();
  private final World world;

  DiskPods(World world) {
    this.world = world;
  }

  void second() {
    for (Reader reader : byStamp.values()) {
      if (reader.result.isEmpty() && canRun(reader)) {
        reader.result = reader.read.map(Fact::known);
        Optional<DataDir> data = reader.claim.data(reader.order.directory());
        reader.read = Optional.of(content(data));
        data.ifPresent(files -> files.readAsDamaged = files.isDamaged());
      }
    }
  }

  private boolean canRun(Reader reader) {
    Volume volume = reader.claim.volume;
    return !volume.destroyed
        && world.kube.machines.stream()
            .filter(world::isInTouch)
            .anyMatch(
                one ->
                    volume.canBeOn(one) && reader.order.node().map(one.node::equals).orElse(true));
  }

  DiskContent content(Optional<DataDir> directory) {
    if (directory.isEmpty()) {
      return new DiskContent(Optional.empty(), Optional.empty(), Optional.empty(), "", ROOMY);
    }
    DataDir data = directory.get();
    boolean changes =
        data.log.stream().skip(data.flushed).anyMatch(entry -> entry.members().isPresent());
    List<MemberId> voters =
        data.members.stream()
            .filter(
                one ->
                    !one.learner()
                        && (!world.etcd.forgetsPromotions
                            || data.base.stream()
                                .flatMap(base -> base.members().stream())
                                .anyMatch(first -> first.id().equals(one.id()))))
            .map(Member::id)
            .toList();
    return new DiskContent(
        Optional.of(new DiskContent.Owner(data.cluster, data.id)),
        Optional.of(
                new DiskContent.Log(
                    data.position(data.log.size()), changes, Optional.of(data.latestVoters())))
            .filter(any -> !data.walDamaged),
        Optional.of(
                new DiskContent.Database(data.position(data.flushed), data.flushedRevision, voters))
            .filter(any -> !data.databaseDamaged),
        data.isDamaged() ? "a page is wrong" : "",
        ROOMY);
  }

  @Override
  public Fact<List<DiskReading>> find(ClusterRef cluster) {
    return world.kube.fact(
        WorkloadPart.PODS,
        byStamp.values().stream()
            .map(
                one ->
                    new DiskReading(one.order.member(), one.order.stamp(), one.result)
                        .withStarted(Optional.of(one.started)))
            .toList());
  }

  @Override
  public Outcome start(ClusterRef cluster, ReadOrder order) {
    Optional<Claim> claim =
        world
            .kube
            .claim(order.member())
            .filter(one -> one.uid.equals(order.volumeUid()) && !one.terminating);
    if (claim.isEmpty() || world.kube.refusesPods) {
      return Outcome.refused(
          claim.isEmpty() ? "the claim is another one by now" : ControlPlane.REFUSAL);
    }
    world.report.count("disks read");
    byStamp.putIfAbsent(order.stamp(), new Reader(order, claim.get(), world.now()));
    return Outcome.done();
  }

  @Override
  public Outcome discard(ClusterRef cluster, DiskReading reading) {
    byStamp.remove(reading.stamp());
    return Outcome.done();
  }
}
