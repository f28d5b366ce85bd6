package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.Origin;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Starts the survivor in the complete new directory. It first names the directory on the claims,
 * which outlive the EtcdCluster, and in the initial cluster. Each of these actions records the
 * point of no return.
 */
record Adoption(RebuildContext context) {

  /**
   * etcd ignores the initial cluster if it has data. Without data it exits on a URL that it does
   * not advertise, instead of beginning an empty cluster.
   */
  private static final URI NOT_ITS_URL = URI.create("http://127.0.0.1:1");

  /** Takes the first unfinished step up to the survivor's start, which is this action. */
  Optional<Decision> next(Action start) {
    return first(
        () -> context.at(Step.ADOPT).mustBeLost("starting"),
        this::markVolumes,
        this::pointMembers,
        () -> start(start),
        this::discardPod);
  }

  /**
   * Writes on each claim which directory is used and what is kept. All former data is kept, and
   * only the survivor has data in the new directory.
   */
  Optional<Decision> markVolumes() {
    if (context.incident.forcedInPlace()) {
      return Optional.empty();
    }
    List<VolumeMark> marks =
        context.workload.volumes().value().orElseThrow().stream()
            .filter(volume -> !volume.terminating() && !volume.marks().equals(marks(volume)))
            .map(volume -> new VolumeMark(volume.member(), volume.uid(), marks(volume)))
            .toList();
    String message = "Marking the volumes: %s is used, former data is kept".formatted(directory());
    return marks.isEmpty() ? Optional.empty() : adopt(new Action.MarkVolumes(marks), message);
  }

  private VolumeMarks marks(VolumeView volume) {
    Incident incident = context.incident;
    boolean survivors = volume.member().equals(context.survivor.name());
    Set<KeptDirectory> kept = new LinkedHashSet<>(volume.marks().kept());
    formerData(volume).forEach(name -> kept.add(new KeptDirectory(incident.id(), name)));
    int tries = survivors ? incident.restore().orElseThrow().number() : 1;
    for (int failed = 1; failed < tries; failed++) {
      kept.add(new KeptDirectory(incident.id(), Optional.of(incident.newDirectory(failed))));
    }
    Optional<MemberId> owner = survivors ? Optional.of(context.survivor.id()) : Optional.empty();
    return new VolumeMarks(
        context.newDirectory(), owner, List.copyOf(kept), volume.marks().cluster());
  }

  /**
   * The directories that may have writes which this rebuild loses. A backup can be older than the
   * data of a former member, and than what earlier rebuilds have kept.
   */
  private Stream<Optional<String>> formerData(VolumeView volume) {
    Stream<Optional<String>> lastUsed = Stream.of(context.known.dataDirectory());
    if (context.plan.backup().isEmpty()) {
      return lastUsed;
    }
    Stream<Optional<String>> earlier = volume.marks().kept().stream().map(KeptDirectory::directory);
    boolean ofVoter =
        context.known.voters().stream().anyMatch(one -> one.name().equals(volume.member()));
    boolean lost =
        ofVoter
            && !Origin.of(context.plan).hasOriginal()
            && !context.plan.unusableVolumes().contains(volume.uid());
    return lost ? earlier : Stream.concat(earlier, lastUsed);
  }

  /** If the quorum is back, nothing was lost, so no claim keeps anything for this incident. */
  Optional<Decision> unmarkVolumes() {
    if (context.isPastNoReturn() && !context.workload.volumes().isKnown()) {
      return context.mustBeKnown("The volumes", context.workload.volumes());
    }
    Predicate<KeptDirectory> ofOthers = kept -> !kept.incident().equals(context.incident.id());
    List<VolumeMark> marks =
        context.workload.volumes().value().orElse(List.of()).stream()
            .filter(volume -> !volume.marks().kept().stream().allMatch(ofOthers))
            .map(volume -> volume.keeping(ofOthers))
            .toList();
    String message = "The quorum is back. Removing the marks of this rebuild from the claims";
    return marks.isEmpty()
        ? Optional.empty()
        : context.act(new Action.MarkVolumes(marks), Reason.HEALED, message);
  }

  /** Points starting members to the directory, and lets none join with an empty disk. */
  Optional<Decision> pointMembers() {
    InitialCluster wanted = membership().in(context.newDirectory());
    Optional<InitialCluster> told = context.workload.told();
    if (told.equals(Optional.of(wanted))) {
      return Optional.empty();
    }
    String message =
        "Pointing members to "
            + directory()
            + (wanted.isSealed() ? "" : ", for the survivor alone");
    return context
        .at(Step.ADOPT)
        .mustBeKnown("The initial cluster", context.workload.initialCluster())
        .or(() -> adopt(new Action.WriteInitialCluster(told, wanted), message));
  }

  /** Only the survivor, as a new cluster, while it is to be forced and has its data. */
  private InitialCluster membership() {
    return context.toBeForced() && !context.volumeIsLost()
        ? new InitialCluster(InitialCluster.State.NEW, Map.of(context.survivor.name(), NOT_ITS_URL))
        : InitialCluster.sealed();
  }

  /** Points members back from the new directory to the former one. */
  Optional<Decision> pointBack(Reason reason) {
    Optional<InitialCluster> told = context.workload.told();
    Optional<String> made = context.incident.newDirectory();
    if (made.isPresent() && !context.workload.initialCluster().isKnown()) {
      return context.mustBeKnown("The initial cluster", context.workload.initialCluster());
    }
    Action write =
        new Action.WriteInitialCluster(
            told, InitialCluster.sealed().in(context.known.dataDirectory()));
    return made.isPresent() && told.flatMap(InitialCluster::directory).equals(made)
        ? context.act(write, reason, "Pointing members to their former directory again")
        : Optional.empty();
  }

  private Optional<Decision> start(Action start) {
    return context.runsSurvivorAlone()
        ? Optional.empty()
        : adopt(start, "Starting %s in %s".formatted(context.survivor.name(), directory()));
  }

  /** Deletes the restore pod, because no other pod may use the survivor's claim. */
  private Optional<Decision> discardPod() {
    return context
        .restorePod()
        .filter(pod -> !pod.terminating())
        .flatMap(pod -> pastNoReturn().discard(pod, Reason.ADOPTING, "it succeeded"));
  }

  private String directory() {
    return Words.directory(context.newDirectory());
  }

  private Optional<Decision> adopt(Action action, String message) {
    return pastNoReturn().act(action, Reason.ADOPTING, message);
  }

  private RebuildContext pastNoReturn() {
    boolean wasForced = context.incident.dataLoss().isPresent();
    RebuildContext next = context.at(wasForced ? Step.DISARM : Step.ADOPT);
    if (!context.isPastNoReturn()) {
      Source source = context.source();
      RestoreTry result =
          source.result(
              context.restorePod().orElseThrow(), context.incident.restore().orElseThrow());
      next = next.knowingSurvivor(source::adopted).noting(draft -> draft.restoring(result));
    }
    return next.noting(draft -> draft.passingNoReturn(context.now.seen().at()));
  }
}
