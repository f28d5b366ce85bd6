package dev.requorum.core.internal.move;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Table;
import dev.requorum.core.move.AllowedHosts;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.move.OldMember;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("M01")
@DisplayName("The addresses of old members")
class OldAddressesTest {
  private static final MoveGoal ONLY_EXAMPLE =
      with(SceneGoal.PLAIN, "hosts", new AllowedHosts(Set.of("*.example")));

  @Table(
      """
      http://all:2379 http://a:2379  | http://a:2379
      http://a:2379 http://all:2379  | http://a:2379
      https://a:2379 http://all:2379 | http://all:2379
      https://a:2379                 |
      """)
  @DisplayName("have the scheme of the new members, and the host of the peer URL if possible")
  void clientUrl(String advertised, URI chosen) {
    Member member = member("http://a:2380");
    assertThat(OldAddresses.of(Map.of(member, urls(advertised)), SceneGoal.PLAIN))
        .isEqualTo(
            Stream.ofNullable(chosen)
                .map(url -> new OldMember(member.id(), "a", member.peerUrls().get(0), url))
                .toList());
  }

  @Test
  @DisplayName("in the manifest are asked only at hosts that are allowed")
  void given() {
    MoveGoal goal = with(ONLY_EXAMPLE, "endpoints", urls("http://a.test http://b.example"));
    assertThat(OldAddresses.given(goal))
        .extracting(MemberEndpoint::clientUrl)
        .isEqualTo(urls("http://b.example"));
  }

  @Table(
      """
      http://a.example:2380 | http://a.example:2379 | true
      http://a.test:2380    | http://a.example:2379 | false
      http://a.example:2380 | http://a.test:2379    | false
      """)
  @DisplayName("are asked only if both hosts of the member are allowed")
  void endpoints(URI peer, URI client, boolean asked) {
    MoveGoal goal = with(ONLY_EXAMPLE, "endpoints", urls("http://all.example"));
    OldMember member = new OldMember(new MemberId(1), "a", peer, client);
    assertThat(OldAddresses.endpoints(List.of(member), goal))
        .isEqualTo(asked ? List.of(member.endpoint(goal.ref())) : List.of());
  }

  @Table(
      """
      http://my-db-0.peers.shop.svc http://my-db-1.peers.shop.svc.cluster.local | shop/my-db
      http://db-0.peers.shop.svc http://other-1.peers.shop.svc |
      http://db-0.peers.shop.svc http://db-1.peers.bank.svc    |
      http://db-0.peers.shop.svc http://db-1.example           |
      http://db-0.peers.shop.svcs.example                      |
      unix:socket                                              |
      """)
  @DisplayName("name a StatefulSet only if all are names of its pods")
  void statefulSet(String peers, String set) {
    List<OldMember> members =
        urls(peers).stream().map(url -> new OldMember(new MemberId(1), "a", url, url)).toList();
    assertThat(OldAddresses.statefulSet(members).map(ClusterRef::toString))
        .isEqualTo(Optional.ofNullable(set));
  }

  @Table(
      """
      http://db-12.peers.shop.svc    | 12
      http://other-12.peers.shop.svc |
      http://db-12.peers.bank.svc    |
      http://db-12.example           |
      """)
  @DisplayName("have an ordinal only in their own StatefulSet")
  void ordinal(String peer, Integer ordinal) {
    assertThat(OldAddresses.ordinal(member(peer), new ClusterRef("shop", "db")))
        .isEqualTo(Optional.ofNullable(ordinal));
  }

  private static Member member(String peer) {
    return new Member(new MemberId(1), "a", urls(peer), false);
  }

  private static List<URI> urls(String words) {
    return Stream.of(words.split(" ", -1)).map(URI::create).toList();
  }
}
