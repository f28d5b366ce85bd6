package dev.requorum.core.volumes;

import dev.requorum.ports.ClusterRef;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Detects a copy of another cluster's data, such as a backup restored into another namespace. Its
 * member list names the pods of the original. An etcd on the copy would act as one of those
 * members, and any membership change would affect the original.
 */
public final class CopiedData {

  private static final Pattern HOST_OF_POD =
      Pattern.compile("^[^.]+\\.([^.]+)\\.([^.]+)\\.svc(\\..*)?");

  private CopiedData() {}

  /**
   * The cluster that the data belongs to. Empty if that is this one, or if no member is listed
   * under the name of a pod.
   *
   * @param peerUrls of all members in the data
   */
  public static Optional<ClusterRef> original(Collection<URI> peerUrls, ClusterRef own) {
    List<ClusterRef> clusters =
        peerUrls.stream()
            .map(URI::getHost)
            .filter(Objects::nonNull)
            .flatMap(host -> HOST_OF_POD.matcher(host).results())
            .map(CopiedData::cluster)
            .toList();
    return clusters.contains(own) ? Optional.empty() : clusters.stream().findFirst();
  }

  private static ClusterRef cluster(MatchResult host) {
    return new ClusterRef(host.group(2), host.group(1));
  }

  /** What to do about the volumes of this original. */
  public static String advice(String original) {
    return "The volumes are copies of those of cluster %s, whose members must not run twice. To use the data, give the EtcdCluster spec.bootstrap.volumes"
        .formatted(original);
  }
}
