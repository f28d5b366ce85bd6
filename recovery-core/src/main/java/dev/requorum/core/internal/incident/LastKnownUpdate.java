package dev.requorum.core.internal.incident;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.fence.AdmittedPods;
import dev.requorum.core.internal.fence.LastNode;
import dev.requorum.core.internal.fence.RemovedMembers;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Updates the last known state: at once if membership, volumes or nodes changed, and at intervals
 * if only revisions advanced.
 */
public final class LastKnownUpdate {

  private LastKnownUpdate() {}

  /**
   * Updates the members' nodes, even without a quorum: a pod may move, and its new node fall
   * silent, before a quorum confirms the members again.
   */
  public static LastKnown withNodes(Observation seen, LastKnown before) {
    List<KnownMember> members =
        before.members().stream()
            .map(m -> m.on(LastNode.of(m.name(), Optional.of(m), seen.workload())))
            .toList();
    return new AdmittedPods(seen, before.withMembers(members)).updated();
  }

  /**
   * What is known after this observation; {@code before} itself if nothing worth writing changed.
   */
  public static LastKnown after(
      Observation seen, Assessment assessment, LastKnown before, Duration interval) {
    if (assessment.members().isEmpty()) {
      return before;
    }
    List<Member> members = assessment.members().get();
    List<KnownMember> known =
        members.stream()
            .filter(member -> !cannotStart(member, before, seen))
            .map(member -> known(member, before, seen))
            .toList();
    Optional<ClusterId> clusterId =
        assessment.up().stream()
            .map(voter -> voter.status().orElseThrow().clusterId())
            .findFirst()
            .or(before::clusterId);
    boolean bootstrapped = before.bootstrapped() || complete(seen, members, assessment);
    LastKnown listed = new LastKnown(bootstrapped, clusterId, known, dataDirectory(seen, before));
    LastKnown after =
        new AdmittedPods(seen, following(before, listed, seen))
            .updated()
            .withRaftIndex(raftIndex(assessment, before, listed));
    boolean worthIt =
        !withoutProgress(after).equals(withoutProgress(before)) || hasFallen(after, before);
    return worthIt || progressIsDue(seen.at(), after, before, interval) ? after : before;
  }

  /**
   * A change of the voters raises no revision, so only the raft index shows who has missed it. The
   * index falls if a human restores the same members from a snapshot.
   */
  private static Optional<Long> raftIndex(Assessment quorum, LastKnown before, LastKnown next) {
    Optional<Long> applied =
        quorum.up().stream()
            .map(voter -> voter.status().orElseThrow().raftAppliedIndex())
            .max(Long::compare);
    boolean changed = !before.members().isEmpty() && !before.voterIds().equals(next.voterIds());
    return changed ? applied : before.raftIndex().map(was -> Math.min(was, applied.orElse(was)));
  }

  /** Keeps what may still run of the membership that was known before. */
  static LastKnown following(LastKnown before, LastKnown next, Observation seen) {
    return new RemovedMembers(seen, next.withAdmitted(before.admitted())).since(before);
  }

  /** Forgets the removed members and admitted pods that cannot run any more. */
  public static LastKnown withoutEnded(Observation seen, LastKnown before, RecoveryPolicy policy) {
    return new AdmittedPods(seen, new RemovedMembers(seen, before).withoutEnded(policy))
        .withoutEnded(policy);
  }

  /**
   * A voter that was added by hand for one of the pods never gets a ticket. On record, it would
   * count as one whose data may be on any volume.
   */
  private static boolean cannotStart(Member member, LastKnown before, Observation seen) {
    return before.bootstrapped()
        && before.member(member.id()).isEmpty()
        && !member.learner()
        && member.name().isEmpty()
        && seen.goal().cluster().ordinalOf(member.podName()).isPresent()
        && !AdmittedPods.hasTicket(member.podName(), seen.workload());
  }

  /** Whether the records differ at most in the members' progress. */
  public static boolean isProgress(RecoveryRecord before, RecoveryRecord after) {
    return after.withLastKnown(before.lastKnown()).equals(before)
        && withoutProgress(after.lastKnown()).equals(withoutProgress(before.lastKnown()));
  }

