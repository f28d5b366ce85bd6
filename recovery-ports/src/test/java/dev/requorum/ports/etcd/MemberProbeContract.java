package dev.requorum.ports.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What every {@link MemberProbe} guarantees. */
public abstract class MemberProbeContract extends EtcdFixture {

  @Test
  @DisplayName("With a quorum all members answer, agree on a leader, and their list is confirmed")
  void quorum() {
    givenVoters(3);
    EtcdView view = look();

    assertThat(view.answers()).containsOnlyKeys("m0", "m1", "m2");
    List<Member> members = view.linearizableMembers().value().orElseThrow();
    assertThat(members).isSorted().extracting(Member::id).doesNotHaveDuplicates();
    assertThat(members).extracting(Member::name).containsExactlyInAnyOrder("m0", "m1", "m2");
    assertThat(members).filteredOn(one -> status(view, one.name()).leadsItself()).hasSize(1);
    for (Member member : members) {
      MemberStatus status = status(view, member.name());
      assertThat(status.id()).isEqualTo(member.id());
      assertThat(status.clusterId()).isEqualTo(status(view, "m0").clusterId());
      assertThat(status.leader()).isEqualTo(status(view, "m0").leader());
      assertThat(status.learner()).isFalse();
      assertThat(status.raftTerm()).isPositive();
      assertThat(status.raftIndex()).isPositive();
      assertThat(status.dbSize()).isPositive();
      assertThat(status.version()).matches("3\\.\\d+\\.\\d+");
      assertThat(status.errors()).isEmpty();
      assertThat(member.peerUrls()).contains(cluster.peerUrl(member.name()));
      assertThat(view.answers().get(member.name()).membersAsKnown().value()).contains(members);
    }
    assertThat(cluster.probe().probe(List.of(), LIMITS)).isEqualTo(EtcdView.nothingAsked());
  }

  @Test
  @Tag("S05")
  @DisplayName("A second look says the same. A lost member shows, and the others confirm the list")
  void again() {
    givenVoters(3);
    EtcdView before = look();
    EtcdView again = cluster.probe().probeAgain(before, LIMITS);
    assertThat(again.linearizableMembers()).isEqualTo(before.linearizableMembers());
    assertThat(again.answers()).containsOnlyKeys("m0", "m1", "m2");
    for (String member : again.answers().keySet()) {
      assertThat(status(again, member).leader()).isEqualTo(status(before, member).leader());
    }

    cluster.kill("m0");
    assertThat(cluster.probe().probeAgain(before, LIMITS).status("m0")).isEmpty();
    assertThat(confirmedMembers()).hasSize(3);
  }

  @Test
  @Tag("S05")
  @DisplayName(
      "Without a quorum the survivor answers and knows no leader, and no list is confirmed")
  void quorumLoss() {
    givenVoters(3);
    List<Member> before = confirmedMembers();
    cluster.kill("m0");
    cluster.kill("m2");
    EtcdView view = lookUntil("m1", "knows no leader", status -> status.leader().isEmpty());

    assertThat(status(view, "m1").errors()).contains("etcdserver: no leader");
    assertThat(view.answers().get("m1").membersAsKnown().value()).contains(before);
    assertThat(view.linearizableMembers().why()).isPresent();
    assertThat(view.answers()).containsOnlyKeys("m0", "m1", "m2");
    assertThat(view.answers().get("m0").status().why().orElseThrow())
        .contains("m0", cluster.endpoint("m0").clientUrl().toString());
    assertThat(view.answers().get("m0").membersAsKnown().isKnown()).isFalse();
  }

