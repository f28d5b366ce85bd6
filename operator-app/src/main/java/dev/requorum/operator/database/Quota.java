package dev.requorum.operator.database;

import com.google.common.primitives.Longs;
import dev.requorum.fabric8.internal.EtcdContainer;
import dev.requorum.operator.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import java.util.List;
import java.util.Optional;

/** The size of its database at which a member raises the alarm NOSPACE. */
public record Quota(long bytes) {

  private static final Quota DEFAULT = new Quota(2L << 30);

  /** As the options in the manifest set it. etcd has no limit if it is negative. */
  public static Quota of(EtcdCluster cluster) {
    List<String> options =
        Optional.ofNullable(cluster.getSpec()).map(spec -> spec.etcdOptions).orElse(List.of());
    EtcdContainer etcd =
        EtcdContainer.of(List.of(new ContainerBuilder().withArgs(options).build()));
    return Optional.ofNullable(Longs.tryParse(etcd.option("quota-backend-bytes")))
        .filter(given -> given != 0)
        .map(given -> new Quota(given < 0 ? Long.MAX_VALUE : given))
        .orElse(DEFAULT);
  }

  long percent(long size) {
    return size * 100 / bytes;
  }

  boolean isNear(long size) {
    return percent(size) >= 80;
  }

  /** Whether the alarm may end: it would not be raised again at once. */
  boolean leavesRoom(long size) {
    return percent(size) < 90;
  }

  /** Whether so much free space is worth a defragmentation. */
  boolean isWorth(long free) {
    return free >= Math.min(bytes, DEFAULT.bytes) / 10;
  }
}
