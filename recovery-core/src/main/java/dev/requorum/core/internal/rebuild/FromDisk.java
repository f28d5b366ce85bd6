package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Decision;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Rebuilds from the survivor's disk, with its whole WAL and the later revisions of the log. */
record FromDisk(RebuildContext context) implements Source {

  private static final Duration READINGS = Duration.ofSeconds(20);

  @Override
  public Optional<Decision> obstacle() {
    AbandonedSurvivor abandoned = new AbandonedSurvivor(context);
    return abandoned.afterLoss(
        () ->
            first(
                abandoned::ifLost,
                this::ifDiskHasChanged,
                () -> abandoned.ifChosen(name -> !name.equals(context.survivor.name()))));
  }

  /** Behind the fence its disk is read once more. */
  private Optional<Decision> ifDiskHasChanged() {
    boolean changed =
        context.restorePod().isPresent()
            && context.now.disks().lacksItsDatabase(context.survivor.id());
    return changed ? new AbandonedSurvivor(context).lost() : Optional.empty();
  }

  @Override
  public boolean volumeIsLost() {
    return context.knownVolumeIsLost();
  }

  @Override
  public boolean stopsAllAtOnce() {
    return new Fence(context).hasNobodyToCutOff();
  }

  @Override
  public Optional<Decision> stop() {
    Fence fence = new Fence(context);
    return first(
        () -> context.mustBeLost("stopping"),
        context::mustStartAgain,
        fence::mustNotBeRefused,
        this::mustBeAsPlanned,
        fence::stopLastMember);
  }

  private Optional<Decision> mustBeAsPlanned() {
    Optional<Voter> voter =
        context.assessment.voter(context.survivor.id()).or(this::promotedSinceRecord);
    if (voter.filter(one -> one.isUp() || one.isMissing(Missing.DOWN)).isPresent()) {
      return Optional.empty();
    }
    String notStopping = "Not stopping %s: ".formatted(context.survivor.name());
    String why = voter.map(Voter::detail).orElse("no member that answers lists it as a voter");
    return new Fence(context)
        .impostor()
        .flatMap(other -> context.block(Reason.SURVIVOR_NOT_HEALTHY, notStopping + other))
        .or(() -> context.hold(Reason.SURVIVOR_NOT_HEALTHY, notStopping + why));
  }

  /** Only the members that the fence has stopped may have listed the survivor as a voter. */
  private Optional<Voter> promotedSinceRecord() {
    String name = context.survivor.name();
    boolean peersOnly = context.now.seen().etcd().servesPeersOnly(name, context.known.clusterId());
    return context
        .known
        .member(context.survivor.id())
        .filter(KnownMember::learner)
        .filter(any -> context.status().isEmpty())
        .map(
            last ->
                Voter.missing(
                    last.id(),
                    name,
                    WhyMissing.of(name, Optional.of(last), context.workload, peersOnly, false)));
  }

  @Override
  public Optional<Decision> beforeOrder() {
    return context.restorePod().isPresent() ? Optional.empty() : topUp().mustKnowLog();
  }

  @Override
  public RestoreTry prepared(RestoreTry tried) {
    return new OutdatedCopy(context).withStatefulSet(topUp().withLog(tried));
  }

  @Override
  public RestoreOrder order(RestoreTry tried) {
    return new NewDirectory(context)
        .order(tried, Optional.empty(), topUp().timeline(tried), OptionalLong.empty());
  }

  @Override
  public RestoreView.State state(RestoreView pod) {
    return pod.state();
  }

  @Override
  public String whyUnusable() {
    return "the survivor may have run since";
  }

  @Override
  public Optional<Decision> unscheduled(RestoreView pod, RestoreTry tried) {
    return new UnscheduledRestore(context, pod, tried).report();
  }

  @Override
  public Optional<Decision> failed(RestoreView pod, RestoreTry tried) {
    return new FailedRestore(context, pod, tried).next();
  }

  @Override
  public Optional<Decision> check(RestoreView pod, RestoreTry tried) {
    NewDirectory directory = new NewDirectory(context);
    return first(
        () -> directory.mustHaveReadings(READINGS),
        new WholeWal(context, pod, tried)::check,
        () ->
            topUp().wasSkippedWrongly(result(pod, tried))
                ? directory.repeat(pod, tried, "writes may be lost that the continuous log has")
                : Optional.empty(),
        () -> new Extras(context).mustHaveEndedSessions(pod, tried),
        () -> context.mustBeAccepted(new ReturnedDirectory(context).unknownVolumes()));
  }

  @Override
  public RestoreTry result(RestoreView pod, RestoreTry tried) {
    RestoreTry made = new WholeWal(context, pod, tried).result().ending(pod.endedSessions());
    return topUp().result(pod, made);
  }

  @Override
  public KnownMember adopted(KnownMember survivor) {
    return survivor;
  }

  private SurvivorTopUp topUp() {
    return new SurvivorTopUp(context);
  }
}
