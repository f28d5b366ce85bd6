package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RestoreTry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when a rebuild does without the top-up, the draining of the WAL, or the end of sessions.
 */
record Extras(RebuildContext context) {

  /** For a human or a quota to catch up, from the first refusal of a try on. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /**
   * Orders all that the source asks for. If Kubernetes refuses that, waits, and then orders the
   * first smaller pod that it accepts. A rehearsal without an answer is no refusal.
   */
  Optional<Decision> orderAsMuchAsAccepted(RestoreTry tried) {
    RestoreOrder whole = context.source().order(tried);
    Optional<String> refusal = refusal(whole);
    if (refusal.isEmpty()) {
      return start(tried, whole);
    }
    RebuildContext waiting =
        (waitsAfterRefusal() ? context : withNewTimer()).noting(draft -> draft.restoring(tried));
    List<RestoreOrder> smaller = smallerThan(whole);
    Instant end = waiting.incident.progress().since().plus(PATIENCE);
    if (!smaller.isEmpty() && context.now.seen().at().isBefore(end)) {
      return waiting.hold(
          Reason.ACT_REFUSED,
          refused(
              refusal.get(),
              ". After a minute a smaller pod is tried, which may lose writes or keep sessions"));
    }
    for (RestoreOrder less : smaller) {
      if (refusal(less).isEmpty()) {
        return start(leavingOut(tried, whole, less), less);
      }
    }
    return waiting.block(Reason.ACT_REFUSED, refused(refusal.get(), ". Correct that"));
  }

  /** The timer of the step then shows the first refusal. */
  boolean waitsAfterRefusal() {
    return context.incident.reason() == Reason.ACT_REFUSED;
  }

  /** The wait must not use up the time that the pod and the readings get. */
  private Optional<Decision> start(RestoreTry tried, RestoreOrder order) {
    if (!waitsAfterRefusal()) {
      return new NewDirectory(context).start(tried, order);
    }
    return Words.unreadable(
            "Whether the restore pod is still refused", context.rehearsals.refusal(order))
        .flatMap(why -> context.hold(Reason.ACT_REFUSED, why))
        .or(() -> new NewDirectory(withNewTimer()).start(tried, order));
  }

  private RebuildContext withNewTimer() {
    return context.noting(draft -> draft.restartingStep(context.now.seen().at()));
  }

  private Optional<String> refusal(RestoreOrder order) {
    return context.rehearsals.refusal(order).value().flatMap(why -> why);
  }

  private static String refused(String why, String next) {
    return Words.around("The restore pod is refused: ", why, next);
  }

  /** The end of sessions is given up last, and the top-up first. */
  private static List<RestoreOrder> smallerThan(RestoreOrder whole) {
    return Stream.of(whole, whole.withoutDraining(), whole.withoutDraining().keepingLeases())
        .flatMap(order -> Stream.of(order, order.withoutTopUp()))
        .distinct()
        .skip(1)
        .toList();
  }

  private RestoreTry leavingOut(RestoreTry tried, RestoreOrder whole, RestoreOrder less) {
    String why = Words.around("its pod was refused: ", refusal(whole).orElseThrow(), "");
    RestoreTry noted = less.drains() == whole.drains() ? tried : tried.notDraining(why);
    return less.timeline().equals(whole.timeline()) ? noted : SurvivorTopUp.leavingOut(noted, why);
  }

  /** The try without the part that may be why it failed; empty if there is none. */
  static Optional<RestoreTry> afterFailure(RestoreView pod, RestoreTry tried) {
    if (SurvivorTopUp.fails(pod, tried)) {
      return Optional.of(SurvivorTopUp.leavingOut(tried, pod.detail()));
    }
    return drainFails(pod, tried) ? Optional.of(tried.notDraining(pod.detail())) : Optional.empty();
  }

  /** A pod that was killed once gets another chance. If it is killed again, draining may be why. */
  private static boolean drainFails(RestoreView pod, RestoreTry tried) {
    return pod.drains()
        && (pod.cause() == Cause.DRAIN_FAILED
            || (pod.cause() == Cause.OTHER && tried.number() > 1));
  }

  /**
   * The greatest TTL of the leases that this try is to end; empty if it keeps all. A lost write may
   * have taken or given up a lock, so the leases that are left say nothing about who holds it.
   */
  Optional<Duration> sessionsToEnd(RestoreTry tried) {
    return longestSession().filter(any -> context.mayLoseWrites(tried));
  }

  /**
   * Has a try repeated that kept the sessions because of a plan that has not come true. After a try
   * that was meant to end them, another one would not do better, and the log may have less by then.
   */
  Optional<Decision> mustHaveEndedSessions(RestoreView pod, RestoreTry tried) {
    RestoreTry result = context.source().result(pod, tried);
    boolean keptWrongly =
        longestSession().isPresent()
            && !context.mayLoseWrites(result)
            && result.endedSessions().isEmpty()
            && !result.kept().equals(Optional.of(Kept.ALL_ACKNOWLEDGED));
    return keptWrongly
        ? new NewDirectory(context)
            .repeat(pod, tried, "writes may be lost, so sessions have to end")
        : Optional.empty();
  }

  private Optional<Duration> longestSession() {
    return context.now.seen().goal().recovery().longestSession();
  }
}
