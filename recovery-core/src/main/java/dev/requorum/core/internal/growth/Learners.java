package dev.requorum.core.internal.growth;

import static dev.requorum.core.internal.NextStep.act;
import static dev.requorum.core.internal.NextStep.first;
import static dev.requorum.core.internal.NextStep.hold;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.record.KnownMember;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
    return context
        .ours()
        .filter(Member::learner)
        .filter(context::isSurplus)
        .findFirst()
        .map(
            learner ->
                act(
                    new Action.Remove(learner.id()),
                    Reason.REMOVING_MEMBER,
                    "Removing learner %s, which is not wanted any more"
                        .formatted(learner.podName())));
  }

  /** Starts or promotes the current learner. */
  Optional<NextStep> bringUp() {
    return context.ours().filter(Member::learner).findFirst().map(this::bringUp);
  }

  private NextStep bringUp(Member learner) {
    String pod = learner.podName();
    int ordinal = context.ordinal(learner);
    Optional<Long> revision =
        context
            .seen
            .etcd()
            .status(pod)
            .filter(status -> status.id().equals(learner.id()))
            .map(MemberStatus::revision);
    if (revision.isPresent() || context.servesPeersOnly(learner)) {
      NextStep promote =
          act(new Action.Promote(learner.id()), Reason.PROMOTING, "Promoting learner " + pod);
      return whyNotPromoted(pod, learner, revision).orElse(promote);
    }
    Optional<KnownMember> known = context.known.member(learner.id());
    boolean startedBefore = known.flatMap(KnownMember::seenAt).isPresent();
    boolean mayHaveStarted = startedBefore || known.flatMap(KnownMember::volumeUid).isPresent();
    Optional<NextStep> replaced = mayHaveStarted ? lostVolumes.replace(learner) : Optional.empty();
    return replaced.orElseGet(
        () -> startedBefore ? runAgain(pod, ordinal) : start(learner, ordinal));
  }

  private NextStep runAgain(String pod, int ordinal) {
    String silent = "Learner %s does not answer: %s".formatted(pod, context.account(pod));
    return run(ordinal, "Running learner %s again".formatted(pod))
        .orElse(hold(Reason.MEMBER_UNHEALTHY, silent));
  }

  private Optional<NextStep> run(int ordinal, String message) {
    return context.run(context.statefulSet.window().including(ordinal), message);
  }

  private NextStep start(Member learner, int ordinal) {
    String pod = learner.podName();
    boolean runs = context.statefulSet.window().contains(ordinal);
    InitialCluster ticket =
        Seal.ticket(learner.id(), context.members).in(context.known.dataDirectory());
    String waiting = "Waiting for learner %s to start: %s".formatted(pod, context.account(pod));
    return first(
            () -> listedElsewhere(learner),
            () -> lostVolumes.replaceClaim(pod),
            () ->
                runs || context.hasItsVolume(learner)
                    ? Optional.empty()
                    : new FormerVolume(context, ordinal).prepareFor(learner.id()),
            () ->
                context.isTold(ticket)
                    ? Optional.empty()
                    : Optional.of(
                        context.tell(
                            ticket,
                            Reason.STARTING_LEARNER,
                            "Admitting learner %s".formatted(pod))),
            () -> run(ordinal, "Starting learner " + pod),
            () -> stranger(pod),
            () -> crashing(learner))
        .orElse(hold(Reason.STARTING_LEARNER, waiting));
  }

  /** etcd starts a new member only under the URL that it was added with. */
  private Optional<NextStep> listedElsewhere(Member learner) {
    if (context.isListedAtItsUrl(learner)) {
      return Optional.empty();
    }
    String why = "its URL is %s now".formatted(context.peerUrl(learner));
    return Optional.of(
        GrowthContext.replace(new Action.Remove(learner.id()), learner.podName(), why));
  }

  /** Another member answers in the learner's pod: its claim came with data. */
  private Optional<NextStep> stranger(String pod) {
    return context
        .seen
        .etcd()
        .status(pod)
        .map(
            other ->
                hold(
                    Reason.MEMBER_UNHEALTHY,
                    "Learner %s cannot start, since its claim%s has data of member %s of cluster %s. If nobody needs that data, delete the claim and the pod"
                        .formatted(pod, claim(pod), other.id(), other.clusterId())));
  }

  private Optional<NextStep> crashing(Member learner) {
    String pod = learner.podName();
    if (context.workload.pod(pod).filter(Learners::waitsLong).isEmpty()) {
      return Optional.empty();
    }
    String message =
        "Learner %s does not start: %s. If its data is damaged, remove it (etcdctl member remove %s), and delete its claim and pod"
            .formatted(pod, Words.quote(context.workload.whyDown(pod)), learner.id());
    return Optional.of(hold(Reason.MEMBER_UNHEALTHY, message));
  }

  private String claim(String pod) {
    return context.workload.volume(pod).map(volume -> " " + volume.claim()).orElse("");
  }

  private static boolean waitsLong(PodView pod) {
    return pod.detail().contains("CrashLoopBackOff")
        && pod.restarts() >= RESTARTS_BEFORE_LONG_WAITS
        && !pod.terminating();
  }

  /**
   * What is left to do before the learner is promoted. Its claim must be known, the membership
   * sealed, and its data up to date.
   *
   * @param revision empty while it serves its peers only: then only etcd checks that it has caught
   *     up
   */
  private Optional<NextStep> whyNotPromoted(String pod, Member learner, Optional<Long> revision) {
    return context.hasItsVolume(learner)
        ? seal.close().or(() -> revision.flatMap(now -> catchingUp(pod, now)))
        : Optional.of(GrowthContext.unreadable("The claim of learner " + pod));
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
    return revision < 0.9 * leaders
        ? Optional.of(
            hold(
                Reason.LEARNER_CATCHING_UP,
                "Learner %s is at revision %d of %d".formatted(pod, revision, leaders)))
        : Optional.empty();
  }

  Optional<NextStep> add() {
    Set<Integer> members =
        context.ordinalsOf(context.members.stream()).boxed().collect(Collectors.toSet());
    return IntStream.range(0, context.size)
        .boxed()
        .filter(ordinal -> !members.contains(ordinal))
        .min(Comparator.comparingInt(this::distanceFromWindow).thenComparing(o -> o))
        .map(this::add);
  }

  private NextStep add(int ordinal) {
    String pod = context.cluster.memberName(ordinal);
    boolean runs = context.statefulSet.window().contains(ordinal);
    Action add = new Action.AddLearner(context.seen.goal().peerUrl(ordinal));
    return lostVolumes
        .replaceClaim(pod)
        .or(() -> runs ? restartRefused(ordinal) : new FormerVolume(context, ordinal).clear())
        .orElse(act(add, Reason.ADDING_LEARNER, "Adding %s as a learner".formatted(pod)));
  }

  /**
   * Restarts the pod of a removed member in the middle of the window. etcd rejects that pod, so it
   * may back off for minutes. A new pod resets the back-off for the learner.
   */
  private Optional<NextStep> restartRefused(int ordinal) {
    return context
        .workload
        .pod(context.cluster.memberName(ordinal))
        .filter(Learners::waitsLong)
        .filter(pod -> context.workload.doomedClaim(pod.name()).isEmpty())
        .map(
            pod ->
                act(
                    new Action.RestartPod(pod.name(), pod.uid()),
                    Reason.STARTING_LEARNER,
                    "Restarting %s before it is added as a learner, since it waits after a crash"
                        .formatted(pod.name())));
  }

  private int distanceFromWindow(int ordinal) {
    OrdinalWindow window = context.statefulSet.window();
    return Math.max(0, Math.max(window.start() - ordinal, ordinal - window.end() + 1));
  }
}
