package dev.requorum.core.internal.fence;

import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.LossEvidence;
import java.util.List;

/**
 * Somebody may have scaled the StatefulSet between two looks, and any member may have had a pod.
 */
public record UnseenScaling(StatefulSetView set, LossEvidence evidence) {

  boolean isPossible() {
    List<String> expected = evidence.statefulSetVersions();
    return !expected.isEmpty() && !expected.contains(current());
  }

  LossEvidence expectingNoChange() {
    return evidence.withStatefulSetVersions(List.of(current()));
  }

  /** The operator is about to resize it, which may fail. */
  public LossEvidence expecting(OrdinalWindow next) {
    return evidence.withStatefulSetVersions(
        List.of(current(), version(set.generation() + 1, next)));
  }

  private String current() {
    return version(set.generation(), set.window());
  }

  private String version(long generation, OrdinalWindow window) {
    return set.uid() + "/" + generation + "/" + window.replicas();
  }
}
