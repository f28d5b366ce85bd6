package dev.requorum.core.internal.recovery;

import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Messages;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.fence.UnseenMajority;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.SurvivorChoice;
import dev.requorum.core.internal.quorum.QuorumRule;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.Reason;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.PassedOver;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Tracks how much of the grace period has passed. If the quorum returns, the incident ends ({@link
 * Recovery}), and the next loss gets a new window.
 *
 * <p>The window advances while the verdict is {@link Verdict#LOST}, by the time since the last
 * observation, but by no more than {@link RecoveryPolicy#longestCredit}: a clock jump, operator
 * downtime or an API server outage cannot end it. It pauses while the verdict is undetermined, or a
 * missing voter may be alive. It also pauses while the voters that it waits for cannot come back,
 * because they get no pods ({@link MissingPods}).
 *
 * <p>It starts again if there was, or may have been, a quorum since the last observation:
 *
 * <ul>
 *   <li>the committed raft index is higher than any seen during this loss, or the first that is
 *       seen;
 *   <li>a voter knows a leader, and none did before. One that keeps naming a leader shows nothing:
 *       it may not have applied its promotion, and then never campaigns;
 *   <li>a voter that was down answers now, and etcd serves no clients until it has seen a leader;
 *   <li>Kubernetes calls the pod of a missing voter Ready, which etcd says only with a quorum;
 *   <li>a majority may be alive in pods that are being deleted, whose containers still run;
 *   <li>the pods of a majority were deleted between two looks ({@link UnseenMajority});
 *   <li>the loss is uncertain, and the node of a missing voter is silent. Kubernetes notices that
 *       late, and until then repeats that its pods do not run.
 * </ul>
 *
 * <p>It also starts again for a voter with later writes that has answered until now, and is down.
 *
 * @param length the longer one if it is of use to wait for a voter that is down; none if a human
 *     has chosen the survivor, or no member may start on its volume as it is. Never shorter than it
 *     takes to notice an {@link UnseenMajority}
 */
record GraceWindow(Duration observed, Duration length) {
  /** How long after the window a plan waits for disks to be read. */
  private static final Duration FOR_READINGS = Duration.ofMinutes(2);

  static GraceWindow after(Situation now) {
    LossEvidence before = now.incident().evidence();
    Duration observed =
        startsAnew(before, now) ? Duration.ZERO : before.observedLost().plus(credit(now));
    return new GraceWindow(observed, length(now));
  }

  private static Duration length(Situation now) {
    Duration toNotice =
        now.unseenMajority().hasLeftReportingNodes()
            ? now.policy().silentNodeDelay()
            : Duration.ZERO;
    return Collections.max(List.of(gracePeriod(now), toNotice));
  }

  private static Duration gracePeriod(Situation now) {
    if (isSkipped(now)) {
      return Duration.ZERO;
    }
    return mayGain(now) ? now.policy().downGracePeriod() : now.policy().gracePeriod();
  }

  private static boolean isSkipped(Situation now) {
    return now.chosenSurvivor().isPresent() || now.known().diverged();
  }

  private static boolean lacksPods(Situation now) {
    return !new MissingPods(now).members().isEmpty() && !isSkipped(now) && mayGain(now);
  }

  Optional<NextStep> waitingForPods(Situation now) {
    return !isOver() && lacksPods(now)
        ? Optional.of(new MissingPods(now).waiting())
        : Optional.empty();
  }

  /**
   * Whether voters that are down could bring the quorum back, or data that no reading has shown.
   */
  private static boolean mayGain(Situation now) {
    MemberDisks disks = now.disks();
    List<Voter> voters = now.assessment().voters();
    List<MemberId> left =
        voters.stream()
            .filter(voter -> !voter.isMissing(Missing.GONE) && !disks.isDamaged(voter.id()))
            .map(Voter::id)
            .toList();
    boolean enough =
        left.size() >= QuorumRule.majority(voters.size())
            || areMajorityByOwnWal(left, disks)
            || (mayHavePromotedLearner(now)
                && left.size() + 1 >= QuorumRule.majority(voters.size() + 1));
    return now.assessment().missing(Missing.DOWN).stream()
        .anyMatch(voter -> enough || disks.of(voter.id()).isEmpty());
  }

  /** A WAL can have a removal that the record lacks. */
  private static boolean areMajorityByOwnWal(List<MemberId> left, MemberDisks disks) {
    return left.stream()
        .flatMap(
            id -> disks.of(id).flatMap(DiskContent::log).flatMap(DiskContent.Log::voters).stream())
        .anyMatch(
            listed ->
                listed.stream().filter(left::contains).count()
                    >= QuorumRule.majority(listed.size()));
  }

  /** Without an answer, the voters are those of the record, which lacks the last promotion. */
  private static boolean mayHavePromotedLearner(Situation now) {
    return now.assessment().up().isEmpty()
        && now.known().members().stream()
            .anyMatch(member -> member.learner() && !now.cannotComeBack(member));
  }

  /** Waits for the readings that are under way, for a while. */
  Optional<NextStep> waitingForDisks(Situation now) {
    List<String> members = now.disks().beingRead();
    return members.isEmpty() || left().plus(FOR_READINGS).isNegative()
        ? Optional.empty()
        : Optional.of(
            hold(
                Reason.READING_DISKS,
                "Reading the disks of %s, to find the latest data"
                    .formatted(Messages.names(members))));
  }

  static boolean isPaused(Assessment now) {
    return now.verdict() != Verdict.LOST || !now.missing(Missing.UNREACHABLE).isEmpty();
  }

  boolean isOver() {
    return left().isNegative() || left().isZero();
  }

  Duration left() {
    return length.minus(observed);
  }

  /** Says how long the wait is, and for whom if a member that is down has later writes. */
  NextStep waiting(Situation now) {
    List<PassedOver> later =
        SurvivorChoice.passedOver(now).stream()
            .filter(member -> !now.disks().isDamaged(member.id()))
            .toList();
    if (later.isEmpty()) {
      String why =
          length.equals(gracePeriod(now))
              ? now.assessment().why()
              : "pods that were deleted by force may run on nodes whose silence Kubernetes has not noticed yet";
      return hold(
          Reason.WAITING_GRACE_PERIOD,
          "The quorum has been lost for %d of %d s: %s"
              .formatted(observed.toSeconds(), length.toSeconds(), why));
    }
    boolean runs = now.assessment().voter(later.get(0).id()).orElseThrow().awaitsLeader();
    return hold(
        Reason.FRESHER_VOLUME,
        "Waiting until %s for %s, which has later writes than the members that answer. %s"
            .formatted(
                now.seen().at().plus(left()).truncatedTo(ChronoUnit.SECONDS),
                Words.atRevisions(later),
                runs ? "Start other members until a majority runs" : "Start its pod to keep them"));
  }

  private static Duration credit(Situation now) {
    return isPaused(now.assessment()) || lacksPods(now) ? Duration.ZERO : now.lookGap().credit();
  }

  private static boolean startsAnew(LossEvidence before, Situation situation) {
    Assessment now = situation.assessment();
    boolean committed = Incidents.highestIndex(now) > before.raftIndex();
    boolean elected = Incidents.isLeaderKnown(now) && !before.leaderKnown();
    boolean sawALeader =
        before.missing().stream()
            .filter(voter -> voter.missing() == Missing.DOWN)
            .anyMatch(voter -> now.voter(voter.id()).filter(Voter::isUp).isPresent());
    boolean unseen =
        now.verdict() == Verdict.LOST
            ? !situation.unseenMajority().terminating().isEmpty()
            : now.missing().stream().anyMatch(voter -> mayServe(voter, situation));
    return committed
        || sawALeader
        || elected
        || unseen
        || situation.unseenMajority().lostPodsBetweenLooks()
        || fresherHasStopped(before, situation);
  }

  private static boolean fresherHasStopped(LossEvidence before, Situation now) {
    return SurvivorChoice.passedOver(now).stream()
        .anyMatch(
            later -> before.missing().stream().noneMatch(voter -> voter.id().equals(later.id())));
  }

  private static boolean mayServe(Voter voter, Situation now) {
    return now.workload().isReady(voter.name())
        || WhyMissing.silentNode(voter.name(), now.known().member(voter.id()), now.workload())
            .isPresent();
  }
}
