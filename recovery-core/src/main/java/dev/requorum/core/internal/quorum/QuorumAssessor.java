package dev.requorum.core.internal.quorum;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.CanVote;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.etcd.EtcdView;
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
import java.util.stream.Stream;

/**
 * Decides whether a cluster has a quorum, from one observation and the last known state.
 *
 * <p>The voters come from etcd's membership, matched to answers and pods by name and member id.
 * Without a quorum there are two member lists: that of the freshest member that answers, and the
 * last confirmed one. A loss is certain only if both show it, with one exception: no voter in the
 * confirmed list can know more than the members that answer. This covers a member that was promoted
 * and then lost before the promotion was observed, so that only the freshest list has it as a
 * voter. A list that is older than the confirmed one does not speak against a loss.
 */
public final class QuorumAssessor {

  private final Observation observation;
  private final EtcdView etcd;
  private final LastKnown known;
  private final boolean leaderKnown;

  private QuorumAssessor(Observation observation, LastKnown known) {
    this.observation = observation;
    this.etcd = observation.etcd();
    this.known = known;
    this.leaderKnown =
        etcd.answers().values().stream()
            .flatMap(answer -> answer.status().value().stream())
            .anyMatch(status -> isOurs(status) && status.leader().isPresent());
  }

  public static Assessment assess(Observation observation, LastKnown known) {
    return new QuorumAssessor(observation, known).assess();
  }

  private Assessment assess() {
    Optional<List<Member>> confirmed = confirmedMembers();
    List<List<Voter>> accounts =
        confirmed.isPresent() ? List.of(votersOf(confirmed.get())) : accounts();
    List<Voter> voters = accounts.isEmpty() ? List.of() : accounts.get(0);
    Optional<MemberId> leader = leaderAmong(voters);
    if (confirmed.isPresent()) {
      String why = "a quorum confirmed the member list";
      return new Assessment(Verdict.QUORATE, voters, confirmed, leader, why);
    }
    if (leader.isPresent()) {
      String why = "a majority of the voters follows leader " + leader.get();
      return new Assessment(Verdict.QUORATE, voters, confirmed, leader, why);
    }
    boolean lost = lost(voters);
    Optional<Voter> perhapsPromoted = lost ? perhapsPromoted(voters) : Optional.empty();
    if (perhapsPromoted.isPresent()) {
      String why =
          "%s may have been promoted: %s"
              .formatted(perhapsPromoted.get().name(), perhapsPromoted.get().detail());
      return new Assessment(Verdict.UNDETERMINED, voters, confirmed, leader, why);
    }
    if (lost && accounts.stream().allMatch(account -> agrees(account, voters))) {
      String why =
          known.diverged()
              ? Words.DIFFERENT_MOMENTS
              : "%d of %d voters are gone or down, so no leader can be elected"
                  .formatted(Collections.frequency(votes(voters), CanVote.NO), voters.size());
      return new Assessment(Verdict.LOST, voters, confirmed, leader, why);
    }
    return new Assessment(Verdict.UNDETERMINED, voters, confirmed, leader, whyUndetermined(voters));
  }

  /**
   * The record lacks the last promotion. If no voter answers that could tell, finds a learner that
   * may be alive, and would make a majority possible.
   */
  private Optional<Voter> perhapsPromoted(List<Voter> voters) {
    return known.members().stream()
        .filter(one -> one.learner() && one.volumeUid().isPresent())
        .filter(any -> voters.stream().noneMatch(Voter::isUp))
        .map(one -> voter(one.asMember()))
        .filter(learner -> learner.isMissing(Missing.UNREACHABLE))
        .filter(learner -> !lost(Stream.concat(voters.stream(), Stream.of(learner)).toList()))
        .findFirst();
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
   * that shows a loss, and every missing one of {@code voters} is in the record or was added by
   * hand.
   */
  private boolean agrees(List<Voter> account, List<Voter> voters) {
    return lost(account)
        || (!leaderKnown
            && account.stream().allMatch(this::cannotElect)
            && voters.stream()
                .allMatch(
                    one ->
                        one.isUp()
                            || known.member(one.id()).isPresent()
                            || neverStarted(one.id())
                            || isOutside(one.name())));
  }

  /** A member that takes itself for a learner starts no election, and gives no member list. */
  private boolean cannotElect(Voter one) {
    Optional<List<Member>> itsList =
        etcd.answer(one.name()).flatMap(answer -> answer.membersAsKnown().value());
    return one.isUp()
        ? one.status().orElseThrow().learner()
            || itsList.filter(members -> lost(votersOf(members))).isPresent()
        : one.canVote() == CanVote.NO;
  }

  private String whyUndetermined(List<Voter> voters) {
    if (voters.isEmpty()) {
      return "no membership is known and no member answers";
    }
    for (Voter voter : voters) {
      if (voter.canVote() == CanVote.PERHAPS) {
        String hint = ". It could elect one with others; look for what separates them";
        return voter.name() + ": " + voter.detail() + (voter.awaitsLeader() ? hint : "");
      }
    }
    for (Member member : freshestAccount().orElse(List.of())) {
      if (!member.hasUrlOfItsPod()
          && !isOutside(member.podName())
          && !member.peerUrls().isEmpty()
          && !leaderKnown) {
        return "the voters elect no leader, and %s is listed under %s"
            .formatted(member.podName(), Words.quote(member.peerUrls().get(0).toString()));
      }
    }
    String list = etcd.linearizableMembers().why().orElse("it is empty");
    return "the voters that answer agree on no leader, and the member list: " + Words.quote(list);
  }

  /** The linearizable member list, if it is this cluster's. */
  private Optional<List<Member>> confirmedMembers() {
    return etcd.linearizableMembers()
        .value()
        .filter(members -> !members.isEmpty())
        .filter(members -> members.stream().anyMatch(member -> statusOf(member).isPresent()))
        .map(members -> members.stream().sorted().toList());
  }

  /** Returns this member's status; empty if another member answers in its place. */
  private Optional<MemberStatus> statusOf(Member member) {
    return etcd.status(member.podName())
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
      accounts.add(votersOf(known.members().stream().map(KnownMember::asMember).toList()));
    }
    boolean refuted =
        accounts.size() == 2
            && !lost(accounts.get(0))
            && lost(accounts.get(1))
            && answersPrecedeRecord();
    return refuted ? accounts.subList(1, 2) : accounts;
  }

