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
  static final int TRIES = 3;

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
      return claim.filter(found -> !found.isStranded() && !found.terminating()).isPresent()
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
    if (context.incident.hasUnusablePlan()) {
      String message =
          "The restore pod was deleted, so all backups are tried again, the newest first";
      return new AbandonedSurvivor(context).abandon(Reason.BACKUP_UNUSABLE, message);
    }
    return new SurvivorTopUp(context).mustKnowLog().or(this::orderTry);
  }

  private Optional<Decision> orderTry() {
    SurvivorTopUp log = new SurvivorTopUp(context);
    Optional<RestoreTry> last = context.incident.restore();
    RestoreTry first = new RestoreTry(1, context.capacity(), false);
    RestoreTry next =
        last.map(one -> one.next(context.capacity()))
            .orElse(context.plan.drains() ? first.draining() : first);
    RestoreTry tried = log.withLog(last.filter(one -> !one.unusable()).orElse(next));
    String directory = context.incident.newDirectory(tried.number());
    boolean copies = context.plan.strategy() == Strategy.FORCE_NEW_CLUSTER;
    RestoreOrder order =
        new RestoreOrder(
            context.survivor.name(),
            context.volume().map(VolumeView::uid).orElse(""),
            context.known.dataDirectory(),
            directory,
            copies ? Optional.empty() : Optional.of(newCluster(directory)),
            context.backupFile(tried),
            tried.drains(),
            Sessions.toEnd(context, tried),
            log.timeline(tried),
            context.isRequested()
                ? OptionalLong.of(context.survivor.revision())
                : OptionalLong.empty());
    String message =
        "%s the data of %s into directory %s"
            .formatted(copies ? "Copying" : "Restoring", context.plan.source(), directory);
    return context
        .noting(draft -> draft.restoring(tried))
        .act(new Action.Restore(context.statefulSet, order), Reason.RESTORING, message);
  }

  private NewCluster newCluster(String directory) {
    URI peerUrl = context.now.seen().goal().peerUrl(context.survivor.ordinal());
    return new NewCluster("requorum-" + directory, peerUrl, context.plan.revisionBump());
  }

  private Optional<Decision> follow(RestoreView pod) {
    if (!context.incident.newDirectory().equals(Optional.of(pod.directory()))) {
      return context.mustHaveNoRestorePod("it belongs to another incident");
    }
    RestoreTry tried = context.incident.restore().orElseThrow();
    RestoreView.State state = FailedRestore.stateOfTry(context, pod);
    if (pod.terminating() || (tried.unusable() && state != RestoreView.State.FAILED)) {
      return context.mustHaveNoRestorePod(
          context.startsFromBackup() ? "its try was given up" : "the survivor ran since");
    }
    return switch (state) {
      case UNDER_WAY ->
          pod.isUnschedulable() ? new UnscheduledRestore(context, pod, tried).next() : waitFor(pod);
      case STALLED -> new SurvivorTopUp(context).stalled(pod, tried).or(() -> stalled(pod));
      case FAILED -> new FailedRestore(context, pod, tried).next();
      case SUCCEEDED -> new WholeLog(context, pod, tried).check();
    };
  }

  private Optional<Decision> stalled(RestoreView pod) {
    return context.block(
        Reason.RESTORING,
        "Pod %s cannot start: %s. If its image is wrong, correct the StatefulSet and delete the pod"
            .formatted(pod.pod(), Words.quote(pod.detail())));
  }

  private Optional<Decision> waitFor(RestoreView pod) {
    String waiting =
        "Waiting for pod %s to make directory %s".formatted(pod.pod(), pod.directory());
    return context.holdBriefly(
        Reason.RESTORING,
        pod.detail().isEmpty() ? waiting : Words.around(waiting + ": ", pod.detail(), ""));
  }
}
