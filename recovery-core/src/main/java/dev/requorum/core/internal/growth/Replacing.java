package dev.requorum.core.internal.growth;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Replacement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sets the volume of a member with bad data aside. From then on the member has lost its volume, and
 * {@link LostVolumes} replaces it. Preconditions:
 *
 * <ul>
 *   <li>a quorum confirmed the member list ({@link Growth}), and the member has a claim of its own;
 *   <li>all other members are voters that follow the leader and keep their claims, and the member
 *       does not lead;
 *   <li>the mode allows it, and fewer than {@code maxAttempts} members were replaced within the
 *       window.
 * </ul>
 *
 * @param waiting the reason while it is not replaced
 * @param finding what is wrong with its data, as a sentence
 */
record Replacing(GrowthContext context, Member member, Reason waiting, String finding) {

  /** Deletes the pod of a member whose claim was set aside, if that is not done yet. */
  static Optional<NextStep> finish(GrowthContext context) {
    for (Replacement begun : context.record.replacements()) {
      Optional<VolumeView> claim =
          context
              .workload
              .volume(begun.name())
              .filter(one -> one.terminating() && one.uid().equals(begun.volumeUid()));
      if (claim.isPresent()) {
        return context
            .workload
            .pod(begun.name())
            .filter(pod -> !pod.terminating() && pod.node().isPresent())
            .map(
                pod ->
                    NextStep.act(
                        new Action.SetAside(pod, begun.volumeUid()),
                        Reason.MEMBER_REPLACED,
                        begun.message()));
      }
    }
    return Optional.empty();
  }

  /** The record with the replacement that this step begins, if it does. */
  static RecoveryRecord noting(NextStep step, RecoveryRecord record, Instant at) {
    if (!(step.action() instanceof Action.SetAside aside)) {
      return record;
    }
    return record.lastKnown().members().stream()
        .filter(member -> member.name().equals(aside.seen().name()))
        .filter(
            member -> record.replacements().stream().noneMatch(one -> one.id().equals(member.id())))
        .findAny()
        .map(
            member ->
                record.with(
                    new Replacement(member.id(), member.name(), aside.uid(), at, step.message())))
        .orElse(record);
  }

  NextStep next() {
    Optional<PodView> pod = context.workload.pod(member.podName());
    Optional<VolumeView> claim =
        context
            .workload
            .volume(member.podName())
            .filter(
                one ->
                    context.hasItsVolume(member)
                        && context.statefulSet.storage() == Storage.CLAIM_PER_MEMBER);
    if (pod.isEmpty() || claim.isEmpty()) {
      return hold("It has no claim that could be set aside, so replace it by hand");
    }
    if (pod.get().terminating() && claim.get().terminating()) {
      return hold("It is replaced when its pod has ended");
    }
    return NextStep.first(
            this::otherIsUnhealthy,
            this::otherLosesItsClaim,
            () -> notAllowed(claim.get()),
            this::tooOften,
            this::giveUpLead)
        .orElseGet(() -> setAside(pod.get(), claim.get()));
  }

  private Optional<NextStep> otherIsUnhealthy() {
    return others()
        .filter(other -> !isHealthy(other))
        .findFirst()
        .map(
            other ->
                hold(
                    "It is replaced when all other members are healthy, and %s is not"
                        .formatted(other.podName())));
  }

  private boolean isHealthy(Member other) {
    return context
            .assessment
            .voter(other.id())
            .flatMap(Voter::status)
            .filter(status -> status.leader().isPresent())
            .isPresent()
        && context.workload.pod(other.podName()).filter(PodView::terminating).isEmpty();
  }

  /** The deletion of a claim cannot be undone, and to end its pod would delete good data. */
  private Optional<NextStep> otherLosesItsClaim() {
    return others()
        .map(Member::podName)
        .filter(other -> context.workload.doomedClaim(other).isPresent())
        .findFirst()
        .map(
            other ->
                hold(
                    "It is replaced when all other members are healthy, but the claim of %s is being deleted, so put aside the volume of %s yourself"
                        .formatted(other, member.podName())));
  }

  private Optional<NextStep> notAllowed(VolumeView claim) {
    ClusterGoal goal = context.seen.goal();
    String hash = Sha256.toApprove("replace %s on %s".formatted(member.id(), claim.uid()));
    return switch (goal.recovery().mode()) {
      case AUTOMATIC -> Optional.empty();
      case NEVER ->
          Optional.of(
              hold(
                  "It is not replaced, since %smode is Never"
                      .formatted(goal.vocabulary().settings())));
      case APPROVE ->
          goal.recovery().approvedPlan().equals(Optional.of(hash))
              ? Optional.empty()
              : block(
                  Reason.AWAITING_APPROVAL,
                  "To replace it, " + goal.vocabulary().approval() + hash);
    };
  }

  private Optional<NextStep> tooOften() {
    List<Instant> begun =
        context.record.replacements().stream()
            .filter(earlier -> !earlier.id().equals(member.id()))
            .map(Replacement::at)
            .toList();
    String settings = context.seen.goal().vocabulary().settings();
    return context
        .policy
        .attempts()
        .exhaustedUntil(begun, context.seen.at())
        .flatMap(
            next ->
                block(
                    Reason.ATTEMPTS_EXHAUSTED,
                    "%smaxAttempts allows the next replacement at %s"
                        .formatted(settings, next.truncatedTo(ChronoUnit.SECONDS))));
  }

  private Optional<NextStep> giveUpLead() {
    return others()
        .filter(other -> context.assessment.leader().equals(Optional.of(member.id())))
        .filter(other -> !context.record.differing().contains(other.id()))
        .findFirst()
        .map(
            successor ->
                NextStep.act(
                    new Action.MoveLeader(
                        context.seen.etcd().answer(member.podName()).orElseThrow().endpoint(),
                        successor.id()),
                    waiting,
                    "%s. Moving the leadership to %s".formatted(finding, successor.podName())));
  }

  private NextStep setAside(PodView pod, VolumeView claim) {
    String kept =
        claim
            .persistentVolume()
            .map(volume -> "PersistentVolume " + volume.name())
            .orElse("its volume");
    return NextStep.act(
        new Action.SetAside(pod, claim.uid()),
        Reason.MEMBER_REPLACED,
        "%s. The member is replaced, and %s is kept".formatted(finding, kept));
  }

  private Stream<Member> others() {
    return context.members.stream().filter(other -> !other.id().equals(member.id()));
  }

  private NextStep hold(String why) {
    return NextStep.hold(waiting, finding + ". " + why);
  }

  private Optional<NextStep> block(Reason reason, String why) {
    return Optional.of(NextStep.block(reason, finding + ". " + why));
  }
}