  /** Such members know of no later membership, and each leader must have the confirmed one. */
  private boolean answersPrecedeRecord() {
    long revision = known.members().stream().mapToLong(KnownMember::revision).max().orElse(0);
    long raftIndex = known.raftIndex().orElse(0L);
    return !leaderKnown
        && etcd.answers().values().stream()
            .flatMap(answer -> answer.status().value().stream())
            .filter(this::isOurs)
            .allMatch(status -> status.revision() < revision || status.raftIndex() < raftIndex);
  }

  /** The membership as the freshest member that answers knows it. */
  private Optional<List<Member>> freshestAccount() {
    Comparator<MemberAnswer> freshness =
        Comparator.comparing(
            (MemberAnswer answer) -> answer.status().value().orElseThrow(), MemberStatus.FRESHNESS);
    return etcd.answers().values().stream()
        .filter(answer -> answer.status().value().filter(this::isOurs).isPresent())
        .filter(answer -> answer.membersAsKnown().isKnown())
        .max(freshness)
        .flatMap(answer -> answer.membersAsKnown().value());
  }

  private List<Voter> votersOf(List<Member> members) {
    List<Voter> voters =
        members.stream().filter(member -> !member.learner()).sorted().map(this::voter).toList();
    return outsidersCannotLead(voters)
        ? voters.stream()
            .map(voter -> isOutside(voter.name()) ? withoutLeader(voter) : voter)
            .toList()
        : voters;
  }

  /**
   * Voters outside of the cluster's pods that may run are no majority, and no voter inside can be
   * following one of them.
   */
  private boolean outsidersCannotLead(List<Voter> voters) {
    List<Voter> inside = voters.stream().filter(voter -> !isOutside(voter.name())).toList();

    long outside =
        voters.stream().filter(voter -> isOutside(voter.name()) && !isOffForGood(voter)).count();
    return !leaderKnown
        && !etcd.linearizableMembers().isKnown()
        && outside < QuorumRule.majority(voters.size())
        && inside.stream().noneMatch(voter -> voter.isMissing(Missing.UNREACHABLE));
  }

  private boolean isOffForGood(Voter outsider) {
    return observation.goal().recovery().stoppedOutsiders().contains(outsider.id());
  }

  private Voter withoutLeader(Voter outsider) {
    if (isOffForGood(outsider)) {
      return Voter.missing(
          outsider.id(),
          outsider.name(),
          new WhyMissing(Missing.GONE, false, "a human has said that it is off for good"));
    }
    WhyMissing why =
        neverStarted(outsider.id())
            ? new WhyMissing(Missing.GONE, false, "it was added by hand, and has never started")
            : new WhyMissing(
                Missing.DOWN,
                false,
                "it runs in no pod of this cluster, and no member hears of a leader");
    return Voter.missing(outsider.id(), outsider.name(), why);
  }

  private boolean isOutside(String name) {
    return observation.goal().cluster().ordinalOf(name).isEmpty();
  }

  /** etcd lists a member without a name until it has started. */
  private boolean neverStarted(MemberId id) {
    return freshestAccount().orElse(List.of()).stream()
        .anyMatch(member -> member.id().equals(id) && member.name().isEmpty());
  }

  private Voter voter(Member member) {
    return statusOf(member)
        .map(status -> Voter.up(member.id(), member.podName(), status))
        .orElseGet(() -> Voter.missing(member.id(), member.podName(), whyMissing(member)));
  }

  private WhyMissing whyMissing(Member member) {
    String name = member.podName();
    if (isOutside(name)) {
      return unreachable("it runs in no pod of this cluster, so Kubernetes does not know it");
    }
    Optional<String> refusal = etcd.refusal(name);
    if (refusal.isPresent()) {
      return unreachable("its etcd runs, and refuses the operator: " + refusal.get());
    }
    Optional<KnownMember> last = known.member(member.id());
    boolean peersOnly = etcd.servesPeersOnly(name, known.clusterId());
    WhyMissing why = WhyMissing.of(name, last, observation.workload(), peersOnly, leaderKnown);
    Optional<String> tlsFailure = etcd.tlsFailure(name).map(Words::quote);
    if (tlsFailure.isPresent()) {
      return why.kind() == Missing.GONE
          ? why
          : unreachable("its etcd runs, but TLS connections to it fail: " + tlsFailure.get());
    }
    String stranger =
        etcd.status(name).map(other -> " (member " + other.id() + " answers there)").orElse("");
    return new WhyMissing(why.kind(), why.awaitsLeader(), why.detail() + stranger);
  }

  private static WhyMissing unreachable(String detail) {
    return new WhyMissing(Missing.UNREACHABLE, false, detail);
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
