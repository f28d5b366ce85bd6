package dev.requorum.ports.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What every {@link Membership} guarantees. */
public abstract class MembershipContract extends EtcdFixture {

  private static final MemberId NOBODY = MemberId.parse("dead00000000beef");

  @Test
  @Tag("S18")
  @DisplayName("A member joins as a learner, and is promoted only when it is in sync")
  void learnerBecomesVoter() {
    givenVoters(1);
    cluster.put("k", "v");
    assertDone(addLearner("m1"));
    Member added = named("");
    assertThat(added).isEqualTo(new Member(added.id(), "", List.of(cluster.peerUrl("m1")), true));

    assertRefused(cluster.membership().promote(asked, added.id()), "in sync with leader");
    assertThat(cluster.membership().promote(asked, NOBODY).isDone()).isFalse();
    assertThat(confirmedMembers()).hasSize(2).contains(added);

    cluster.start("m1");
    repeatUntilDone(() -> cluster.membership().promote(asked, added.id()));
    assertThat(confirmedMembers()).noneMatch(Member::learner);
    assertThat(confirmedMembers()).extracting(Member::name).containsExactlyInAnyOrder("m0", "m1");
  }

  @Test
  @Tag("S06")
  @DisplayName("A repeated act is done and changes nothing, but a second learner is refused")
  void idempotent() {
    givenVoters(1);
    MemberId voter = named("m0").id();
    assertDone(addLearner("m1"));
    List<Member> withLearner = confirmedMembers();

    assertDone(addLearner("m1"));
    assertDone(addLearner("m0"));
    assertRefused(addLearner("m2"), "too many learner members");
    assertDone(cluster.membership().promote(asked, voter));
    assertThat(confirmedMembers()).isEqualTo(withLearner);

    MemberId learner = named("").id();
    for (MemberId id : List.of(learner, learner, NOBODY)) {
      assertDone(cluster.membership().remove(asked, id));
    }
    assertThat(confirmedMembers()).extracting(Member::id).containsExactly(voter);
  }

  @Test
  @DisplayName("A member says without a quorum that etcd lets the operator do nothing")
  void denied() {
    givenVoters(2);
    MemberEndpoint m0 = cluster.endpoint("m0");
    assertThat(cluster.membership().denial(m0)).isEqualTo(Fact.known(Optional.empty()));
    cluster.authenticate();
    cluster.kill("m1");
    assertThat(cluster.membership().denial(m0).value().orElseThrow().orElseThrow())
        .contains("user name is empty");
    cluster.kill("m0");
    assertThat(cluster.membership().denial(m0).isKnown()).isFalse();
  }

  @Test
  @DisplayName("A voter is listed under the peer URL that it was given last, and under no other")
  void peerUrl() {
    givenVoters(1);
    Membership membership = cluster.membership();
    Member moved = new Member(named("m0").id(), "m0", List.of(cluster.peerUrl("m2")), false);

    assertDone(membership.updatePeerUrl(asked, moved.id(), cluster.peerUrl("m2")));
    assertDone(membership.updatePeerUrl(asked, moved.id(), cluster.peerUrl("m2")));
    assertThat(confirmedMembers()).containsExactly(moved);
    assertThat(membership.updatePeerUrl(asked, NOBODY, cluster.peerUrl("m3")).isDone()).isFalse();
  }

  @Test
  @DisplayName("All members report an alarm about one of them, until it is cleared")
  void alarms() {
    givenVoters(2);
    Alarm corrupt = new Alarm(named("m1").id(), Alarm.Kind.CORRUPT);
    Alarm full = new Alarm(NOBODY, Alarm.Kind.NOSPACE);
    List.of(corrupt, full).forEach(cluster::raise);
    for (String member : List.of("m0", "m1")) {
      lookUntil(member, "reports both", status -> status.alarms().size() == 2);
      assertThat(statusOf(member).alarms()).contains(corrupt, full);
      assertThat(statusOf(member).isCorrupt()).isEqualTo(member.equals("m1"));
    }

    assertDone(cluster.membership().clearAlarm(asked, corrupt));
    assertDone(cluster.membership().clearAlarm(asked, corrupt));
    assertThat(statusOf("m0").alarms()).containsExactly(full);
    assertDone(cluster.membership().clearAlarm(asked, full));
    cluster.put("writes", "are taken again");
  }

  @Test
  @DisplayName("The leader hands over to the voter that is named, and to nobody else")
  void moveLeader() {
    givenVoters(3);
    Membership membership = cluster.membership();
    MemberEndpoint leader = leader();
    List<MemberEndpoint> followers = asked.stream().filter(one -> !one.equals(leader)).toList();
    MemberId successor = named(followers.get(0).name()).id();

    assertRefused(membership.moveLeader(leader, NOBODY), "bad leader transferee");
    assertRefused(membership.moveLeader(followers.get(1), successor), "not leader");
    assertDone(membership.moveLeader(leader, successor));
    assertThat(leader()).isEqualTo(followers.get(0));
    assertDone(membership.moveLeader(leader, successor));
    cluster.put("k", "after");
  }

  @Test
  @DisplayName("With a voter down, etcd refuses a new member and the removal of a live voter")
  void unhealthy() {
    givenVoters(3);
    List<Member> before = confirmedMembers();
    cluster.kill("m0");
    lookUntil("m1 and m2 have a quorum", view -> view.linearizableMembers().isKnown());

    assertRefused(addLearner("m3"), "unhealthy");
    assertRefused(cluster.membership().remove(asked, named("m1").id()), "unhealthy");
    assertThat(confirmedMembers()).isEqualTo(before);
    assertDone(cluster.membership().remove(asked, named("m0").id()));
    assertThat(confirmedMembers()).extracting(Member::name).doesNotContain("m0");
  }

  @Test
  @Tag("S19")
  @DisplayName("Without a quorum, or with nobody to ask, an act fails and says what was tried")
  void withoutQuorum() {
    givenVoters(3);
    MemberId m1 = named("m1").id();
    assertFails(() -> cluster.membership().remove(List.of(), NOBODY), "");
    cluster.kill("m0");
    cluster.kill("m2");

    Membership membership = cluster.membership();
    assertFails(() -> addLearner("m3"), "add a learner at " + cluster.peerUrl("m3"));
    assertFails(() -> membership.promote(asked, m1), "promote learner " + m1);
    assertFails(() -> membership.remove(asked, m1), "remove member " + m1);
    assertFails(() -> membership.moveLeader(asked.get(1), m1), "move the leadership to " + m1);
  }

  private Outcome addLearner(String name) {
    return cluster.membership().addLearner(asked, cluster.peerUrl(name));
  }

  private MemberEndpoint leader() {
    return leaders(lookUntil("one leader", view -> leaders(view).size() == 1)).get(0);
  }

  private List<MemberEndpoint> leaders(EtcdView view) {
    return asked.stream()
        .filter(one -> view.status(one.name()).filter(MemberStatus::leadsItself).isPresent())
        .toList();
  }

  /** A member that has never started has an empty name. */
  private Member named(String name) {
    return confirmedMembers().stream()
        .filter(one -> one.name().equals(name))
        .findAny()
        .orElseThrow();
  }

  private static void assertDone(Outcome outcome) {
    assertThat(outcome).isEqualTo(Outcome.done());
  }

  private static void assertRefused(Outcome outcome, String why) {
    assertThat(outcome).isInstanceOf(Outcome.Refused.class).asString().contains(why);
  }

  private static void assertFails(Runnable act, String words) {
    assertThatThrownBy(act::run).isInstanceOf(PortFailure.class).hasMessageContaining(words);
  }
}
