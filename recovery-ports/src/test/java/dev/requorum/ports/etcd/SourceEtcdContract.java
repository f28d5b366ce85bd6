package dev.requorum.ports.etcd;

import static dev.requorum.ports.etcd.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Fact;
import dev.requorum.ports.move.SourceEtcd;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What each {@link SourceEtcd} must do. */
public abstract class SourceEtcdContract extends EtcdFixture {
  /** Has no login. */
  protected abstract SourceEtcd source(ClusterUnderTest of);

  @Test
  @DisplayName(
      "A member tells the URLs of all, its quota, its peers and its cluster, and nothing is known of a dead one")
  void members() {
    givenVoters(2);
    SourceEtcd source = source(cluster);
    MemberEndpoint first = source.pinned(cluster.endpoint("m0")).value().orElseThrow();
    MemberEndpoint second = cluster.endpoint("m1");
    MemberStatus other = statusOf("m1");
    assertThat(source.clientUrls(first).value().orElseThrow().values())
        .containsExactlyInAnyOrder(List.of(first.clientUrl()), List.of(second.clientUrl()));
    assertThat(source.metrics(first).value())
        .contains(new SourceEtcd.Metrics(2L << 30, Set.of(other.id())));
    assertThat(source.askAsPeer(first).value()).contains(other.clusterId());

    cluster.kill("m1");
    eventually(
        "m0 has no peer",
        WAIT_MAX,
        () -> source.metrics(first).value().orElseThrow().peers(),
        Set::isEmpty);
    assertThat(
            List.<Fact<?>>of(
                source.clientUrls(second),
                source.metrics(second),
                source.askAsPeer(second),
                source.servesV2Keys(second),
                source.hasKey(second, "key")))
        .noneMatch(Fact::isKnown);
  }

  @Test
  @DisplayName("Authentication never counts as on for a caller without a login")
  void access() {
    givenVoters(1);
    SourceEtcd source = source(cluster);
    MemberEndpoint member = cluster.endpoint("m0");
    assertThat(
            List.of(
                source.hasAuthentication(member),
                source.isRoot(member, "root"),
                source.hasKey(member, "key"),
                source.servesV2Keys(member)))
        .containsOnly(Fact.known(false));
    cluster.authenticate();
    assertThat(source.hasAuthentication(member).why().flatMap(Denial::in)).isPresent();
  }
}
