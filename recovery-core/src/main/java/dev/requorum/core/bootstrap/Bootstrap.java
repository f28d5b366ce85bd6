package dev.requorum.core.bootstrap;

import static dev.requorum.ports.bootstrap.BootstrapAct.CREATE_CLAIM;
import static dev.requorum.ports.bootstrap.BootstrapAct.CREATE_POD;
import static dev.requorum.ports.bootstrap.BootstrapAct.DELETE_CLAIM;
import static dev.requorum.ports.bootstrap.BootstrapAct.DELETE_POD;
import static dev.requorum.ports.bootstrap.BootstrapAct.MARK_RESTORED;
import static dev.requorum.ports.bootstrap.BootstrapAct.RESERVE_CLAIM;

import dev.requorum.core.bootstrap.BootstrapStep.Hold;
import dev.requorum.core.bootstrap.BootstrapStep.Start;
import dev.requorum.ports.Reason;
import dev.requorum.ports.bootstrap.BootstrapAct;
import dev.requorum.ports.bootstrap.BootstrapView;
import dev.requorum.ports.bootstrap.BootstrapView.ClaimState;
import dev.requorum.ports.bootstrap.BootstrapView.Pod;
import dev.requorum.ports.bootstrap.BootstrapView.PodState;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import dev.requorum.ports.bootstrap.FirstData;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what a new cluster starts with: the data that {@code spec.bootstrap} names, the data on
 * its claims, or nothing.
 *
 * <p>It never restores beside data, except a copy that the manifest names. It deletes only a claim
 * that the operator made and no member has used, and only the cluster's own pod. How a bootstrap
 * ended is in the status before the pod that shows it is deleted, and restored data is marked on
 * its claim before the status reports it.
 */
public final class Bootstrap {

  /** What the status says if the manifest got {@code spec.bootstrap} after the members started. */
  public static final String TOO_LATE =
      "spec.bootstrap has no effect, because the cluster has data already";

  private static final Duration BETWEEN_TRIES = Duration.ofMinutes(1);
  private static final String RESTORING = "Restoring the data that spec.bootstrap names";

  private final BootstrapView seen;
  private final ClaimState claim;
  private final Optional<Pod> ownPod;

  private Bootstrap(BootstrapView seen) {
    this.seen = seen;
    this.claim = seen.claim().state();
    this.ownPod = seen.pod().filter(pod -> pod.state() != PodState.FOREIGN);
  }

  /** Returns the next step. It can be asked again at any moment, also between two of its acts. */
  public static BootstrapStep decide(BootstrapView seen) {
    return new Bootstrap(seen).next();
  }

  /** Whether all members of the cluster were healthy once, or it has an incident. */
  public static boolean hasLived(RecoveryRecord record) {
    return record.lastKnown().bootstrapped() || record.ongoing().isPresent();
  }

  /**
   * Observes, decides and acts once, before the objects of the members are created. Returns whether
   * the members may start. A cluster that has lived gets no first data, even if all its volumes are
   * lost: that is for a recovery, which reports what is lost.
   */
  public static BootstrapStep.Next advance(FirstData cluster, RecoveryRecord record) {
    if (hasLived(record)) {
      return new Start();
    }
    BootstrapStep step = decide(cluster.observe());
    step.acts().forEach(cluster::perform);
    return step.next();
  }

  /**
   * Whether a cluster that has lived is known to have begun without restored data, which is never
   * at the top of a volume. A directory tells nothing: a rebuild makes one, too.
   */
  public static boolean restoredNothing(LastKnown known) {
    return known.bootstrapped() && known.dataDirectory().isEmpty();
  }

  private BootstrapStep next() {
    if (claim == ClaimState.RESTORED) {
      return seen.source().isPresent() ? restored() : start();
    }
    if (claim == ClaimState.OUTDATED || claim == ClaimState.GOING) {
      return replaceClaim();
    }
    if (seen.source().isEmpty()) {
      return startWithout();
    }
    if (seen.source().get() == Source.COPY) {
      String why = "spec.bootstrap.volumes needs claim %s, with a copy of a member's data";
      return claim == ClaimState.USED || claim == ClaimState.UNUSED
          ? restore()
          : stuck(Reason.INVALID_SPEC, why.formatted(seen.claim().name()));
    }
    if (!seen.claimsWithData().isEmpty()) {
      String why = "spec.bootstrap is ignored, because claim %s was there before and may have data";
      return end(
          Reason.BOOTSTRAP_IGNORED, why.formatted(seen.claimsWithData().get(0)), startWithout());
    }
    return claim == ClaimState.UNUSED ? waiting(RESTORING, RESERVE_CLAIM) : restore();
  }

