package dev.requorum.core.internal.growth;

import dev.requorum.core.Action;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.quorum.MemberVolume;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One observation of a cluster with a quorum, and the queries that growth needs. */
final class GrowthContext {

  final Observation seen;
  final WorkloadView workload;
  final Assessment assessment;
  final RecoveryRecord record;
  final LastKnown known;
  final List<Member> members;
  final StatefulSetView statefulSet;
  final ClusterRef cluster;
  final int size;

  GrowthContext(Observation seen, Assessment assessment, RecoveryRecord record) {
    this.record = record;
    this.seen = seen;
    this.workload = seen.workload();
    this.assessment = assessment;
    this.known = record.lastKnown();
    this.statefulSet = workload.statefulSet().value().orElseThrow().orElseThrow();
    this.members = assessment.members().orElseThrow();
    this.cluster = seen.goal().cluster();
    this.size = seen.goal().size();
  }

  /** Scales the StatefulSet to these ordinals; empty if it already runs them. */
  Optional<NextStep> run(OrdinalWindow window, String message) {
    return run(statefulSet, window, message);
  }

  static Optional<NextStep> run(StatefulSetView set, OrdinalWindow window, String message) {
    return set.window().equals(window)
        ? Optional.empty()
        : Optional.of(NextStep.act(new Action.Resize(set, window), Reason.RESIZING, message));
  }

  /** Replaces the observed initial cluster; waits if that is unknown. */
  NextStep tell(InitialCluster content, Reason reason, String message) {
    return workload
        .initialCluster()
        .value()
        .map(now -> NextStep.act(new Action.WriteInitialCluster(now, content), reason, message))
        .orElseGet(() -> unreadable("The initial cluster"));
  }

  boolean isTold(InitialCluster content) {
    return workload.told().equals(Optional.of(content));
  }

  /** Removes a member, so that it is added again. */
  static NextStep replace(Action.Remove removal, String pod, String why) {
    String message =
        "Removing %s (%s) to add it again, since %s".formatted(pod, removal.member(), why);
    return NextStep.act(removal, Reason.MEMBER_REPLACED, message);
  }

  static NextStep unreadable(String what) {
    return NextStep.hold(Reason.EVIDENCE_INCOMPLETE, what + " cannot be read");
  }

  int ordinal(Member ours) {
    return cluster.ordinalOf(ours.podName()).orElseThrow();
  }

  /** Whether its ordinal is beyond the size that was asked for. */
  boolean isSurplus(Member member) {
    return ordinal(member) >= size;
  }

  boolean isUp(Member member) {
    return assessment.voter(member.id()).filter(Voter::isUp).isPresent();
  }

  /**
   * Whether its etcd runs and serves peers, but no clients yet: a new member does so for about 7 s,
   * in which it can be promoted already.
   */
  boolean servesPeersOnly(Member member) {
    return seen.etcd().servesPeersOnly(member.podName(), known.clusterId());
  }

  /** Whether it was promoted and is about to serve clients for the first time. */
  boolean isJoining(MemberId voter) {
    return known.member(voter).flatMap(KnownMember::seenAt).isEmpty()
        && members.stream().anyMatch(one -> one.id().equals(voter) && servesPeersOnly(one));
  }

  /**
   * Returns the peer URL of its pod, or of a new pod if it has none. Only scheme and port can
   * differ from the listed URL: another host would be another member.
   */
  URI peerUrl(Member member) {
    Serving serving =
        workload.pod(member.podName()).map(PodView::serving).orElseGet(statefulSet::serving);
    URI own = seen.goal().with(serving.scheme()).peerUrl(ordinal(member));
    return member.peerUrls().stream()
        .findFirst()
        .map(URI::getHost)
        .map(host -> URI.create("%s://%s:%d".formatted(own.getScheme(), host, own.getPort())))
        .orElse(own);
  }

  /** Whether the member list has its actual peer URL. */
  boolean isListedAtItsUrl(Member member) {
    return member.peerUrls().contains(peerUrl(member));
  }

  /** Whether the claim that it was last seen on exists. */
  boolean hasItsVolume(Member member) {
    return MemberVolume.isThere(member.podName(), known.member(member.id()), workload);
  }

  /** Whether the cluster is not bootstrapped yet, but its members start with state EXISTING. */
  boolean beganSealed() {
    return !known.bootstrapped()
        && workload
            .told()
            .filter(told -> told.state() == InitialCluster.State.EXISTING)
            .isPresent();
  }

  /** Describes a pod that has not answered yet. */
  String account(String podName) {
    String why = workload.whyDown(podName);
    if (!why.isEmpty()) {
      return Words.quote(why);
    }
    return workload.pod(podName).isPresent() ? "its pod is starting" : "its pod does not exist yet";
  }

  /** Returns the members that run in this cluster's pods. Other members are left alone. */
  Stream<Member> ours() {
    return members.stream().filter(member -> cluster.ordinalOf(member.podName()).isPresent());
  }

  /** Returns their ordinals, skipping external members. */
  IntStream ordinalsOf(Stream<Member> some) {
    return some.flatMapToInt(member -> cluster.ordinalOf(member.podName()).stream());
  }
}
