package dev.requorum.operator.round;

import dev.requorum.core.pace.StartQueue;
import dev.requorum.resources.api.EtcdCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Remembers which new clusters wait and which are starting, for the {@link StartQueue}. It sends no
 * request. Another operator begins with an empty queue.
 */
final class NewClusters {

  private final Supplier<List<EtcdCluster>> all;
  private final BooleanSupplier rebuilding;
  private final InstantSource clock;
  private final Set<String> waiting = new LinkedHashSet<>();
  private final Map<String, Instant> starts = new HashMap<>();

  /** A cluster that is no longer among {@code all} loses its place. */
  NewClusters(Supplier<List<EtcdCluster>> all, BooleanSupplier rebuilding, InstantSource clock) {
    this.all = all;
    this.rebuilding = rebuilding;
    this.clock = clock;
  }

  /** Returns when a new cluster has to ask again; empty from the moment at which it may start. */
  synchronized Optional<Duration> ask(EtcdCluster cluster) {
    String uid = cluster.uid();
    if (starts.containsKey(uid)) {
      return Optional.empty();
    }
    forgetDeleted();
    waiting.add(uid);
    Instant now = clock.instant();
    var queue =
        new StartQueue<>(
            List.copyOf(waiting), List.copyOf(starts.values()), rebuilding.getAsBoolean());
    Optional<Duration> wait = queue.waitOf(uid, now);
    if (wait.isEmpty()) {
      waiting.remove(uid);
      starts.put(uid, now);
    }
    return wait;
  }

  /** The cluster does not wait to start, or no longer, for example because it was paused. */
  synchronized void leaveQueue(EtcdCluster cluster) {
    waiting.remove(cluster.uid());
  }

  /** The cluster runs, so another one can have its place. */
  synchronized void started(EtcdCluster cluster) {
    starts.remove(cluster.uid());
  }

  private void forgetDeleted() {
    Set<String> existing = all.get().stream().map(EtcdCluster::uid).collect(Collectors.toSet());
    waiting.retainAll(existing);
    starts.keySet().retainAll(existing);
  }
}
