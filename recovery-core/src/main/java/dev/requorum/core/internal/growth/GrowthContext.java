package dev.requorum.core.internal.growth;

import static dev.requorum.core.internal.NextStep.act;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** One observation of a cluster with a quorum, and the queries that growth needs. */
final class GrowthContext {

  final Observation seen;
  final WorkloadView workload;
  final Assessment assessment;
  final RecoveryRecord record;
  final RecoveryPolicy policy;
  final LastKnown known;
  final List<Member> members;
  final StatefulSetView statefulSet;
  final ClusterRef cluster;

  /** That of the goal. A single member gets a second one for as long as its claim is deleted. */
  final int size;

  /** The members that run in this cluster's pods. */
  final List<Member> ours;

  GrowthContext(
      Observation seen, Assessment assessment, RecoveryRecord record, RecoveryPolicy policy) {
    this.policy = policy;
    this.record = record;
    this.seen = seen;
    this.workload = seen.workload();
    this.assessment = assessment;
    this.known = record.lastKnown();
    this.statefulSet = workload.statefulSet().value().orElseThrow().orElseThrow();
    this.members = assessment.members().orElseThrow();
    this.cluster = seen.goal().cluster();
    this.ours =
        members.stream().filter(one -> cluster.ordinalOf(one.podName()).isPresent()).toList();
    boolean moves =
        statefulSet.storage() == Storage.CLAIM_PER_MEMBER
            && ours.stream()
                .anyMatch(
                    one ->
                        !one.learner() && seen.workload().doomedClaim(one.podName()).isPresent());
    this.size = Math.max(seen.goal().size(), moves ? 2 : 1);
  }

  /** Scales the StatefulSet to these ordinals; empty if it already runs them. */
  static Optional<NextStep> run(StatefulSetView set, OrdinalWindow window, String message) {
    return set.window().equals(window)
        ? Optional.empty()
        : Optional.of(act(new Action.Resize(set, window), Reason.RESIZING, message));
  }

  Optional<NextStep> runMembersOnly() {
    OrdinalWindow span =
        new OrdinalWindow(0, 0).including(ours.stream().mapToInt(this::ordinal).toArray());
    return run(statefulSet, span, "Running only the members' pods: " + span);
  }

  /** Removes a member, so that it is added again. */
  static NextStep replace(Action.Remove removal, String pod, String why) {
    String message =
        "Removing %s (%s) to add it again, since %s".formatted(pod, removal.member(), why);
    return act(removal, Reason.MEMBER_REPLACED, message);
  }

  static NextStep unreadable(String what) {
    return NextStep.hold(Reason.EVIDENCE_INCOMPLETE, what + " cannot be read");
  }

  int ordinal(Member member) {
    return cluster.ordinalOf(member.podName()).orElseThrow();
  }

  /**
   * Whether its etcd runs and serves peers, but no clients yet: a new member does so for about 7 s,
   * in which it can be promoted already.
   */
  boolean servesPeersOnly(String pod) {
    return seen.etcd().servesPeersOnly(pod, known.clusterId());
  }

  /**
   * Returns the peer URL of its pod, or of a new pod if it has none. Only scheme and port can
   * differ from the listed URL: another host would be another member.
   */
  URI peerUrl(Member member) {
    URI own = ownPeerUrl(member);
    return member.peerUrls().stream()
        .findFirst()
        .map(URI::getHost)
        .map(host -> URI.create(own.getScheme() + "://" + host + ":" + own.getPort()))
        .orElse(own);
  }

  /** The URL that the goal gives its pod. */
  URI ownPeerUrl(Member member) {
    Serving serving =
        workload.pod(member.podName()).map(PodView::serving).orElseGet(statefulSet::serving);
    return seen.goal().with(serving.scheme()).peerUrl(ordinal(member));
  }

  /** Whether the member list has its actual peer URL. */
  boolean isListedAtItsUrl(Member member) {
    return member.peerUrls().contains(peerUrl(member));
  }

  /** Whether it ever answered, in any role. */
  boolean wasSeen(MemberId member) {
    return newVoters().wasSeen(member);
  }

  NewVoters newVoters() {
    return new NewVoters(seen, known);
  }

  /** Whether the claim that it was last seen on exists. */
  boolean hasItsVolume(Member member) {
    return MemberVolume.isThere(member.podName(), known.member(member.id()), workload);
  }

  /** Whether the cluster is not bootstrapped yet, but its members start with state EXISTING. */
  boolean beganSealed() {
    Optional<InitialCluster.State> state = workload.told().map(InitialCluster::state);
    return !known.bootstrapped() && state.equals(Optional.of(InitialCluster.State.EXISTING));
  }

  /** Whether its etcd was seen to start on a claim, or to answer. */
  boolean mayHaveStarted(MemberId member) {
    return wasSeen(member) || known.member(member).flatMap(KnownMember::volumeUid).isPresent();
  }
}
