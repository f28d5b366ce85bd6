package dev.requorum.ports.etcd;

import dev.requorum.ports.Fact;
import java.util.List;
import java.util.Optional;

/**
 * The response of one endpoint within its deadline.
 *
 * <p>After a start, etcd serves clients only once it has seen a leader. Until then, its client port
 * accepts connections without answering, while its peer port answers. A hung or unreachable process
 * answers on neither port.
 *
 * @param membersAsKnown this member's own member list, which needs no quorum and may be stale
 * @param peersOnly the cluster id from the peer port, if the client port gave no status. It proves
 *     that an etcd of that cluster ran there and did not serve the probe, but not which member or
 *     why. Empty if the status is known, or if the client port responded at all, even too slowly
 * @param tlsFailure why the TLS connection failed although the port is open; empty if it succeeded
 *     or was not tried. Such a member may be alive
 */
public record MemberAnswer(
    MemberEndpoint endpoint,
    Fact<MemberStatus> status,
    Fact<List<Member>> membersAsKnown,
    Optional<ClusterId> peersOnly,
    Optional<String> tlsFailure) {

  /** Creates an answer without {@code peersOnly} and {@code tlsFailure}. */
  public MemberAnswer(
      MemberEndpoint endpoint, Fact<MemberStatus> status, Fact<List<Member>> membersAsKnown) {
    this(endpoint, status, membersAsKnown, Optional.empty(), Optional.empty());
  }

  public MemberAnswer {
    if (peersOnly.isPresent() && status.isKnown()) {
      throw new IllegalArgumentException(endpoint.name() + " serves clients, not peers alone");
    }
  }
}
