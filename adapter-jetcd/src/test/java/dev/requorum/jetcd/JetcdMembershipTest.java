package dev.requorum.jetcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.ClusterUnderTest;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.etcd.MembershipContract;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Membership of real etcd processes")
class JetcdMembershipTest extends MembershipContract {

  @AutoClose private final FakeMembers dead = new FakeMembers();

  @Override
  protected ClusterUnderTest healthy(int voters) {
    return new LocalCluster(voters);
  }

  @Test
  @DisplayName("Acts pass dead members, wait for etcd if they come too early, and move no learner")
  void growth() throws IOException {
    try (LocalCluster cluster = new LocalCluster(1)) {
      List<MemberEndpoint> all =
          List.of(dead.overTls("a"), dead.silent("b"), dead.refusing("c"), cluster.endpoint("m0"));
      Membership patient = new JetcdMembership(cluster.channels, Duration.ofSeconds(30));
      assertThat(cluster.membership().addLearner(all, cluster.peerUrl("m1")))
          .isEqualTo(Outcome.done());
      List<Member> listed = cluster.look("m0").linearizableMembers().value().orElseThrow();
      MemberId learner = listed.stream().filter(Member::learner).findFirst().orElseThrow().id();

      Outcome moved = patient.updatePeerUrl(all, learner, dead.silent("d").clientUrl());
      assertThat(moved).isInstanceOf(Outcome.Refused.class).asString().contains("as a voter");
      assertThat(cluster.look("m0").linearizableMembers().value()).contains(listed);

      cluster.start("m1");
      assertThat(patient.promote(all, learner)).isEqualTo(Outcome.done());
      assertThat(patient.addLearner(all, cluster.peerUrl("m2"))).isEqualTo(Outcome.done());
      assertThat(cluster.channels.inUse).isEmpty();
    }
  }

  @Test
  @DisplayName("An act fails within its bound if no member answers, and says why for each")
  void bound() throws IOException {
    try (EtcdChannels channels = new EtcdChannels()) {
      Membership membership = new JetcdMembership(channels, Duration.ofMillis(300));
      List<MemberEndpoint> endpoints = List.of(dead.overTls("secret"), dead.silent("silent"));
      assertThatThrownBy(() -> membership.remove(endpoints, MemberId.parse("1")))
          .isInstanceOf(PortFailure.class)
          .hasMessageContainingAll("TLS", "silent", "no answer within 300 ms");
      assertThat(channels.inUse).isEmpty();
    }
  }
}
