package dev.requorum.ports.move;

import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asks a member of the source what a {@link dev.requorum.ports.etcd.MemberProbe} does not. It
 * changes nothing. Each call returns within seconds, and what fails is unknown.
 */
public interface SourceEtcd {
  /**
   * @param quota in bytes; {@link Long#MAX_VALUE} if the member has none
   * @param peers the other members that it is connected to
   */
  record Metrics(long quota, Set<MemberId> peers) {
    public Metrics {
      peers = Set.copyOf(peers);
    }
  }

  /**
   * Returns an endpoint that leads to the same server at each call, whatever DNS says meanwhile.
   * Over TLS, the certificate sees to that.
   */
  Fact<MemberEndpoint> pinned(MemberEndpoint member);

  /** The members that this one knows, each with the URLs that it advertises to clients. */
  Fact<Map<Member, List<URI>>> clientUrls(MemberEndpoint member);

  Fact<Metrics> metrics(MemberEndpoint member);

  /** Asks at the port for peers, in the way that a new member would, for the member's cluster. */
  Fact<ClusterId> askAsPeer(MemberEndpoint member);

  /** Whether authentication is on. Unknown if it is, and the caller lacks the role root. */
  Fact<Boolean> hasAuthentication(MemberEndpoint member);

  /** Whether this user exists and has the role root. */
  Fact<Boolean> isRoot(MemberEndpoint member, String user);

  Fact<Boolean> hasKey(MemberEndpoint member, String key);

  /** Whether it serves the v2 API, and has keys there. */
  Fact<Boolean> servesV2Keys(MemberEndpoint member);
}
