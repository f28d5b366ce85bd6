package dev.requorum.ports.disk;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.MemberId;
import java.util.Map;
import java.util.Optional;

/**
 * A data directory of etcd on a volume that was there before its cluster.
 *
 * @param path from the top of the volume. Members keep their data under their pod's name
 * @param content empty if its files are not understood
 * @param term the last one in which its member took part
 * @param commit the index up to which its WAL is marked as committed
 * @param members the ids in its database, by the names of their pods
 * @param original the cluster that it belongs to, if that has another name or namespace
 */
public record FoundData(
    String path,
    Optional<DiskContent> content,
    long term,
    long commit,
    Map<String, MemberId> members,
    Optional<ClusterRef> original) {

  public FoundData {
    members = Map.copyOf(members);
  }
}
