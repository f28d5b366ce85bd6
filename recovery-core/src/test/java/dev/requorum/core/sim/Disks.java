package dev.requorum.core.sim;

import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.record.Backup;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All data directories on the volumes, and the backups. */
final class Disks {

  final Map<String, Store> backups = new HashMap<>();
  Optional<Backup> newestBackup = Optional.empty();

  /** By {@code claim uid/directory}. */
  private final NavigableMap<String, Store> stores = new TreeMap<>();

  /** Directories in which a restore was killed. */
  private final Set<String> inPieces = new HashSet<>();

  private final World world;

  Disks(World world) {
    this.world = world;
  }

  private static String path(String claimUid, Optional<String> directory) {
    return claimUid + "/" + directory.orElse("");
  }

  private Map<String, Store> volume(String claimUid) {
    return stores.subMap(claimUid + "/", claimUid + "/" + Character.MAX_VALUE);
  }

  /** Includes the data that was lost, which the guards remember. */
  Stream<Store> all() {
    return stores.values().stream();
  }

  Stream<Store> on(String claimUid) {
    return volume(claimUid).values().stream();
  }

  Optional<Store> get(String claimUid, Optional<String> directory) {
    return Optional.ofNullable(stores.get(path(claimUid, directory)));
  }

  void put(String claimUid, Optional<String> directory, Store store) {
    stores.put(path(claimUid, directory), store);
  }

  void remove(String claimUid, Optional<String> directory) {
    stores.remove(path(claimUid, directory));
  }

  boolean isInPieces(String claimUid, Optional<String> directory) {
    return inPieces.contains(path(claimUid, directory));
  }

  /** Another claim has the volume by now. */
  void move(String fromClaim, String toClaim) {
    for (String path : List.copyOf(volume(fromClaim).keySet())) {
      stores.put(toClaim + path.substring(fromClaim.length()), stores.remove(path));
    }
  }

  void lose(String claimUid) {
    inPieces.removeIf(path -> path.startsWith(claimUid + "/"));
    move(claimUid, "lost/" + claimUid);
  }

  /** Takes a backup if there is a quorum, whether an operator knows of that or not. */
  void backUp() {
    for (Etcd leader : world.leaders()) {
      backUp(new Backup("backup-" + backups.size(), world.now(), leader.store.revision), leader);
    }
  }

  void backUp(Backup backup, Etcd source) {
    world.report.count("backups");
    Store content = source.store.copy();
    content.flush();
    backups.put(backup.name(), content);
    newestBackup = Optional.of(backup);
  }

  /** Makes a new directory of a backup or of another directory. Returns the error if that fails. */
  Optional<String> restore(RestorePod pod, boolean killed) {
    RestoreOrder order = pod.order;
    Store from =
        order.backup().map(backups::get).orElse(stores.get(path(pod.claimUid, order.from())));
    String to = path(pod.claimUid, Optional.of(order.directory()));
    boolean open = world.running().anyMatch(one -> one.store == from);
    world.forbid(open, "the database of %s was read while it ran", order.survivor());
    if (stores.containsKey(to) || inPieces.contains(to)) {
      return Optional.of("data-dir not empty");
    }
    if (from == null) {
      return Optional.of("no such file or directory");
    }
    if (killed) {
      inPieces.add(to);
      return Optional.of("killed");
    }
    stores.put(to, order.newCluster().isPresent() ? asNewCluster(from, order) : from.copy());
    return Optional.empty();
  }

  private Store asNewCluster(Store from, RestoreOrder order) {
    RestoreOrder.NewCluster cluster = order.newCluster().orElseThrow();
    Epoch former = order.backup().isPresent() ? world.ledger.newest : from.epoch;
    String incident = order.directory().replaceAll("-[0-9]+$", "");
    var origin = new Epoch.Origin(former, incident, order.survivor(), from.flushedRevision);
    Epoch epoch = world.ledger.begin(Optional.of(origin));
    epoch.raised = from.epoch.raised + cluster.revisionBump();
    long revision = (from.flushedRevision > 1 ? from.flushedRevision : 0) + cluster.revisionBump();
    world.ledger.mustBeUnseen(epoch, revision);
    MemberId id = world.members.nextId();
    Member alone = new Member(id, order.survivor(), List.of(cluster.peerUrl()), false);
    Store.Base base = new Store.Base(revision, List.of(alone), from.flushedWrites());
    return new Store(id, new ClusterId(cluster.token().hashCode()), base, epoch);
  }
}
