package dev.requorum.resources.objects;

import dev.requorum.core.bootstrap.BootstrapStep;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Optional;

/** The result of creating or changing the objects of a cluster. */
public sealed interface Ensured {

  /**
   * The objects are as the manifest asks, or are left alone while the cluster is rebuilt.
   *
   * @param observedGeneration the last one that the controller of the StatefulSet had observed
   */
  record Done(Optional<String> urls, long observedGeneration) implements Ensured {
    public Done() {
      this(Optional.empty(), 0);
    }

    /**
     * Whether the StatefulSet was changed since. Until it is observed, no pod counts as outdated.
     */
    public boolean isBehind(Turn turn) {
      return turn.observation()
          .workload()
          .statefulSet()
          .value()
          .flatMap(set -> set)
          .filter(set -> set.generation() > observedGeneration)
          .isPresent();
    }
  }

  /** Another client changed an object at the same time. Try again at once. */
  record Overtaken() implements Ensured {}

  /** No member may start yet. Look again soon. */
  record Waiting(String why) implements Ensured {}

  /**
   * No member may start before this record is stored, which has what was read from former volumes.
   */
  record Surveyed(RecoveryRecord record) implements Ensured {}

  /** No member may start yet, because of {@code spec.bootstrap}. */
  record Bootstrapping(BootstrapStep.Hold hold) implements Ensured {}

  /** Why the manifest is not followed, and what a human can do about it. */
  record Refusal(Reason reason, String why) implements Ensured {

    /** Whether the operator changed no object. Otherwise the API server refused one. */
    public boolean leavesAlone() {
      return reason != Reason.ACT_REFUSED;
    }
  }

  /** Which URLs clients can use while the cluster moves to TLS; otherwise empty. */
  default Optional<String> urls() {
    return Optional.empty();
  }

  default Optional<Refusal> refusal() {
    return this instanceof Refusal refusal ? Optional.of(refusal) : Optional.empty();
  }
}
