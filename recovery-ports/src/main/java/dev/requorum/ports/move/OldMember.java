package dev.requorum.ports.move;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import java.net.URI;
import java.util.Optional;

/**
 * A member of the source. It runs in no pod of the cluster.
 *
 * @param clientUrl where this member alone answers
 */
public record OldMember(MemberId id, String name, URI peerUrl, URI clientUrl) {
  /** Its addresses for the operator of the cluster that it moves to. */
  public MemberEndpoint endpoint(ClusterRef target) {
    return new MemberEndpoint(name, clientUrl, Optional.of(peerUrl), Optional.of(target));
  }
}
