package dev.requorum.core.internal.rebuild;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.record.RestoreTry;
import java.util.Optional;

/** What follows a try that failed: another try, or a human. */
record FailedRestore(RebuildContext context, RestoreView pod, RestoreTry tried) {

  /** Repeats the try, or blocks after the last one. */
  Optional<Decision> next() {
    return repeat(/* hasAnotherPlace= */ false).or(this::block);
  }

  /**
   * Empty after the last try.
   *
   * @param hasAnotherPlace whether the next try would read the data from another place
   */
  Optional<Decision> repeat(boolean hasAnotherPlace) {
    RestoreTry spent = tried.asUnusable();
    Optional<RestoreTry> withLess = Extras.afterFailure(pod, spent);
    if (tried.number() < NewDirectory.TRIES
        || withLess.isPresent()
        || hasGrown()
        || hasAnotherPlace) {
      String failed = "Try %d to make a new directory failed and is repeated: ";
      String message = Words.around(failed.formatted(tried.number()), pod.detail(), "");
      return context
          .noting(draft -> draft.restoring(withLess.orElse(spent)))
          .act(new Action.DiscardRestore(pod.uid()), Reason.RESTORING, message);
    }
    return Optional.empty();
  }

  Optional<Decision> block() {
    String failed = "All %d tries to make a new directory failed: ".formatted(tried.number());
    return context
        .noting(draft -> draft.restoring(new SurvivorTopUp(context).excused(tried.asUnusable())))
        .block(Reason.RESTORE_FAILED, Words.around(failed, pod.detail(), toDo()));
  }

  private String toDo() {
    return pod.cause() == Cause.VOLUME_FULL
        ? ". Enlarge the claim, or make room on it and delete pod " + pod.pod()
        : ". Correct that, and delete pod " + pod.pod();
  }

  private boolean hasGrown() {
    return context.capacity().orElse(0) > tried.capacity().orElse(Long.MAX_VALUE);
  }
}
