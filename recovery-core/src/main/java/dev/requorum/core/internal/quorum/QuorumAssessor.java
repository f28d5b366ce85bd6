package dev.requorum.core.internal.quorum;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.CanVote;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a cluster has a quorum, from one observation and the last known state.
 *
 * <p>The voters come from etcd's membership, matched to answers and pods by name and member id.
 * Without a quorum there are two member lists: that of the freshest member that answers, and the
 * last confirmed one. A loss is certain only if both show it, with one exception: no voter in the
 * confirmed list can know more than the members that answer. This covers a member that was promoted
 * and then lost before the promotion was observed, so that only the freshest list has it as a
 * voter.
 */
public final class QuorumAssessor {

  private final Observation observation;
  private final LastKnown known;

  private QuorumAssessor(Observation observation, LastKnown known) {
    this.observation = observation;
    this.known = known;
  }

  /** The verdict on this observation. */
  public static Assessment assess(Observation observation, LastKnown known) {
    return new QuorumAssessor(observation, known).assess();
  }

  private Assessment assess() {
    Optional<List<Member>> confirmed = confirmedMembers();
    if (confirmed.isPresent()) {
      List<Voter> voters = votersOf(confirmed.get());
      return new Assessment(
          Verdict.QUORATE,
          voters,
          confirmed,
          leaderAmong(voters),
          "a quorum confirmed the member list");
    }
    List<List<Voter>> accounts = accounts();
    List<Voter> voters = accounts.isEmpty() ? List.of() : accounts.get(0);
    Optional<MemberId> leader = leaderAmong(voters);
    if (leader.isPresent()) {
      return verdict(
          Verdict.QUORATE,
          voters,
          leader,
          "a majority of the voters follows leader " + leader.get());
    }
    if (!voters.isEmpty() && lost(voters) && accounts.stream().allMatch(a -> agrees(a, voters))) {
      return verdict(
          Verdict.LOST,
          voters,
          Optional.empty(),
          "%d of %d voters are gone or down, so no leader can be elected"
              .formatted(Collections.frequency(votes(voters), CanVote.NO), voters.size()));
    }
    return verdict(Verdict.UNDETERMINED, voters, Optional.empty(), whyUndetermined(voters));
  }

  private static Assessment verdict(
      Verdict verdict, List<Voter> voters, Optional<MemberId> leader, String why) {
    return new Assessment(verdict, voters, Optional.empty(), leader, why);
  }

  private static boolean lost(List<Voter> voters) {
    return QuorumRule.majorityImpossible(votes(voters));
  }

  /** A single voter can elect itself, so it counts as missing if it waits for a leader. */
  private static List<CanVote> votes(List<Voter> voters) {
    return voters.stream()
        .map(v -> v.awaitsLeader() && voters.size() == 1 ? CanVote.NO : v.canVote())
        .toList();
  }

  /**
   * Whether another member list confirms the loss among these voters. It does if it shows a loss
   * too. It also does if no leader is known, each of its voters cannot vote or has a member list
   * that shows a loss, and every missing one of {@code voters} is in the record.
   */
  private boolean agrees(List<Voter> account, List<Voter> voters) {
    return lost(account)
        || (!leaderKnown()
            && account.stream().allMatch(this::cannotElect)
            && voters.stream().allMatch(one -> one.isUp() || known.member(one.id()).isPresent()));
  }

  private boolean cannotElect(Voter one) {
    Optional<List<Member>> itsList =
        observation.etcd().answer(one.name()).flatMap(answer -> answer.membersAsKnown().value());
    return one.isUp()
        ? itsList.filter(members -> lost(votersOf(members))).isPresent()
        : one.canVote() == CanVote.NO;
  }

  private String whyUndetermined(List<Voter> voters) {
    if (voters.isEmpty()) {
      return "no membership is known and no member answers";
    }
    String list = observation.etcd().linearizableMembers().why().orElse("it is empty");
    return voters.stream()
        .filter(voter -> voter.canVote() == CanVote.PERHAPS)
        .findFirst()
        .map(QuorumAssessor::whyUnknown)
        .orElseGet(
            () ->
                "the voters that answer agree on no leader, and the member list: "
                    + Words.quote(list));
  }

  private static String whyUnknown(Voter voter) {
    return "%s: %s%s"
        .formatted(
            voter.name(),
            voter.detail(),
            voter.awaitsLeader()
                ? ". It could elect one with others; look for what separates them"
                : "");
  }

