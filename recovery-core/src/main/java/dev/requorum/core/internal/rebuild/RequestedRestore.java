package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.Elapsed;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.fence.FenceRule;
import dev.requorum.core.internal.fence.Obstacle;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.restore.RestorePoint;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * When a restore that a human requested is called off. Until the point of no return, the members
 * can run again with all their data. So it does not wait for a repair, and makes no second try. The
 * same holds after that point if somebody has started them again, and they have their quorum.
 */
record RequestedRestore(RebuildContext context) {
  /** For the pod to be created, and to get a node and its volumes. */
  private static final Duration START = Duration.ofMinutes(2);

  /** For the members to start again, before their absence counts as a loss. */
  private static final Duration RETURN = Duration.ofMinutes(1);

  /** Why it cannot go on. What cannot be read is no obstacle: the steps wait for it. */
  Optional<String> obstacle() {
    return first(
        this::withdrawn,
        this::lostVolume,
        this::memberWouldNotReturn,
        this::failedPod,
        this::missingPod,
        () -> context.now.seen().refusal().value().flatMap(why -> why),
        () -> context.now.processes().firstHoldingUp(FenceRule.REBUILD).map(Obstacle::inWords));
  }

  /**
   * Kubernetes notices a silent node late, and no grace period has come before this rebuild. So the
   * members run for that long if one of them does not answer, or was just removed.
   */
  Optional<Decision> awaitSilentNodes() {
    Instant begun = context.incident.detectedAt();
    Duration gracePeriod = context.now.policy().gracePeriod();
    if (Elapsed.atLeast(gracePeriod, begun, context.now.seen().at())) {
      return Optional.empty();
    }
    return Stream.concat(
            context.known.members().stream()
                .map(KnownMember::name)
                .filter(name -> context.now.seen().etcd().status(name).isEmpty()),
            context.known.removed().stream().map(one -> "a former " + one.name()))
        .findFirst()
        .flatMap(
            name ->
                context.hold(
                    Reason.FENCING,
                    "The members run until %s: %s does not answer, and Kubernetes needs time to notice if its node is silent"
                        .formatted(begun.plus(gracePeriod).truncatedTo(ChronoUnit.SECONDS), name)));
  }

  private Optional<String> withdrawn() {
    return context
        .now
        .seen()
        .goal()
        .recovery()
        .restores()
        .value()
        .filter(
            all ->
                all.stream()
                    .map(RestorePoint::request)
                    .noneMatch(context.plan.request().orElseThrow()::equals))
        .map(any -> "its request was deleted");
  }

  private Optional<String> lostVolume() {
    String name = context.survivor.name();
    boolean lost =
        context.knownVolumeIsLost()
            || context
                .volume()
                .filter(claim -> claim.terminating() || claim.isStranded())
                .isPresent();
    return lost
        ? Optional.of("the volume of %s is lost or out of reach".formatted(name))
        : Optional.empty();
  }

  private Optional<String> memberWouldNotReturn() {
    return context.assessment.up().stream()
        .filter(voter -> context.statefulSet.window().replicas() > 0)
        .filter(voter -> Plan.whyNotStopped(voter.name(), context.now).isPresent())
        .findFirst()
        .map(
            voter ->
                "%s could not start again: its claim is marked for deletion or lacks its data, or its node is cordoned"
                    .formatted(voter.name()));
  }

  private Optional<String> failedPod() {
    Instant limit = context.now.seen().at().minus(START);
    return context
        .restorePod()
        .filter(pod -> context.incident.newDirectory().equals(Optional.of(pod.directory())))
        .filter(
            pod ->
                pod.state() == RestoreView.State.FAILED
                    || pod.state() == RestoreView.State.STALLED
                    || pod.stuckSince().filter(limit::isAfter).isPresent())
        .map(RestoreView::detail);
  }

  /** The rehearsal has not shown that Kubernetes accepts what fetches the backup. */
  private Optional<String> missingPod() {
    boolean overdue =
        context.incident.step().equals(Optional.of(Step.RESTORE))
            && context.now.seen().restore().equals(Fact.known(Optional.empty()))
            && context.incident.progress().since().plus(START).isBefore(context.now.seen().at());
    return overdue ? Optional.of("its pod could not be created, or was deleted") : Optional.empty();
  }

  /** Ends the incident, once all voters are run again. */
  Decision close() {
    return first(this::markLeftovers, this::awaitQuorum)
        .orElseGet(
            () -> {
              Situation closed =
                  context.now.with(
                      Incidents.close(
                          context.now.record(),
                          context.now.seen().at(),
                          context.now.policy().attempts().window()));
              return closed.decide(
                  NextStep.hold(context.incident.reason(), context.incident.message()),
                  Situation.AT_ONCE);
            });
  }

  /** What its tries wrote takes room on the volume. With these marks it is deleted. */
  private Optional<Decision> markLeftovers() {
    Incident incident = context.incident;
    List<KeptDirectory> written =
        IntStream.rangeClosed(1, incident.restore().map(RestoreTry::number).orElse(0))
            .mapToObj(
                number ->
                    new KeptDirectory(incident.id(), Optional.of(incident.newDirectory(number))))
            .toList();
    return context
        .volume()
        .filter(claim -> !claim.terminating() && !claim.marks().kept().containsAll(written))
        .flatMap(
            claim -> {
              VolumeMarks was = claim.marks();
              List<KeptDirectory> kept =
                  Stream.concat(was.kept().stream(), written.stream()).distinct().toList();
              VolumeMark mark =
                  new VolumeMark(
                      claim.member(),
                      claim.uid(),
                      new VolumeMarks(was.directory(), was.member(), kept, was.cluster()));
              return context.act(
                  new Action.MarkVolumes(List.of(mark)),
                  incident.reason(),
                  "Marking what the restore wrote, so that it is deleted");
            });
  }

  private Optional<Decision> awaitQuorum() {
    boolean starting =
        context.assessment.verdict() != Verdict.QUORATE
            && !Elapsed.atLeast(
                RETURN, context.incident.progress().since(), context.now.seen().at());
    return starting
        ? context.hold(context.incident.reason(), "Waiting for the members to start again")
        : Optional.empty();
  }
}
