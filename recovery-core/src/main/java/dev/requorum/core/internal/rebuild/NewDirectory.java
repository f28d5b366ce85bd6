package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreOrder.NewCluster;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Strategy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Creates the directory in which the survivor starts, from its original data or a backup. A pod
 * that runs once does the work and only reads the original, so retries are safe. Each try has its
 * own directory, named after the incident id and the try number, which is recorded before the pod
 * is created.
 */
record NewDirectory(RebuildContext context) {

  /** After this many failures, another try needs a larger volume or a human. */
  static final int TRIES = 3;

  /** Readings that are ordered again and again must not hold a rebuild for ever. */
  private static final Duration LATEST_READING = Duration.ofMinutes(10);

  /** Success is not recorded: the pod's state shows it until the survivor runs. */
  Optional<Decision> make() {
    if (context.isPastNoReturn()) {
      return Optional.empty();
    }
    return first(
        () -> context.mustBeKnown("The restore pod", context.now.seen().restore()),
        context.source()::beforeOrder,
        () -> context.restorePod().map(this::follow).orElseGet(this::orderTry));
  }

  private Optional<Decision> orderTry() {
    Optional<RestoreTry> last = context.incident.restore();
    RestoreTry first = new RestoreTry(1, context.capacity(), false);
    RestoreTry next =
        last.map(one -> one.next(context.capacity()))
            .orElse(context.plan.drains() ? first.draining() : first);
    RestoreTry tried = context.source().prepared(last.filter(one -> !one.unusable()).orElse(next));
    return new Extras(context).orderAsMuchAsAccepted(tried);
  }

  Optional<Decision> start(RestoreTry tried, RestoreOrder order) {
    String message =
        "%s the data of %s into directory %s"
            .formatted(
                order.newCluster().isEmpty() ? "Copying" : "Restoring",
                context.plan.source(),
                order.directory());
    return context
        .noting(draft -> draft.restoring(tried))
        .act(new Action.Restore(context.statefulSet, order), Reason.RESTORING, message);
  }

  /** Completes what a source orders with the parts that all orders share. */
  RestoreOrder order(
      RestoreTry tried,
      Optional<String> backup,
      Optional<String> timeline,
      OptionalLong upToRevision) {
    String directory = context.incident.newDirectory(tried.number());
    boolean copies = context.plan.strategy() == Strategy.FORCE_NEW_CLUSTER;
    return new RestoreOrder(
        context.survivor.name(),
        context.volume().map(VolumeView::uid).orElse(""),
        context.known.dataDirectory(),
        directory,
        copies ? Optional.empty() : Optional.of(newCluster(directory)),
        backup,
        tried.drains(),
        new Extras(context).sessionsToEnd(tried),
        timeline,
        upToRevision);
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
    Source source = context.source();
    RestoreView.State state = source.state(pod);
    if (pod.terminating() || (tried.unusable() && state != RestoreView.State.FAILED)) {
      return context.mustHaveNoRestorePod(source.whyUnusable());
    }
    return switch (state) {
      case UNDER_WAY -> pod.isUnschedulable() ? source.unscheduled(pod, tried) : waitFor(pod);
      case STALLED -> new SurvivorTopUp(context).stalled(pod, tried).or(() -> stalled(pod));
      case FAILED -> source.failed(pod, tried);
      case SUCCEEDED -> source.check(pod, tried).or(new Fence(context)::mustHaveEnded);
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
    return context.awaitPod(
        Reason.RESTORING,
        pod.detail().isEmpty() ? waiting : Words.around(waiting + ": ", pod.detail(), ""));
  }

  /**
   * Waits for the readings of the stopped disks, for so long from the first try on. A reading that
   * was ordered later, as after a change of the operator, gets as long.
   */
  Optional<Decision> mustHaveReadings(Duration patience) {
    List<String> unread = context.now.disks().beingRead();
    Instant firstTry = context.incident.progress().since();
    boolean waits =
        Stream.concat(Stream.of(firstTry), context.now.disks().starts())
            .filter(start -> start.isBefore(firstTry.plus(LATEST_READING)))
            .anyMatch(start -> context.now.seen().at().isBefore(start.plus(patience)));
    return !unread.isEmpty() && waits
        ? context.awaitPod(
            Reason.READING_DISKS,
            "Reading the disks of %s, now that no member can run".formatted(Messages.names(unread)))
        : Optional.empty();
  }

  /** Gives up a try that has succeeded, so that another one follows. */
  Optional<Decision> repeat(RestoreView pod, RestoreTry tried, String why) {
    return context
        .noting(draft -> draft.restoring(tried.asUnusable()))
        .discard(pod, Reason.RESTORING, why);
  }
}
