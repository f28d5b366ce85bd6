package dev.requorum.core.internal.plan;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.fence.FenceRule;
import dev.requorum.core.internal.fence.Obstacle;
import dev.requorum.core.internal.fence.Processes;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.StrategyChoice.Learners;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Plans the rebuild after the grace period. It checks in order: Kubernetes can be read, each member
 * has its own claim, no missing member may be alive, a survivor qualifies, its pod can be
 * restarted, and a strategy is safe. If no member has its data, the newest backup is used ({@link
 * LastBackup}). The plan then needs {@link Clearance}, and Kubernetes must not refuse what it
 * creates.
 *
 * @param plan empty if a check prevents a plan
 * @param hold the obstacle; empty if the plan is to be carried out
 */
public record Plan(Optional<RecoveryPlan> plan, Optional<NextStep> hold) {

  public static Plan of(Situation now) {
    Optional<Survivor> survivor = SurvivorChoice.choose(now);
    Optional<NextStep> obstacle =
        first(
            () -> unrecoverable(now.workload()),
            () -> unreachable(now, voter -> true),
            () ->
                silentNode(
                    survivor
                        .map(one -> now.processes().except(one.name()))
                        .orElseGet(now::processes)),
            () -> survivor.isPresent() ? unfit(survivor.get().name(), now) : noBackup(now));
    if (obstacle.isPresent()) {
      return new Plan(Optional.empty(), obstacle);
    }
    StrategyChoice choice = strategy(survivor, now);
    if (choice.strategy().isEmpty()) {
      String message = "No strategy is known to be safe: " + choice.why();
      return new Plan(Optional.empty(), blocked(Reason.VERSION_UNSAFE, message));
    }
    PlanDraft draft = new PlanDraft(now.policy(), now.incident().id());
    RecoveryPlan plan =
        survivor.isPresent()
            ? draft.of(survivor.get(), choice, SurvivorChoice.passedOver(now), now)
            : draft.ofBackup(now, choice);
    Plan checked = new Clearance(plan, now).check();
    return new Plan(checked.plan(), checked.hold().or(() -> refused(now)));
  }

  /** Once the last member is stopped, a pod that Kubernetes refuses would leave none running. */
  public static Optional<NextStep> refused(Situation now) {
    Fact<Optional<String>> refusal = now.seen().refusal();
    if (!refusal.isKnown()) {
      return unreadable("Whether a rebuild would be refused", refusal);
    }
    return refusal
        .value()
        .orElseThrow()
        .map(why -> "A rebuild could not end, so no member is stopped: " + Words.quote(why))
        .flatMap(message -> blocked(Reason.ACT_REFUSED, message));
  }

  public static Optional<NextStep> unreadable(String what, Fact<?>... facts) {
    return Words.unreadable(what, facts).flatMap(why -> blocked(Reason.EVIDENCE_INCOMPLETE, why));
  }

  static Optional<NextStep> unrecoverable(WorkloadView workload) {
    Optional<NextStep> unreadable =
        unreadable("Kubernetes' objects", workload.statefulSet(), workload.initialCluster());
    if (unreadable.isPresent()) {
      return unreadable;
    }
    Optional<StatefulSetView> statefulSet = workload.statefulSet().value().orElseThrow();
    if (statefulSet.isEmpty()) {
      return blocked(
          Reason.WORKLOAD_MISSING, "The StatefulSet does not exist, so no member can be restarted");
    }
    if (statefulSet.get().storage() != Storage.CLAIM_PER_MEMBER) {
      return blocked(
          Reason.STORAGE_NOT_RECOVERABLE,
          "The members do not have a claim each, so a rebuild could destroy the last copy of the"
              + " data. Restore from a backup, or follow etcd's disaster recovery guide");
    }
    return Optional.empty();
  }

  /** Blocks if one of these voters is missing and may be alive. */
  public static Optional<NextStep> unreachable(Situation now, Predicate<Voter> which) {
    List<Voter> voters =
        now.assessment().missing(Missing.UNREACHABLE).stream().filter(which).toList();
    return voters.isEmpty()
        ? Optional.empty()
        : blocked(Reason.MEMBER_UNREACHABLE, mayBeAlive(voters, now.workload(), now.known()));
  }

  /** Blocks if the fence would wait for a silent node, such as that of a learner. */
  static Optional<NextStep> silentNode(Processes processes) {
    return processes.firstHoldingUp(FenceRule.REBUILD).flatMap(Plan::onSilentNode);
  }

  /** Blocks if that is why this process may run. */
  public static Optional<NextStep> onSilentNode(Obstacle one) {
    return one.silentNode()
        .map(node -> mayBeAlive(one.process().inWords(), Words.silentNodes(List.of(node))))
        .flatMap(message -> blocked(Reason.MEMBER_UNREACHABLE, message));
  }

  /** Says that these voters may be alive, with all silent nodes or the first voter's detail. */
  public static String mayBeAlive(List<Voter> unreachable, WorkloadView workload, LastKnown known) {
    List<String> silent =
        unreachable.stream()
            .flatMap(v -> WhyMissing.silentNode(v.name(), known.member(v.id()), workload).stream())
            .distinct()
            .toList();
    String names = Messages.names(unreachable.stream().map(Voter::name).toList());
    String why = silent.size() > 1 ? Words.silentNodes(silent) : unreachable.get(0).detail();
    String named = mayBeAlive(names, why);
    return silent.size() > 1 && named.length() > Words.LONGEST
        ? mayBeAlive(unreachable.size() + " members", why)
        : named;
  }

