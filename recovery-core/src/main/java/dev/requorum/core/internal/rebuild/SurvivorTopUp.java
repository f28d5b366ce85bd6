package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.TopUp;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether the survivor's data gets the later revisions of the continuous log. Only the log
 * of its own timeline qualifies, and the pod compares the revisions that both have. The log never
 * keeps a rebuild from succeeding: if it may be why a try does not, the next one does without.
 */
record SurvivorTopUp(RebuildContext context) {

  /** From the first try on: for the record of the log to be read, or an image to be pulled. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Waits a while if it is unknown whether there is a log. */
  Optional<Decision> mustKnowLog() {
    return context
        .now
        .seen()
        .log()
        .why()
        .filter(any -> isPatient() && !new Extras(context).waitsAfterRefusal())
        .flatMap(
            why ->
                context.holdBriefly(
                    Reason.RESTORING, Words.around("Looking for the continuous log: ", why, "")));
  }

  /** The try as it is ordered. What an earlier one knew of the log still counts. */
  RestoreTry withLog(RestoreTry tried) {
    return tried.toppingUp(tried.topUp().or(this::ownLog));
  }

  private Optional<TopUp> ownLog() {
    return context
        .now
        .seen()
        .log()
        .value()
        .flatMap(found -> found)
        .filter(log -> log.isOf(context.known.dataDirectory()))
        .map(log -> new TopUp(log.timeline(), log.revision(), Optional.empty()))
        .map(
            log ->
                context.plan.strategy() == Strategy.RESTORE
                    ? log
                    : log.leftOut("only the strategy Restore can use it"));
  }

  /** The log that this try is to read; empty if the plan loses nothing without it. */
  Optional<String> timeline(RestoreTry tried) {
    return usable(tried).filter(any -> context.mayLoseWrites(tried)).map(TopUp::timeline);
  }

  /** Whether a try that has succeeded must be repeated, because the plan has not come true. */
  boolean wasSkippedWrongly(RestoreTry result) {
    return usable(result).isPresent()
        && !context.mayLoseWrites(result)
        && !result.kept().equals(Optional.of(Kept.ALL_ACKNOWLEDGED));
  }

  /**
   * Whether a failed pod is a reason to do without the log. One that was killed gets another
   * chance.
   */
  static boolean fails(RestoreView pod, RestoreTry tried) {
    return pod.topsUp()
        && (pod.cause() == Cause.TOP_UP_FAILED
            || (pod.cause() == Cause.OTHER && tried.number() > 1));
  }

  /** Gives up a pod that lacks the operator's image, if it needs that only for the log. */
  Optional<Decision> stalled(RestoreView pod, RestoreTry tried) {
    boolean onlyForLog =
        pod.topsUp()
            && pod.replayed().isEmpty()
            && !pod.drains()
            && new Extras(context).sessionsToEnd(tried).isEmpty();
    return onlyForLog && !isPatient()
        ? context
            .noting(draft -> draft.restoring(leavingOut(tried, pod.detail()).asUnusable()))
            .discard(
                pod,
                Reason.RESTORING,
                "it cannot start, so the next one does without the continuous log")
        : Optional.empty();
  }

  static RestoreTry leavingOut(RestoreTry tried, String why) {
    return tried.toppingUp(tried.topUp().map(log -> log.leftOut(why)));
  }

  /** A try without the log has failed, too. So the log was not why, and gets another chance. */
  RestoreTry excused(RestoreTry failed) {
    return context.plan.strategy() == Strategy.RESTORE
        ? failed.toppingUp(failed.topUp().map(TopUp::triedAgain))
        : failed;
  }

  /** Adds what a pod that has succeeded got from the log, or why it got nothing. */
  RestoreTry result(RestoreView pod, RestoreTry tried) {
    Replayed replayed = pod.replayed().orElse(null);
    if (replayed == null) {
      return timeline(tried).isPresent()
          ? leavingOut(tried, "no pod could be made that reads it")
          : tried;
    }
    if (replayed.receivedAt().isEmpty()) {
      return replayed
          .stoppedBy()
          .map(why -> leavingOut(tried, why))
          .orElseGet(() -> tried.replaying(pod.replayed().filter(same -> same.revision() > 0)));
    }
    RestoreTry later = tried.replaying(pod.replayed());
    return replayed.replacedFrom().isPresent()
        ? later
            .notDraining("its end differs from the continuous log, so it was never committed")
            .keeping(Optional.empty())
        : later;
  }

  private static Optional<TopUp> usable(RestoreTry tried) {
    return tried.topUp().filter(log -> log.whyNot().isEmpty());
  }

  private boolean isPatient() {
    return context.now.seen().at().isBefore(context.incident.progress().since().plus(PATIENCE));
  }
}
