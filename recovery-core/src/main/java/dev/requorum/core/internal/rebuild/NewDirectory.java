package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.IncidentDraft;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreOrder.NewCluster;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Strategy;
import java.net.URI;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Creates the directory in which the survivor starts, from its original data or a backup. A pod
 * that runs once does the work and only reads the original, so retries are safe. Each try has its
 * own directory, named after the incident id and the try number, which is recorded before the pod
 * is created.
 */
record NewDirectory(RebuildContext context) {

  /** After this many failures, another try needs a larger volume or a human. */
  private static final int TRIES = 3;

  /** Success is not recorded: the pod's state shows it until the survivor runs. */
  Optional<Decision> make() {
    if (context.isPastNoReturn()) {
      return Optional.empty();
    }
    return first(
        () -> context.mustBeKnown("The restore pod", context.now.seen().restore()),
        () -> context.startsFromBackup() ? mustHaveVolume() : Optional.empty(),
        () -> context.restorePod().map(this::follow).orElseGet(this::order));
  }

  /** For a backup, a missing claim is made with the pod, and a useless one is deleted before. */
  private Optional<Decision> mustHaveVolume() {
    Optional<VolumeView> claim = context.volume();
    if (context.restorePod().isPresent()) {
      return claim.filter(found -> !found.isStranded()).isPresent()
          ? Optional.empty()
          : context
              .noting(IncidentDraft::outdatingDirectory)
              .mustHaveNoRestorePod("its volume is lost");
    }
    String message = "Waiting for the claim of %s to be deleted".formatted(context.survivor.name());
    if (claim.filter(VolumeView::terminating).isPresent()) {
      return context.holdBriefly(Reason.RESTORING, message);
    }
    return claim
        .filter(VolumeView::isStranded)
        .map(lost -> new Action.ReplaceVolume(context.survivor.name(), lost.uid()))
        .flatMap(replace -> context.act(replace, Reason.RESTORING, message));
  }

  private Optional<Decision> order() {
    Optional<RestoreTry> last = context.incident.restore();
    RestoreTry next = new RestoreTry(last.map(RestoreTry::number).orElse(0) + 1, capacity(), false);
    RestoreTry tried = last.filter(one -> !one.unusable()).orElse(next);
    String directory = context.incident.newDirectory(tried.number());
    boolean copies = context.plan.strategy() == Strategy.FORCE_NEW_CLUSTER;
    RestoreOrder order =
        new RestoreOrder(
            context.survivor.name(),
            context.volume().map(VolumeView::uid).orElse(""),
            context.known.dataDirectory(),
            directory,
            copies ? Optional.empty() : Optional.of(newCluster(directory)),
            context.plan.backup().map(Backup::name));
    String message =
        "%s the data of %s into directory %s"
            .formatted(copies ? "Copying" : "Restoring", Words.source(context.plan), directory);
    return context
        .noting(draft -> draft.restoring(tried))
        .act(new Action.Restore(context.statefulSet, order), Reason.RESTORING, message);
  }

  private NewCluster newCluster(String directory) {
    URI peerUrl = context.now.seen().goal().peerUrl(context.survivor.ordinal());
    return new NewCluster("requorum-" + directory, peerUrl, context.plan.revisionBump());
  }

  private OptionalLong capacity() {
    return context.volume().map(VolumeView::capacity).orElseGet(OptionalLong::empty);
  }

  private Optional<Decision> follow(RestoreView pod) {
    if (!context.incident.newDirectory().equals(Optional.of(pod.directory()))) {
      return context.mustHaveNoRestorePod("it belongs to another incident");
    }
    RestoreTry tried = context.incident.restore().orElseThrow();
    if (pod.terminating() || (tried.unusable() && pod.state() != RestoreView.State.FAILED)) {
      return context.mustHaveNoRestorePod("the survivor ran since");
    }
    String detail = Words.quote(pod.detail());
    return switch (pod.state()) {
      case UNDER_WAY ->
          context.holdBriefly(
              Reason.RESTORING,
              "Waiting for pod %s to make directory %s%s"
                  .formatted(pod.pod(), pod.directory(), detail.isEmpty() ? "" : ": " + detail));
      case STALLED ->
          context.block(
              Reason.RESTORING,
              "Pod %s cannot start: %s. If its image is wrong, correct the StatefulSet and delete the pod"
                  .formatted(pod.pod(), detail));
      case FAILED -> failed(pod, tried);
      case SUCCEEDED -> Optional.empty();
    };
  }

  private Optional<Decision> failed(RestoreView pod, RestoreTry tried) {
    RebuildContext noted = context.noting(draft -> draft.restoring(tried.asUnusable()));
    boolean hasGrown = capacity().orElse(0) > tried.capacity().orElse(Long.MAX_VALUE);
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
}
