package dev.requorum.core.internal.growth;

import static dev.requorum.core.internal.NextStep.act;
import static dev.requorum.core.internal.NextStep.first;
import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.fence.AdmittedPods;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Adds one learner at a time, lets it join, and promotes it once it has caught up and its claim was
 * seen. The claim is needed to detect later that the voter lost its data.
 */
record Learners(GrowthContext context, Seal seal, LostVolumes lostVolumes) {

  /** After this many restarts a pod backs off for 40 s or more; a new pod for 10 s. */
  private static final int RESTARTS_BEFORE_LONG_WAITS = 2;

  /** Removes a learner beyond the desired size, running or not. */
  Optional<NextStep> removeSurplus() {
    for (Member member : context.ours) {
      if (member.learner() && context.ordinal(member) >= context.size) {
        String message =
            "Removing learner %s, which is not wanted any more".formatted(member.podName());
        return Optional.of(act(new Action.Remove(member.id()), Reason.REMOVING_MEMBER, message));
      }
    }
    return Optional.empty();
  }

  /** Starts or promotes the current learner. */
  Optional<NextStep> bringUp() {
    return context.ours.stream().filter(Member::learner).findFirst().map(this::bringUp);
  }

  private NextStep bringUp(Member learner) {
    String pod = learner.podName();
    Optional<MemberStatus> status =
        context.seen.etcd().status(pod).filter(own -> own.id().equals(learner.id()));
    if (status.isPresent() || context.servesPeersOnly(pod)) {
      return promote(learner, status);
    }
    if (!context.mayHaveStarted(learner.id())) {
      return start(learner);
    }
    // With its ticket it could join on a new volume, and vote by the time that it is removed.
    return lostVolumes
        .replace(learner)
        .map(removal -> seal.close().orElse(removal))
        .orElseGet(() -> context.wasSeen(learner.id()) ? runAgain(learner) : resume(learner));
  }

  /**
   * A learner gets only one ticket. Once that is taken back, its promotion may be under way, and a
   * voter with a ticket could come back with an empty disk.
   */
  private NextStep resume(Member learner) {
    String pod = learner.podName();
    if (!context.workload.initialCluster().isKnown()
        || AdmittedPods.hasTicket(pod, context.workload)) {
      return start(learner);
    }
    return context.workload.pod(pod).filter(Learners::waitsLong).isPresent()
        ? GrowthContext.replace(
            new Action.Remove(learner.id()), pod, "it does not start, and its ticket is used")
        : runAgain(learner);
  }

  private NextStep runAgain(Member learner) {
    String pod = learner.podName();
    String silent = "Learner %s does not answer: %s".formatted(pod, whySilent(learner));
    return run(learner, "Running learner %s again".formatted(pod))
        .orElse(hold(Reason.MEMBER_UNHEALTHY, silent));
  }

  private Optional<NextStep> run(Member learner, String message) {
    OrdinalWindow window = context.statefulSet.window().including(context.ordinal(learner));
    return GrowthContext.run(context.statefulSet, window, message);
  }

  private NextStep start(Member learner) {
    String pod = learner.podName();
    boolean runs = context.statefulSet.window().contains(context.ordinal(learner));
    boolean hasClaim = runs || context.hasItsVolume(learner);
    return first(
            () -> listedElsewhere(learner),
            () -> lostVolumes.replaceClaim(pod),
            () ->
                hasClaim
                    ? Optional.empty()
                    : new FormerVolume(context, pod).prepareFor(learner.id()),
            () -> seal.admit(learner),
            () -> run(learner, "Starting learner " + pod))
        .orElseGet(() -> waitForStart(learner));
  }

  /** etcd starts a new member only under the URL that it was added with. */
  private Optional<NextStep> listedElsewhere(Member learner) {
    String why = "its URL is %s now".formatted(context.peerUrl(learner));
    return context.isListedAtItsUrl(learner)
        ? Optional.empty()
        : Optional.of(
            GrowthContext.replace(new Action.Remove(learner.id()), learner.podName(), why));
  }

  /**
   * If another member answers in the learner's pod, its claim came with data, or it joined through
   * a member from before a rebuild that still ran.
   */
  private NextStep waitForStart(Member learner) {
    String pod = learner.podName();
    Optional<String> other = answeringInstead(pod);
    if (other.isPresent()) {
      String claim = context.workload.volume(pod).map(volume -> " " + volume.claim()).orElse("");
      return hold(
          Reason.MEMBER_UNHEALTHY,
          "Learner %s cannot start, since its claim%s has data of %s. Put that volume aside"
              .formatted(pod, claim, other.get()));
    }
    if (context.workload.pod(pod).filter(Learners::waitsLong).isPresent()) {
      return hold(
          Reason.MEMBER_UNHEALTHY,
          "Learner %s does not start: %s. If its data is the cause, put its volume aside"
              .formatted(pod, Words.quote(context.workload.whyDown(pod))));
    }
    String message = "Waiting for learner %s to start: %s".formatted(pod, whySilent(learner));
    return hold(Reason.STARTING_LEARNER, message)
        .awaitingPodIf(context.workload.pod(pod).filter(PodView::running).isEmpty());
  }

