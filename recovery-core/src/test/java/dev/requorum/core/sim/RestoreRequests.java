package dev.requorum.core.sim;

import dev.requorum.core.internal.plan.RestorePlan;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RestoreRequest;
import dev.requorum.ports.restore.RestorePoint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The humans who want the running cluster to go back, and what they may rely on. */
final class RestoreRequests {
  /** Those that are not deleted, with what their checks have found. */
  final List<RestorePoint> open = new ArrayList<>();

  private final Map<RestoreRequest, RestorePoint> all = new HashMap<>();
  private final Map<RestoreRequest, String> approvals = new HashMap<>();
  private final Set<RestoreRequest> begun = new HashSet<>();
  private final Map<Epoch, RestoreOrder> orders = new HashMap<>();

  /** The writes that a human has discarded, and has not asked for again. */
  private final BitSet discarded = new BitSet();

  private final World world;

  RestoreRequests(World world) {
    this.world = world;
  }

  /**
   * Asks for the backup that has so many later ones, and for as many revisions of its log. Nothing
   * follows if the check fails.
   */
  void ask(int later, int revisions, Instant at) {
    world.buckets.remembered().stream()
        .skip(later)
        .findFirst()
        .filter(backup -> world.buckets.defect(backup.name()).isEmpty())
        .ifPresent(
            backup -> {
              DataDir copy = world.buckets.contentOf(backup.name()).copy();
              world.buckets.replay(backup.name(), copy, backup.revision() + revisions);
              var request = new RestoreRequest("restore", "request-" + all.size());
              var point =
                  new RestorePoint(
                      request,
                      new Backup(backup.name(), backup.takenAt(), copy.revision),
                      Optional.empty(),
                      Optional.empty(),
                      "check",
                      at);
              all.put(request, point);
              open.add(point);
            });
  }

  /** Approves the plan of the last request, as it is now. */
  void approve() {
    if (!open.isEmpty()) {
      RestorePoint point = open.get(open.size() - 1);
      String hash = RestorePlan.hash(point, world.record().lastKnown());
      world.approved = Optional.of(hash);
      approvals.put(point.request(), hash);
    }
  }

  void made(Epoch life, RestoreOrder order) {
    orders.put(life, order);
  }

  /**
   * A request, or a rebuild from a disk, can no longer be called off. It counts even if its member
   * never gets to lead, which no later look could show. A disk stands for its whole life, of which
   * the log may have more.
   */
  void adopted(RestorePod pod) {
    if (pod.order.upToRevision().isPresent() || pod.order.backup().isEmpty()) {
      discarded.andNot(pod.writes);
    }
    pod.lifeOfDisk.ifPresent(life -> discarded.andNot(life.required));
  }

  /** A life has its first leader. Only a request takes discarded writes from a bucket. */
  void began(Epoch life, DataDir data) {
    Optional<RestoreOrder> order =
        Optional.ofNullable(orders.get(life)).filter(one -> one.backup().isPresent());
    if (order.filter(one -> one.upToRevision().isPresent()).isPresent()) {
      discarded.or(life.origin.orElseThrow().parent().required);
    } else if (order.isPresent() && !discarded.isEmpty()) {
      world.checks.history.beginsFromBackup(life, data, discarded);
    }
    discarded.andNot(data.writes);
  }

  /**
   * The data of a requested restore is lost, and a human was told. So the former data serves again.
   */
  void wentOn(Epoch former) {
    discarded.andNot(former.required);
    orders.keySet().removeIf(life -> life.givenUp);
  }

  /** Whether the cluster went back to before this backup, so that no rebuild may use it. */
  boolean discarded(Backup backup) {
    DataDir data = world.buckets.contentOf(backup.name());
    return data.writes.intersects(discarded)
        || orders.entrySet().stream()
            .anyMatch(
                one ->
                    (one.getKey().established || world.records.toldLossOf(one.getKey()))
                        && one.getKey().number > data.epoch.number
                        && one.getValue().upToRevision().orElse(Long.MAX_VALUE) < data.revision);
  }

  boolean isApproved(RecoveryPlan plan) {
    return plan.hash().equals(approvals.get(plan.request().orElseThrow()));
  }

  boolean hasBegun(RestoreRequest request) {
    return begun.contains(request);
  }

  void begins(RestoreRequest request) {
    begun.add(request);
  }

  long revisionOf(RestoreRequest request) {
    return all.get(request).backup().revision();
  }

  /**
   * After a cluster has gone back, a backup may be ahead of it and still lack its writes. So
   * revisions no longer tell what a life has lost, and its writes are compared.
   */
  long missingIn(Epoch epoch) {
    if (begun.isEmpty()) {
      return 0;
    }
    BitSet missing = writesBefore(epoch);
    world
        .disks
        .all()
        .filter(data -> data.epoch == epoch)
        .forEach(data -> missing.andNot(data.writes));
    return missing.cardinality();
  }

  /**
   * The report of a life that was lost unseen counts nothing, so the next one counts in its place.
   */
  private BitSet writesBefore(Epoch epoch) {
    Epoch parent = epoch.origin.orElseThrow().parent();
    BitSet all = world.records.toldLossOf(parent) ? writesBefore(parent) : new BitSet();
    all.or(parent.required);
    world.disks.all().filter(data -> data.epoch == parent).forEach(data -> all.or(data.writes));
    return all;
  }
}