  /**
   * Returns the recorded data directory, or that of the initial cluster if no member is recorded.
   */
  private static Optional<String> dataDirectory(Observation seen, LastKnown before) {
    return before.members().isEmpty()
        ? seen.workload().told().flatMap(InitialCluster::directory)
        : before.dataDirectory();
  }

  private static boolean complete(Observation seen, List<Member> members, Assessment assessment) {
    return members.size() == seen.goal().size()
        && members.stream().noneMatch(Member::learner)
        && assessment.missing().isEmpty();
  }

  private static KnownMember known(Member member, LastKnown before, Observation seen) {
    Optional<KnownMember> last = before.member(member.id());
    String name = member.podName();
    Optional<MemberStatus> status =
        seen.etcd().status(name).filter(answer -> answer.id().equals(member.id()));
    Optional<String> volumeUid =
        status
            .flatMap(answer -> seen.workload().volume(name))
            .map(MemberVolume::claimToRecord)
            .or(() -> last.flatMap(KnownMember::volumeUid))
            .or(() -> firstRunOn(member, seen));
    return new KnownMember(
        member.id(),
        name,
        member.learner(),
        volumeUid,
        LastNode.of(name, last, seen.workload()),
        status.map(MemberStatus::revision).or(() -> last.map(KnownMember::revision)).orElse(0L),
        seenAt(member, status, last, seen.at()),
        strandedSince(name, last.flatMap(KnownMember::strandedSince), seen));
  }

  /**
   * A member learns of its promotion after the leader. Its answers as a learner no longer count.
   */
  private static Optional<Instant> seenAt(
      Member member, Optional<MemberStatus> status, Optional<KnownMember> last, Instant at) {
    return status.filter(answer -> member.learner() || !answer.learner()).isPresent()
        ? Optional.of(at)
        : last.filter(was -> was.learner() == member.learner()).flatMap(KnownMember::seenAt);
  }

  /** Keeps the last value if the volume's reach is unknown. */
  private static Optional<Instant> strandedSince(
      String pod, Optional<Instant> last, Observation seen) {
    Optional<PersistentVolumeView> volume = MemberVolume.persistent(pod, seen.workload());
    if (!seen.workload().volumes().isKnown()
        || volume.filter(v -> !v.reach().isKnown()).isPresent()) {
      return last;
    }
    return seen.workload().volume(pod).filter(VolumeView::isStranded).isPresent()
        ? Optional.of(last.filter(since -> !since.isAfter(seen.at())).orElse(seen.at()))
        : Optional.empty();
  }

  /**
   * A learner whose etcd was started with a ticket may have data before it answers, and loses it
   * with this claim.
   */
  private static Optional<String> firstRunOn(Member member, Observation seen) {
    return seen.workload()
        .pod(member.podName())
        .filter(pod -> member.learner() && (pod.running() || pod.restarts() > 0))
        .filter(
            pod ->
                AdmittedPods.hasTicket(pod.name(), seen.workload())
                    || seen.etcd().peersOnly(pod.name()).isPresent())
        .flatMap(pod -> seen.workload().volume(pod.name()))
        .filter(volume -> !volume.terminating())
        .map(MemberVolume::claimToRecord);
  }

  private static LastKnown withoutProgress(LastKnown known) {
    return known.withMembers(known.members().stream().map(m -> withoutProgress(m)).toList());
  }

  /** Keeps whether the member was ever seen, which is more than progress. */
  private static KnownMember withoutProgress(KnownMember m) {
    Optional<Instant> ever = m.seenAt().map(at -> Instant.EPOCH);
    return new KnownMember(
        m.id(), m.name(), m.learner(), m.volumeUid(), m.node(), 0, ever, m.strandedSince());
  }

  private static boolean progressIsDue(
      Instant at, LastKnown after, LastKnown before, Duration interval) {
    Optional<Instant> written =
        before.members().stream().flatMap(m -> m.seenAt().stream()).max(Instant::compareTo);
    boolean due = written.map(w -> Elapsed.atLeast(interval, w, at)).orElse(true);
    return due && !revisions(after).equals(revisions(before));
  }

  private static boolean hasFallen(LastKnown after, LastKnown before) {
    return after.members().stream()
        .anyMatch(
            now ->
                before.member(now.id()).filter(was -> now.revision() < was.revision()).isPresent());
  }

  private static List<Long> revisions(LastKnown known) {
    return known.members().stream().map(KnownMember::revision).toList();
  }
}