  public static String mayBeAlive(String names, String why) {
    return "A rebuild could split the cluster, since %s may be alive: %s".formatted(names, why);
  }

  /** Why the survivor would not start again with its data; empty if its pod may be stopped. */
  public static Optional<NextStep> whyNotStopped(String survivor, Situation now) {
    WorkloadView workload = now.workload();
    Optional<String> elsewhere =
        workload.dataElsewhere(survivor).or(() -> notOnClaim(survivor, now));
    if (elsewhere.isPresent()) {
      return blocked(
          Reason.STORAGE_NOT_RECOVERABLE,
          Words.around(
              "%s is not stopped, since a restore would not find its data: ".formatted(survivor),
              elsewhere.get(),
              ""));
    }
    Optional<String> doomed = workload.doomedClaim(survivor);
    if (doomed.isPresent()) {
      return blocked(
          Reason.SURVIVOR_VOLUME_DOOMED,
          "Claim %s, with the data to rebuild from, is marked for deletion and goes with its pod. Copy the data now"
              .formatted(doomed.get()));
    }
    Optional<String> cordoned = workload.cordonedNode(survivor);
    if (cordoned.isPresent()) {
      return blocked(
          Reason.SURVIVOR_CORDONED,
          "%s, with the data to rebuild from, could not start again: node %s is cordoned, and no other node can mount its volume. Uncordon it"
              .formatted(survivor, cordoned.get()));
    }
    return Optional.empty();
  }

  private static Optional<String> notOnClaim(String member, Situation now) {
    return now.assessment().voters().stream()
        .filter(voter -> voter.name().equals(member) && now.disks().runsOnOtherFiles(voter))
        .findAny()
        .map(any -> "its etcd runs, but its claim has none of its files");
  }

  /** Why no plan can be made for this survivor. */
  private static Optional<NextStep> unfit(String survivor, Situation now) {
    Optional<NextStep> notStopped = whyNotStopped(survivor, now);
    if (notStopped.isPresent()) {
      return notStopped;
    }
    Optional<PodView> pod = now.workload().pod(survivor);
    if (pod.filter(PodView::outdated).isPresent()
        && !now.statefulSet().armed()
        && !now.statefulSet().hasProvenTemplate()) {
      return blocked(
          Reason.TEMPLATE_CHANGED,
          "The pod template changed after pod %1$s was created, so %1$s may not start again. Take the change back until the cluster is rebuilt"
              .formatted(survivor));
    }
    return pod.filter(found -> !found.terminating()).isPresent() || now.known().diverged()
        ? Optional.empty()
        : blocked(
            Reason.SURVIVOR_POD_MISSING,
            "Waiting for pod %s, which has the latest data and does not exist".formatted(survivor));
  }

  /** Why no backup takes the place of a survivor. */
  private static Optional<NextStep> noBackup(Situation now) {
    return now.noneHasData() && now.chosenSurvivor().isEmpty()
        ? LastBackup.obstacle(now).or(() -> LastBackup.occupied(now))
        : blocked(Reason.NO_SURVIVOR, SurvivorChoice.whyNone(now));
  }

  /** Takes the survivor's reported version, or else the image tag, which an up-to-date pod runs. */
  private static StrategyChoice strategy(Optional<Survivor> survivor, Situation now) {
    String tag = now.statefulSet().imageTag().orElse("");
    if (survivor.isEmpty()) {
      return StrategyChoice.ofBackup(tag);
    }
    Voter voter = now.assessment().voter(survivor.get().id()).orElseThrow();
    String version = voter.status().map(MemberStatus::version).orElse(tag);
    ClusterGoal goal = now.seen().goal();
    if (now.known().diverged()) {
      return StrategyChoice.ofDifferentMoments(version);
    }
    if (!voter.runs()) {
      return StrategyChoice.ofStoppedMember(version, goal.recovery().strategy());
    }
    return StrategyChoice.of(
        version, goal.recovery().strategy(), learners(voter, now), goal.vocabulary());
  }

  private static Learners learners(Voter survivor, Situation now) {
    boolean answeredAsVoter =
        survivor
            .status()
            .map(own -> !own.learner())
            .orElseGet(
                () -> now.known().member(survivor.id()).flatMap(KnownMember::seenAt).isPresent());
    if (!answeredAsVoter) {
      return Learners.PERHAPS_THE_SURVIVOR;
    }
    return anyLearner(now) ? Learners.OTHERS : Learners.NONE;
  }

  /** Whether the last confirmed member list, or any member's own list, has a learner. */
  private static boolean anyLearner(Situation now) {
    return now.known().members().stream().anyMatch(KnownMember::learner)
        || now.seen().etcd().answers().values().stream()
            .flatMap(answer -> answer.membersAsKnown().value().orElse(List.of()).stream())
            .anyMatch(Member::learner);
  }

  static Optional<NextStep> blocked(Reason reason, String message) {
    return Optional.of(NextStep.block(reason, message));
  }
}
