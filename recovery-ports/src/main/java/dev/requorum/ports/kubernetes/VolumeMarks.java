package dev.requorum.ports.kubernetes;

import dev.requorum.ports.etcd.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * The marks on a member's claim, which describe its data and outlive the EtcdCluster.
 *
 * @param directory the name of the members' data directory; empty for the volume's top directory
 * @param member the owner of the data in that directory, and the only member that may start on it;
 *     empty if it holds no member's data
 * @param kept directories with the data of a former cluster
 * @param cluster the uid of the EtcdCluster that the data belongs to; empty if unknown, or to leave
 *     it unchanged
 */
public record VolumeMarks(
    Optional<String> directory,
    Optional<MemberId> member,
    List<KeptDirectory> kept,
    Optional<String> cluster) {

  /** In place of an incident's id: something was kept, and its mark cannot be read any more. */
  public static final String UNREADABLE = "unreadable-annotation";

  /**
   * A directory that stays as it is until a human acknowledges the incident's loss.
   *
   * @param directory empty for the volume's top directory
   */
  public record KeptDirectory(String incident, Optional<String> directory) {}

  public VolumeMarks {
    kept = List.copyOf(kept);
  }

  /** Creates marks without a cluster uid. */
  public VolumeMarks(
      Optional<String> directory, Optional<MemberId> member, List<KeptDirectory> kept) {
    this(directory, member, kept, Optional.empty());
  }

  public static VolumeMarks none() {
    return new VolumeMarks(Optional.empty(), Optional.empty(), List.of());
  }

  /** False if a mark could not be understood, now or earlier. */
  public boolean isReadable() {
    return kept.stream().noneMatch(one -> one.incident().equals(UNREADABLE));
  }
}