  private Optional<String> answeringInstead(String pod) {
    EtcdView etcd = context.seen.etcd();
    return etcd.status(pod)
        .map(other -> "member %s of cluster %s".formatted(other.id(), other.clusterId()))
        .or(() -> etcd.peersOnly(pod).map(cluster -> "cluster " + cluster));
  }

  private String whySilent(Member learner) {
    String pod = learner.podName();
    if (context
        .workload
        .pod(pod)
        .filter(own -> own.hasCrashed() && !context.wasSeen(learner.id()))
        .isPresent()) {
      return "its etcd is started again, now that it may join";
    }
    String why = context.workload.whyDown(pod);
    if (!why.isEmpty()) {
      return Words.quote(why);
    }
    return context.workload.pod(pod).isPresent()
        ? "its pod is starting"
        : "its pod does not exist yet";
  }

  private static boolean waitsLong(PodView pod) {
    return pod.detail().contains("CrashLoopBackOff")
        && pod.restarts() >= RESTARTS_BEFORE_LONG_WAITS
        && !pod.terminating();
  }

  /**
   * Promotes the learner once its claim is known, the membership sealed, and its data up to date.
   *
   * @param status empty while it serves its peers only: then only etcd checks that it has caught up
   */
  private NextStep promote(Member learner, Optional<MemberStatus> status) {
    String pod = learner.podName();
    if (!context.hasItsVolume(learner)) {
      return context.workload.volumes().isKnown()
          ? hold(
              Reason.STARTING_LEARNER,
              "Waiting to see on which claim learner %s runs".formatted(pod))
          : GrowthContext.unreadable("The claim of learner " + pod);
    }
    return seal.close()
        .or(() -> new FormerNamesakes(context).holdUpPromotion(pod))
        .or(() -> status.flatMap(own -> catchingUp(pod, own.revision())))
        .orElse(
            act(new Action.Promote(learner.id()), Reason.PROMOTING, "Promoting learner " + pod));
  }

  /**
   * An early promotion would delay writes. etcd also refuses it, based on what it has replicated.
   */
  private Optional<NextStep> catchingUp(String pod, long revision) {
    long leaders =
        context.assessment.up().stream()
            .filter(voter -> context.assessment.leader().map(voter.id()::equals).orElse(true))
            .mapToLong(voter -> voter.status().orElseThrow().revision())
            .max()
            .orElse(Long.MAX_VALUE);
    String message = "Learner %s is at revision %d of %d".formatted(pod, revision, leaders);
    return revision < 0.9 * leaders
        ? Optional.of(hold(Reason.LEARNER_CATCHING_UP, message))
        : Optional.empty();
  }

  Optional<NextStep> add() {
    return IntStream.range(0, context.size)
        .boxed()
        .filter(ordinal -> context.ours.stream().noneMatch(one -> context.ordinal(one) == ordinal))
        .min(Comparator.comparingInt(this::distanceFromWindow).thenComparing(o -> o))
        .map(this::add);
  }

  private NextStep add(int ordinal) {
    String pod = context.cluster.memberName(ordinal);
    boolean runs = context.statefulSet.window().contains(ordinal);
    Action add = new Action.AddLearner(context.seen.goal().peerUrl(ordinal));
    return new FormerNamesakes(context)
        .holdUp(pod)
        .or(() -> lostVolumes.replaceClaim(pod))
        .or(
            () ->
                runs
                    ? releaseDeletedClaim(pod).or(() -> restartRefused(pod))
                    : new FormerVolume(context, pod).clear())
        .orElse(act(add, Reason.ADDING_LEARNER, "Adding %s as a learner".formatted(pod)));
  }

  /** The pod of a removed member in the middle of the window would keep its old data for ever. */
  private Optional<NextStep> releaseDeletedClaim(String name) {
    return context
        .workload
        .pod(name)
        .filter(pod -> !pod.terminating() && pod.node().isPresent())
        .filter(pod -> context.workload.doomedClaim(name).isPresent())
        .map(
            pod ->
                act(
                    new Action.RestartPod(name, pod.uid()),
                    Reason.DISCARDING_VOLUME,
                    "Ending pod %s, which is no member and holds a deleted claim".formatted(name)));
  }

  /**
   * Restarts the pod of a removed member in the middle of the window. etcd rejects that pod, so it
   * may back off for minutes. A new pod resets the back-off for the learner.
   */
  private Optional<NextStep> restartRefused(String name) {
    Optional<PodView> pod = context.workload.pod(name).filter(Learners::waitsLong);
    if (pod.isEmpty() || context.workload.doomedClaim(name).isPresent()) {
      return Optional.empty();
    }
    Action restart = new Action.RestartPod(name, pod.get().uid());
    String message =
        "Restarting " + name + " before it is added as a learner, since it waits after a crash";
    return Optional.of(act(restart, Reason.STARTING_LEARNER, message));
  }

  private int distanceFromWindow(int ordinal) {
    OrdinalWindow window = context.statefulSet.window();
    return Math.max(0, Math.max(window.start() - ordinal, ordinal - window.end() + 1));
  }
}
