package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Unreadable;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreOrder.NewCluster;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates the directory in which the survivor starts, from its original data or a backup. A pod
 * that runs once does the work and only reads the original, so retries are safe. Each try has its
 * own directory, named after the incident id and the try number, which is recorded before the pod
 * is created. The complete directory is then named on the claims, which outlive the EtcdCluster,
 * and in the initial cluster.
 */
final class NewDirectory {

  /** After this many failures, another try needs a larger volume or a human. */
  private static final int TRIES = 3;

  private final RebuildContext context;
  private final String survivor;

  NewDirectory(RebuildContext context) {
    this.context = context;
    this.survivor = context.survivor().name();
  }

  /**
   * Restores or copies the survivor's data into it. Success is not recorded: the pod's state shows
   * it until the survivor runs.
   */
  Optional<Decision> make() {
    if (context.isPastNoReturn()) {
      return Optional.empty();
    }
    RebuildContext making = context.at(Step.RESTORE);
    if (!context.seen().restore().isKnown()) {
      return Unreadable.block("The restore pod", context.seen().restore()).map(making::decide);
    }
    Optional<RestoreView> pod = context.restorePod();
    Optional<RestoreTry> last = context.incident().restore();
    Optional<Decision> volume =
        context.startsFromBackup() ? mustHaveVolume(making) : Optional.empty();
    if (volume.isPresent()) {
      return volume;
    }
    if (pod.isEmpty()) {
      return order(making, last.filter(one -> !one.unusable()).orElseGet(this::next));
    }
    boolean isOurs = context.incident().newDirectory().equals(Optional.of(pod.get().directory()));
    boolean ranSince =
        isOurs && last.get().unusable() && pod.get().state() != RestoreView.State.FAILED;
    return isOurs && !ranSince && !pod.get().terminating()
        ? follow(making, pod.get(), last.get())
        : making.mustHaveNoRestorePod(
            ranSince ? "the survivor ran since" : "it belongs to another incident");
  }

  /** For a backup, a missing claim is made with the pod, and a useless one is deleted before. */
  private Optional<Decision> mustHaveVolume(RebuildContext making) {
    Optional<VolumeView> claim = context.volume();
    if (context.restorePod().isPresent()) {
      return claim.filter(found -> !found.isStranded()).isPresent()
          ? Optional.empty()
          : making
              .noting(IncidentDraft::outdatingDirectory)
              .mustHaveNoRestorePod("its volume is lost");
    }
    String message = "Waiting for the claim of %s to be deleted".formatted(survivor);
    if (claim.filter(VolumeView::terminating).isPresent()) {
      return making.holdBriefly(Reason.RESTORING, message);
    }
    return claim
        .filter(VolumeView::isStranded)
        .map(lost -> new Action.ReplaceVolume(survivor, lost.uid()))
        .flatMap(replace -> making.act(replace, Reason.RESTORING, message));
  }

  private RestoreTry next() {
    int number = context.incident().restore().map(RestoreTry::number).orElse(0) + 1;
    return new RestoreTry(number, capacity(), false);
  }

  private OptionalLong capacity() {
    return context.volume().map(VolumeView::capacity).orElseGet(OptionalLong::empty);
  }

  private Optional<Decision> order(RebuildContext making, RestoreTry tried) {
    String directory = context.incident().newDirectory(tried.number());
    boolean copies = context.plan().strategy() == Strategy.FORCE_NEW_CLUSTER;
    URI peerUrl = context.seen().goal().peerUrl(context.survivor().ordinal());
    RestoreOrder order =
        new RestoreOrder(
            survivor,
            context.volume().map(VolumeView::uid).orElse(""),
            context.record().lastKnown().dataDirectory(),
            directory,
            copies
                ? Optional.empty()
                : Optional.of(
                    new NewCluster(
                        "requorum-" + directory, peerUrl, context.plan().revisionBump())),
            context.plan().backup().map(Backup::name));
    return making
        .noting(draft -> draft.restoring(tried))
        .act(
            new Action.Restore(context.statefulSet(), order),
            Reason.RESTORING,
            "%s the data of %s into directory %s"
                .formatted(
                    copies ? "Copying" : "Restoring", Words.source(context.plan()), directory));
  }

  private Optional<Decision> follow(RebuildContext making, RestoreView pod, RestoreTry tried) {
    return switch (pod.state()) {
      case UNDER_WAY ->
          making.holdBriefly(
              Reason.RESTORING,
              "Waiting for pod %s to make directory %s%s"
                  .formatted(
                      pod.pod(),
                      pod.directory(),
                      pod.detail().isEmpty() ? "" : ": " + Words.quote(pod.detail())));
      case STALLED ->
          making.block(
              Reason.RESTORING,
              "Pod %s cannot start: %s. If its image is wrong, correct the StatefulSet and delete the pod"
                  .formatted(pod.pod(), Words.quote(pod.detail())));
      case FAILED -> failed(making, pod, tried);
      case SUCCEEDED -> Optional.empty();
    };
  }