  private BootstrapStep restore() {
    if (seen.pod().isEmpty()) {
      return waiting(RESTORING, claim == ClaimState.MISSING ? CREATE_CLAIM : CREATE_POD);
    }
    Pod pod = seen.pod().get();
    if (claim == ClaimState.MISSING && ownPod.isPresent()) {
      return replace(pod); // what it restored went with the claim
    }
    return switch (pod.state()) {
      case FOREIGN -> stuck(Reason.NAME_TAKEN, pod.words());
      case OUTDATED -> replace(pod);
      case UNDER_WAY ->
          waiting(
              pod.words().isEmpty()
                  ? RESTORING
                  : "Pod %s does not start: %s".formatted(pod.name(), pod.words()));
      case SUCCEEDED -> waiting(RESTORING, MARK_RESTORED);
      case NEVER_BACKED_UP ->
          seen.source().equals(Optional.of(Source.BACKUP_OR_EMPTY))
              ? end(Reason.STARTED_EMPTY, "The cluster began empty: " + pod.words(), startWithout())
              : failed(Reason.SNAPSHOT_MISSING, pod);
      case SNAPSHOT_MISSING -> failed(Reason.SNAPSHOT_MISSING, pod);
      case SNAPSHOT_UNUSABLE -> failed(Reason.SNAPSHOT_UNUSABLE, pod);
      case CLAIM_TOO_SMALL -> failed(Reason.CLAIM_TOO_SMALL, pod);
      case FAILED -> failed(Reason.BOOTSTRAP_FAILED, pod);
    };
  }

  private BootstrapStep restored() {
    String data =
        ownPod
            .filter(pod -> pod.state() == PodState.SUCCEEDED)
            .map(Pod::words)
            .orElse("the data that spec.bootstrap named");
    return end(Reason.DATA_RESTORED, "The cluster began with " + data, start());
  }

  private static BootstrapStep failed(Reason reason, Pod pod) {
    String why = "spec.bootstrap failed: " + pod.words();
    return pod.age().compareTo(BETWEEN_TRIES) > 0
        ? stuck(reason, why, DELETE_POD)
        : stuck(reason, why);
  }

  /** Takes the last step once the status says how the bootstrap ended. */
  private BootstrapStep end(Reason reason, String message, BootstrapStep last) {
    return seen.reported().equals(Optional.of(reason)) ? last : hold(reason, message, false);
  }

  /** Gives up a try. What it wrote may fill the claim. */
  private BootstrapStep startWithout() {
    if (claim == ClaimState.UNUSED && ownPod.isPresent()) {
      // Without the pod, nothing else would show that a claim with a volume has no data.
      return waiting("Giving up the data that spec.bootstrap named", RESERVE_CLAIM);
    }
    return claim == ClaimState.RESERVED && ownPod.filter(Pod::hasWritten).isPresent()
        ? replaceClaim()
        : start();
  }

  private BootstrapStep start() {
    return new BootstrapStep(deletePod().toList(), new Start());
  }

  private BootstrapStep replaceClaim() {
    String why = "Replacing claim %s, which no member has used".formatted(seen.claim().name());
    Stream<BootstrapAct> deleteClaim =
        claim == ClaimState.GOING ? Stream.empty() : Stream.of(DELETE_CLAIM);
    // A claim stays while a pod uses it.
    return waiting(why, Stream.concat(deleteClaim, deletePod()).toArray(BootstrapAct[]::new));
  }

  private Stream<BootstrapAct> deletePod() {
    return ownPod.stream().map(pod -> DELETE_POD);
  }

  private static BootstrapStep replace(Pod pod) {
    return waiting("Waiting until pod %s is deleted".formatted(pod.name()), DELETE_POD);
  }

  private static BootstrapStep waiting(String message, BootstrapAct... acts) {
    return hold(Reason.BOOTSTRAPPING, message, false, acts);
  }

  private static BootstrapStep stuck(Reason reason, String message, BootstrapAct... acts) {
    return hold(reason, message, true, acts);
  }

  private static BootstrapStep hold(
      Reason reason, String message, boolean stuck, BootstrapAct... acts) {
    return new BootstrapStep(List.of(acts), new Hold(reason, message, stuck));
  }
}
