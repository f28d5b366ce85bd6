package dev.requorum.core.sim;

import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.Replayed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The data on all volumes, and the operator's work on it. */
final class Disks {

  /** So many of the next restores are killed in the middle. */
  int restoresKilled;

  boolean drainsFail;

  private final List<DataDir> lost = new ArrayList<>();
  private final World world;

  Disks(World world) {
    this.world = world;
  }

  /** Includes the data that was lost, which the checks remember. */
  Stream<DataDir> all() {
    List<DataDir> all = new ArrayList<>();
    world.kube.everyClaim.values().forEach(claim -> all.addAll(claim.directories.values()));
    all.addAll(lost);
    return all.stream();
  }

  Stream<DataDir> ofSameMember(DataDir data) {
    return all().filter(other -> other.cluster.equals(data.cluster) && other.id.equals(data.id));
  }

  void destroy(Predicate<Volume> which) {
    for (Claim claim : world.kube.everyClaim.values()) {
      if (which.test(claim.volume)) {
        claim.volume.destroyed = true;
        lost.addAll(claim.directories.values());
        claim.directories.clear();
        claim.inPieces.clear();
      }
    }
  }

  void empty(Claim claim, Optional<String> directory) {
    claim.data(directory).ifPresent(lost::add);
    claim.volume.lostFiles |= claim.directories.remove(directory.orElse("")) != null;
  }

  /** Makes a new directory of a backup or of another directory. Returns the error if that fails. */
  Optional<String> restore(RestorePod pod, boolean killed) {
    RestoreOrder order = pod.order;
    Claim claim = pod.claim;
    DataDir from =
        order.backup().map(world.buckets::contentOf).orElse(claim.data(order.from()).orElse(null));
    String to = order.directory();
    boolean open = world.running().anyMatch(one -> one.data == from);
    world.checks.fenceFirst.copies(order.survivor(), open);
    if (claim.directories.containsKey(to) || claim.inPieces.contains(to)) {
      return Optional.of("data-dir not empty");
    }
    if (from == null) {
      return Optional.of("no such file or directory");
    }
    if (!from.opensWith(pod.template.minor())) {
      return Optional.of("the data is of a newer etcd");
    }
    boolean forces = order.newCluster().isEmpty();
    if (!killed
        && order.drains()
        && (drainsFail || from.isDamaged() || (forces && from.changesMembership()))) {
      pod.cause = Cause.DRAIN_FAILED;
      return Optional.of("the log cannot be applied");
    }
    if (!killed && pod.logLocation.isPresent() && world.logs.topUpsCrash) {
      world.report.count("top-ups that crashed");
      pod.cause = Cause.TOP_UP_FAILED;
      return Optional.of("out of memory");
    }
    if (from.databaseDamaged && !forces) {
      return Optional.of("invalid database");
    }
    Optional<Cause> defect = order.backup().flatMap(world.buckets::defect);
    if (!killed && defect.isPresent()) {
      boolean damaged = defect.get() == Cause.BACKUP_DAMAGED;
      world.report.count(damaged ? "damaged backups found" : "backups found missing");
      pod.cause = defect.get();
      return Optional.of(
          damaged ? "it was damaged after it was stored" : "the bucket does not have it");
    }
    if (killed) {
      claim.inPieces.add(to);
      return Optional.of("killed");
    }
    if (world.logs.replaysFail
        && order.replays()
        && order.backup().filter(world.buckets::namesTimeline).isPresent()) {
      world.report.count("replays that failed");
      return Optional.of("OOMKilled");
    }
    if (order.upToRevision().isPresent() && !reaches(order, from.copy())) {
      pod.cause = Cause.BACKUP_MISSING;
      return Optional.of("the revision is not stored");
    }
    if (open) {
      claim.torn.add(to);
    }
    make(pod, from);
    return Optional.empty();
  }

  private boolean reaches(RestoreOrder order, DataDir backup) {
    long wanted = order.upToRevision().orElseThrow();
    world.buckets.replay(order.backup().orElseThrow(), backup, wanted);
    return backup.revision == wanted;
  }

  private void make(RestorePod pod, DataDir from) {
    RestoreOrder order = pod.order;
    DataDir copy = from.copy();
    if (order.drains()) {
      world.report.count("logs drained");
      copy.commitTo(copy.log.size());
      copy.flush();
    }
    pod.replayed =
        order
            .backup()
            .filter(any -> order.replays())
            .flatMap(
                name ->
                    world.buckets.replay(name, copy, order.upToRevision().orElse(Long.MAX_VALUE)))
            .or(
                () ->
                    pod.logLocation.map(
                        location ->
                            world.logs.topUp(
                                copy, from, location, order.timeline().orElseThrow())));
    pod.writes = copy.flushedWrites();
    pod.lifeOfDisk = Optional.of(from.epoch).filter(any -> order.backup().isEmpty());
    long committed =
        pod.replayed
            .filter(log -> log.revision() > 0)
            .map(Replayed::revision)
            .orElse(order.drains() ? from.revision : from.flushedRevision);
    pod.claim.directories.put(
        order.directory(),
        order.newCluster().isEmpty() ? copy : newCluster(copy, committed, order));
    world.lives.offered(order.directory(), from);
    if (order.longestSession().isPresent()) {
      world.lives.withoutSessions.add(order.directory());
    }
  }

  /** Up to the revision {@code committed}, the data is what clients were told. */
  private DataDir newCluster(DataDir from, long committed, RestoreOrder order) {
    RestoreOrder.NewCluster cluster = order.newCluster().orElseThrow();
    Epoch former = order.backup().isPresent() ? world.lives.newest : from.epoch;
    String incident = order.directory().replaceAll("-[0-9]+$", "");
    Epoch epoch = world.lives.rebuild(former, incident, order.survivor(), committed);
    world.restores.made(epoch, order);
    epoch.raised = from.epoch.raised + cluster.revisionBump();
    long revision = (from.flushedRevision > 1 ? from.flushedRevision : 0) + cluster.revisionBump();
    world.checks.revisions.begins(epoch, revision);
    MemberId id = world.etcd.nextId();
    Member alone = new Member(id, order.survivor(), List.of(cluster.peerUrl()), false);
    DataDir.Base base = new DataDir.Base(revision, List.of(alone), from.flushedWrites());
    return new DataDir(id, new ClusterId(cluster.token().hashCode()), base, epoch)
        .withVersionOf(from);
  }
}