  /** The linearizable member list, if it is this cluster's. */
  private Optional<List<Member>> confirmedMembers() {
    return observation
        .etcd()
        .linearizableMembers()
        .value()
        .filter(members -> !members.isEmpty())
        .filter(members -> members.stream().anyMatch(member -> statusOf(member).isPresent()))
        .map(members -> members.stream().sorted().toList());
  }

  /** Returns this member's status; empty if another member answers in its place. */
  private Optional<MemberStatus> statusOf(Member member) {
    return observation
        .etcd()
        .status(member.podName())
        .filter(status -> status.id().equals(member.id()))
        .filter(this::isOurs);
  }

  private boolean isOurs(MemberStatus status) {
    return known.clusterId().map(status.clusterId()::equals).orElse(true);
  }

  private List<List<Voter>> accounts() {
    List<List<Voter>> accounts = new ArrayList<>();
    freshestAccount().map(this::votersOf).filter(v -> !v.isEmpty()).ifPresent(accounts::add);
    if (!known.members().isEmpty()) {
      accounts.add(known.voters().stream().map(member -> voter(member.asMember())).toList());
    }
    return accounts;
  }

  /** The membership as the freshest member that answers knows it. */
  private Optional<List<Member>> freshestAccount() {
    Comparator<MemberAnswer> freshness =
        Comparator.comparing(
            (MemberAnswer answer) -> answer.status().value().orElseThrow(), MemberStatus.FRESHNESS);
    return observation.etcd().answers().values().stream()
        .filter(answer -> answer.status().value().filter(this::isOurs).isPresent())
        .filter(answer -> answer.membersAsKnown().isKnown())
        .max(freshness)
        .map(MemberAnswer::membersAsKnown)
        .flatMap(Fact::value);
  }

  private List<Voter> votersOf(List<Member> members) {
    return members.stream().filter(member -> !member.learner()).sorted().map(this::voter).toList();
  }

  private Voter voter(Member member) {
    String name = member.podName();
    Optional<MemberStatus> status = statusOf(member);
    if (status.isPresent()) {
      return Voter.up(member.id(), name, status.get());
    }
    if (observation.goal().cluster().ordinalOf(name).isEmpty()) {
      return Voter.missing(
          member.id(),
          name,
          unreachable("it runs in no pod of this cluster, so Kubernetes does not know it"));
    }
    Optional<KnownMember> last = known.member(member.id());
    boolean peersOnly = observation.etcd().servesPeersOnly(name, known.clusterId());
    WhyMissing why = WhyMissing.of(name, last, observation.workload(), peersOnly, leaderKnown());
    return Voter.missing(
        member.id(),
        name,
        observation
            .etcd()
            .tlsFailure(name)
            .map(failure -> listening(why, failure))
            .orElse(new WhyMissing(why.kind(), why.awaitsLeader(), why.detail() + stranger(name))));
  }

  /** A process listens at the member's address, but connections over TLS fail. */
  private static WhyMissing listening(WhyMissing why, String tlsFailure) {
    return why.kind() == Missing.GONE
        ? why
        : unreachable("its etcd runs, but TLS connections to it fail: " + Words.quote(tlsFailure));
  }

  private static WhyMissing unreachable(String detail) {
    return new WhyMissing(Missing.UNREACHABLE, false, detail);
  }

  private boolean leaderKnown() {
    return observation.etcd().answers().values().stream()
        .flatMap(answer -> answer.status().value().stream())
        .anyMatch(status -> isOurs(status) && status.leader().isPresent());
  }

  /** Who answers in a member's place. */
  private String stranger(String name) {
    return observation
        .etcd()
        .status(name)
        .map(other -> " (member %s answers there)".formatted(other.id()))
        .orElse("");
  }

  /**
   * The leader that a majority of the voters follows, itself included and in one term. A leader
   * that only one member reports does not count.
   */
  private static Optional<MemberId> leaderAmong(List<Voter> voters) {
    return voters.stream()
        .flatMap(voter -> voter.status().stream())
        .filter(MemberStatus::leadsItself)
        .filter(leader -> followers(voters, leader) >= QuorumRule.majority(voters.size()))
        .map(MemberStatus::id)
        .findFirst();
  }

  private static long followers(List<Voter> voters, MemberStatus leader) {
    return voters.stream()
        .flatMap(voter -> voter.status().stream())
        .filter(status -> status.raftTerm() == leader.raftTerm())
        .filter(status -> status.leader().equals(Optional.of(leader.id())))
        .count();
  }
}
