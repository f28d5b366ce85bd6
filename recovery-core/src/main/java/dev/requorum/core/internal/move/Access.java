package dev.requorum.core.internal.move;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.move.OldMember;
import java.util.List;
import java.util.Optional;

/**
 * Whether the owner of a cluster has shown access to a source. The operator may reach an etcd that
 * only a NetworkPolicy protects, and must not open it to others.
 *
 * @param authentication known to be on only if the owner's credentials have the role root
 * @param hasKey whether the source has the {@link #key}
 */
public record Access(
    ClusterRef cluster,
    List<OldMember> members,
    Fact<Boolean> authentication,
    Fact<Boolean> hasKey) {
  public static String key(ClusterRef cluster) {
    return "/requorum/move-to/" + cluster;
  }

  public Optional<String> refusal() {
    return authentication.equals(Fact.known(true))
            || hasKey.equals(Fact.known(true))
            || isInOwnNamespace()
        ? Optional.empty()
        : Optional.of(
            "The source is outside of this namespace, and no login shows that you have access to it. Write the key "
                + key(cluster));
  }

  boolean isInOwnNamespace() {
    return OldAddresses.statefulSet(members)
        .filter(set -> set.namespace().equals(cluster.namespace()))
        .isPresent();
  }
}
