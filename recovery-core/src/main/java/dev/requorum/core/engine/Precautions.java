package dev.requorum.core.engine;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.internal.DeletedClaims;
import dev.requorum.core.internal.recovery.MissingPods;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Acts that are harmless at any time, and are done beside the action of a turn. So they do not wait
 * for a step of a rebuild, and one that fails holds up no recovery.
 */
record Precautions(Workload workload) {

  /** Keeps the volumes of deleted claims, and returns the observation with those that are kept. */
  Observation keepVolumes(Observation seen, RecoveryRecord record) {
    ClusterRef cluster = seen.goal().cluster();
    return seen.withKeptVolumes(
        new DeletedClaims(seen, record.lastKnown())
            .all().stream()
                .filter(one -> succeeds(() -> workload.keepVolume(cluster, one.claim(), one.uid())))
                .map(VolumeView::uid)
                .collect(Collectors.toSet()));
  }

  /** Reminds Kubernetes of the pods that the decision waits for, as far as that is due. */
  void retryPods(Observation seen, Decision decision) {
    if (decision.reason() == Reason.PODS_MISSING) {
      StatefulSetView set = seen.workload().statefulSet().value().orElseThrow().orElseThrow();
      MissingPods.lastRetry(decision.next().incident().orElseThrow(), seen.at())
          .ifPresent(due -> succeeds(() -> workload.retryPods(seen.goal().cluster(), set, due)));
    }
  }

  private static boolean succeeds(Supplier<Outcome> act) {
    try {
      return act.get().isDone();
    } catch (PortFailure triedAgainAtTheNextTurn) {
      return false;
    }
  }
}
