package dev.requorum.core.bootstrap;

import dev.requorum.core.volumes.CopiedData;
import dev.requorum.ports.Reason;
import dev.requorum.ports.bootstrap.BootstrapAct;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a member may start on a claim that was there before its cluster. An etcd that
 * runs on a copy of another cluster's volume takes part in the original. So a pod first reads whose
 * data it is.
 *
 * @param claimIsGoing whether the claim is being deleted
 * @param words whose the pod is, which cluster the data is a copy of, or why the pod failed
 */
public record DataCheck(
    String claim, boolean claimIsGoing, String pod, Result result, String words) {

  /** Directories are named after the time of a loss and counters: 20261125-034918-2-10. */
  private static final Comparator<String> BY_AGE =
      Comparator.comparing(
          name -> name.split("-", -1),
          (one, other) ->
              Arrays.compare(
                  one,
                  other,
                  Comparator.comparingInt(String::length)
                      .thenComparing(Comparator.naturalOrder())));

  /** What the pod has found. */
  public enum Result {
    NO_POD,
    /** A pod of another owner has its name. */
    NAME_TAKEN,
    UNDER_WAY,
    /** It has listed the data. {@link FormerCluster} decides on that of all claims. */
    OWN_DATA,
    COPIED,
    FAILED
  }

  /** Of the directories that such claims name, the one that the members start in. */
  public static Optional<String> newest(Collection<String> directories) {
    return directories.stream().max(BY_AGE);
  }

  /** Returns the next step. Its acts create or delete the pod. */
  public BootstrapStep decide() {
    if (claimIsGoing && result != Result.NAME_TAKEN) {
      // The pod would keep the claim.
      var acts =
          result == Result.NO_POD ? List.<BootstrapAct>of() : List.of(BootstrapAct.DELETE_POD);
      return waiting("Waiting until claim %s is deleted".formatted(claim), acts);
    }
    String reading =
        "Waiting until pod %s has read whose data is on claim %s".formatted(pod, claim);
    return switch (result) {
      case NO_POD -> waiting(reading, List.of(BootstrapAct.CREATE_POD));
      case NAME_TAKEN -> stuck(Reason.NAME_TAKEN, words);
      case UNDER_WAY -> waiting(reading, List.of());
      case OWN_DATA -> new BootstrapStep(List.of(), new BootstrapStep.Start());
      case COPIED -> stuck(Reason.COPIED_VOLUMES, CopiedData.advice(words));
      case FAILED ->
          stuck(
              Reason.EVIDENCE_INCOMPLETE,
              "It is unknown whose data is on claim %s: %s. To try again, delete pod %s"
                  .formatted(claim, words, pod));
    };
  }

  private static BootstrapStep waiting(String message, List<BootstrapAct> acts) {
    return new BootstrapStep(acts, new BootstrapStep.Hold(Reason.BOOTSTRAPPING, message, false));
  }

  private static BootstrapStep stuck(Reason reason, String message) {
    return new BootstrapStep(List.of(), new BootstrapStep.Hold(reason, message, true));
  }
}
