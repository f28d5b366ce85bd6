package dev.requorum.core.move;

import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.move.MoveRecord;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the owner of a cluster asks of a move.
 *
 * @param endpoints client URLs of the source, at least one
 * @param approved the hash that a human approves now
 * @param goesBack whether the new members are to leave the source again
 * @param awaitsBackup whether the cluster is to have backups, and has none yet
 */
public record MoveGoal(
    ClusterGoal cluster,
    NewMembers members,
    List<URI> endpoints,
    AllowedHosts hosts,
    Optional<String> approved,
    boolean goesBack,
    boolean awaitsBackup) {
  /** The annotation of an EtcdCluster by which a human approves a move, or a step of one. */
  public static final String APPROVED_BY = "operator.etcd.io/approve-move";

  /**
   * How the new members run.
   *
   * @param quota in bytes
   * @param volume the size of a claim, in bytes
   * @param authentication whether the manifest asks for it
   * @param certificateUser the user that the operator is, if the members know it by its certificate
   * @param isolated whether a NetworkPolicy is to keep other peers out
   * @param selector the labels of their pods
   */
  public record NewMembers(
      EtcdRelease version,
      long quota,
      long volume,
      boolean authentication,
      Optional<String> certificateUser,
      boolean isolated,
      Map<String, String> selector) {
    public NewMembers {
      selector = Map.copyOf(selector);
    }
  }

  public MoveGoal {
    endpoints = List.copyOf(endpoints);
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException(
          "a move needs an endpoint, such as http://etcd.shop.svc:2379");
    }
  }

  public ClusterRef ref() {
    return cluster.cluster();
  }

  /**
   * What was checked against the source, and must not change in the move. Records store this text.
   */
  public String settings() {
    return "size %d, version %s, a quota of %d bytes"
            .formatted(cluster.size(), members.version(), members.quota())
        + (cluster.scheme() == ClusterGoal.Scheme.HTTPS ? ", tls" : "")
        + (members.certificateUser().isPresent() ? ", client certificates" : "")
        + (members.authentication() ? ", auth" : "")
        + (members.isolated() ? ", networkPolicy" : "");
  }

  /** Why no object may be written and no turn taken for this goal; empty if it is as approved. */
  public Optional<String> refusal(MoveRecord move) {
    return Optional.of(move.plan().settings())
        .filter(planned -> !planned.equals(settings()))
        .map(
            "The move was approved for %s. Take the change of the manifest back until the move has ended"
                ::formatted);
  }
}