  @Test
  @Tag("S04")
  @DisplayName("One of two voters and a learner know no leader and confirm no list")
  void learnerDoesNotVote() {
    givenVoters(2);
    asked = cluster.endpoints("m0", "m1", "m2");
    repeatUntilDone(() -> cluster.membership().addLearner(asked, cluster.peerUrl("m2")));
    cluster.start("m2");
    lookUntil("m2", "is a learner", MemberStatus::learner);
    lookUntil(
        "m1 knows its name",
        view -> knownTo(view, "m1").stream().anyMatch(one -> one.name().equals("m2")));
    cluster.kill("m0");
    EtcdView view = lookUntil("m1", "knows no leader", status -> status.leader().isEmpty());

    assertThat(view.linearizableMembers().isKnown()).isFalse();
    List<Member> known = knownTo(view, "m1");
    assertThat(known).filteredOn(Member::learner).extracting(Member::name).containsExactly("m2");
  }

  @Test
  @DisplayName("A write raises the revision and the raft index. A restart raises the term")
  void progress() {
    givenVoters(1);
    MemberStatus before = status(look(), "m0");
    cluster.put("k", "v");
    MemberStatus after = status(look(), "m0");
    assertThat(after.revision()).isEqualTo(before.revision() + 1);
    assertThat(after.raftIndex()).isGreaterThan(before.raftIndex());
    assertThat(after.raftAppliedIndex()).isPositive().isLessThanOrEqualTo(after.raftIndex());

    cluster.kill("m0");
    assertThat(look().status("m0")).isEmpty();
    cluster.start("m0");
    MemberStatus back = status(lookUntil("m0", "leads again", MemberStatus::leadsItself), "m0");
    assertThat(back.id()).isEqualTo(before.id());
    assertThat(back.raftTerm()).isGreaterThan(before.raftTerm());
  }

  @Test
  @DisplayName("A restarted voter answers only at its peer port until it has seen a leader")
  void restartedWithoutQuorum() {
    givenVoters(3);
    asked = cluster.endpoints("m1");
    ClusterId ours = statusOf("m1").clusterId();
    assertThat(look().peersOnly("m1")).isEmpty();
    List.of("m0", "m2", "m1").forEach(cluster::kill);
    cluster.start("m1");

    EtcdView alone = lookUntil("m1 answers its peers", view -> view.peersOnly("m1").isPresent());
    assertThat(alone.peersOnly("m1")).contains(ours).isEqualTo(look().peersOnly("m1"));
    assertThat(alone.status("m1")).isEmpty();

    cluster.start("m2");
    assertThat(lookUntil("m1", "answers again", any -> true).peersOnly("m1")).isEmpty();
  }

  @Test
  @DisplayName("A member that hangs, or that was killed, answers at neither port")
  void hanging() {
    givenVoters(2);
    cluster.kill("m1");
    cluster.hang("m0");

    assertThat(look().answers().values())
        .noneMatch(answer -> answer.status().isKnown() || answer.peersOnly().isPresent());
  }

  private static List<Member> knownTo(EtcdView view, String name) {
    return view.answers().get(name).membersAsKnown().value().orElse(List.of());
  }

  private static MemberStatus status(EtcdView view, String name) {
    return view.status(name).orElseThrow(() -> new AssertionError(view.answers().get(name)));
  }

  @Test
  @DisplayName("Members with the same data give the same hash, once. One that is down gives none")
  void hashes() {
    givenVoters(3);
    cluster.put("key", "value");
    MemberProbe probe = cluster.probe();
    Supplier<Map<MemberId, DataHash>> compare =
        () ->
            Eventually.eventually(
                    "hashes", WAIT_MAX, () -> probe.hashes(asked), Optional::isPresent)
                .orElseThrow();

    Map<MemberId, DataHash> all = compare.get();
    assertThat(all).containsOnlyKeys(confirmedMembers().stream().map(Member::id).toList());
    assertThat(Set.copyOf(all.values())).hasSize(1);

    DataHash common = all.values().iterator().next();
    assertThat(probe.hash(asked.get(0), common.revision()).value()).contains(common);

    MemberId down = statusOf("m0").id();
    MemberEndpoint dead = cluster.endpoint("m0");
    cluster.kill("m0");
    assertThat(probe.hash(dead, common.revision()).isKnown()).isFalse();
    assertThat(compare.get()).hasSize(2).doesNotContainKey(down);
  }
}