  private Optional<Decision> failed(RebuildContext making, RestoreView pod, RestoreTry tried) {
    RebuildContext noted = making.noting(draft -> draft.restoring(tried.asUnusable()));
    boolean hasGrown =
        tried.capacity().isPresent()
            && capacity().isPresent()
            && capacity().getAsLong() > tried.capacity().getAsLong();
    return tried.number() < TRIES || hasGrown
        ? noted.act(
            new Action.DiscardRestore(pod.uid()),
            Reason.RESTORING,
            "Try %d to make a new directory failed and is repeated: %s"
                .formatted(tried.number(), Words.quote(pod.detail())))
        : noted.block(
            Reason.RESTORE_FAILED,
            "All %d tries to make a new directory failed: %s. Enlarge the claim, or correct the cause and delete pod %s"
                .formatted(tried.number(), Words.quote(pod.detail()), pod.pod()));
  }

  /**
   * Writes on each claim which directory is used and what is kept. All former data is kept, and
   * only the survivor has data in the new directory.
   */
  Optional<Decision> markVolumes() {
    if (context.incident().forcedInPlace()) {
      return Optional.empty();
    }
    List<VolumeMark> marks =
        context.seen().workload().volumes().value().orElseThrow().stream()
            .filter(volume -> !volume.terminating())
            .filter(volume -> !volume.marks().equals(marks(volume)))
            .map(volume -> new VolumeMark(volume.member(), volume.uid(), marks(volume)))
            .toList();
    return marks.isEmpty()
        ? Optional.empty()
        : pastNoReturn(
            new Action.MarkVolumes(marks),
            "Marking the volumes: %s is used, former data is kept"
                .formatted(Words.directory(context.newDirectory())));
  }

  private VolumeMarks marks(VolumeView volume) {
    boolean survivors = volume.member().equals(survivor);
    int tries = context.incident().restore().orElseThrow().number();
    Stream<Optional<String>> former =
        context.plan().backup().isPresent()
            ? Stream.empty()
            : Stream.of(context.record().lastKnown().dataDirectory());
    Stream<Optional<String>> failed =
        IntStream.range(1, survivors ? tries : 1)
            .mapToObj(number -> Optional.of(context.incident().newDirectory(number)));
    Stream<KeptDirectory> kept =
        Stream.concat(former, failed)
            .map(directory -> new KeptDirectory(context.incident().id(), directory));
    return new VolumeMarks(
        context.newDirectory(),
        survivors ? Optional.of(context.survivor().id()) : Optional.empty(),
        Stream.concat(volume.marks().kept().stream(), kept).distinct().toList(),
        volume.marks().cluster());
  }

  /** Points starting members to the directory, and lets none join with an empty disk. */
  Optional<Decision> pointMembers() {
    InitialCluster wanted = context.initialCluster();
    Fact<Optional<InitialCluster>> told = context.seen().workload().initialCluster();
    if (!told.isKnown()) {
      return Unreadable.block("The initial cluster", told).map(context.at(Step.ADOPT)::decide);
    }
    Optional<InitialCluster> now = told.value().orElseThrow();
    return now.equals(Optional.of(wanted))
        ? Optional.empty()
        : pastNoReturn(
            new Action.WriteInitialCluster(now, wanted),
            "Pointing members to %s%s"
                .formatted(
                    Words.directory(context.newDirectory()),
                    wanted.isSealed() ? "" : ", for the survivor alone"));
  }

  /** Starts the survivor in the directory with this action. */
  Optional<Decision> start(Action act) {
    return context.runsSurvivorAlone()
        ? Optional.empty()
        : pastNoReturn(
            act, "Starting %s in %s".formatted(survivor, Words.directory(context.newDirectory())));
  }

  /** Deletes the restore pod, because no other pod may use the survivor's claim. */
  Optional<Decision> discardPod() {
    return context
        .restorePod()
        .filter(pod -> !pod.terminating())
        .flatMap(
            pod ->
                pastNoReturn(
                    new Action.DiscardRestore(pod.uid()),
                    Words.deletingPod(pod.pod(), "it succeeded")));
  }

  /** Records the point of no return with an action that leads to the survivor's start. */
  private Optional<Decision> pastNoReturn(Action action, String message) {
    boolean wasForced = context.incident().dataLoss().isPresent();
    return context
        .at(wasForced ? Step.DISARM : Step.ADOPT)
        .onVolumeOfNow()
        .noting(draft -> draft.passingNoReturn(context.seen().at()))
        .act(action, Reason.ADOPTING, message);
  }
}
