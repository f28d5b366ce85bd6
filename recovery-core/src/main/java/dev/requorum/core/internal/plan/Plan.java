package dev.requorum.core.internal.plan;

import dev.requorum.core.Observation;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Unreadable;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.core.quorum.WhyMissing;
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
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;

/**
 * Plans the rebuild after the grace period. It checks in order: Kubernetes can be read, each member
 * has its own claim, no missing voter may be alive, a survivor qualifies, its pod can be restarted,
 * and a strategy is safe. If no member has its data, the newest backup is used ({@link
 * LastBackup}). The plan then needs {@link Clearance}, and Kubernetes must not refuse what it
 * creates.
 *
 * @param plan empty if a check prevents a plan
 * @param hold the obstacle; empty if the plan is to be carried out
 */
public record Plan(Optional<RecoveryPlan> plan, Optional<NextStep> hold) {

  /**
   * Makes the plan for this observation.
   *
   * @param record of the incident that the plan is for
   */
  public static Plan of(
      Observation seen, Assessment loss, RecoveryRecord record, RecoveryPolicy policy) {
    LastKnown known = record.lastKnown();
    Optional<NextStep> obstacle = obstacle(seen.workload(), loss, known);
    if (obstacle.isPresent()) {
      return new Plan(Optional.empty(), obstacle);
    }
    StatefulSetView set = seen.workload().statefulSet().value().orElseThrow().orElseThrow();
    Optional<Survivor> survivor =
        SurvivorChoice.choose(seen.goal().cluster(), loss, known, seen.workload());
    if (survivor.isEmpty() && !loss.isAllGone()) {
      return held(Reason.NO_SURVIVOR, SurvivorChoice.whyNone(loss));
    }
    Optional<NextStep> unfit =
        survivor.isPresent()
            ? unfit(survivor.get().name(), seen.workload(), set)
            : LastBackup.obstacle(seen, loss, record);
    if (unfit.isPresent()) {
      return new Plan(Optional.empty(), unfit);
    }
    StrategyChoice choice =
        survivor.isPresent()
            ? StrategyChoice.of(
                version(survivor.get(), loss, set),
                seen.goal().recovery().strategy(),
                anyLearner(seen, known),
                seen.goal().vocabulary())
            : StrategyChoice.ofBackup(set.imageTag().orElse(""));
    if (choice.strategy().isEmpty()) {
      return held(Reason.VERSION_UNSAFE, "No strategy is known to be safe: " + choice.why());
    }
    PlanDraft draft = new PlanDraft(policy, record.incident().orElseThrow().id());
    RecoveryPlan plan =
        survivor
            .map(one -> draft.of(one, choice, FresherVolumes.than(one, seen, loss, known), loss))
            .orElseGet(() -> draft.ofBackup(seen, choice, record, loss));
    return new Plan(
        Optional.of(plan), Clearance.missing(plan, seen, record, policy).or(() -> refused(seen)));
  }

  /** Once the last member is stopped, a pod that Kubernetes refuses would leave none running. */
  public static Optional<NextStep> refused(Observation seen) {
    Optional<String> refusal = seen.refusal().value().flatMap(found -> found);
    return refusal.isPresent()
        ? block(Reason.ACT_REFUSED, Words.wouldBeRefused(refusal.get()))
        : Unreadable.block("Whether a rebuild would be refused", seen.refusal());
  }

  private static Optional<NextStep> obstacle(
      WorkloadView workload, Assessment loss, LastKnown known) {
    Optional<NextStep> unreadable =
        Unreadable.block("Kubernetes' objects", workload.statefulSet(), workload.initialCluster());
    if (unreadable.isPresent()) {
      return unreadable;
    }
    Optional<StatefulSetView> statefulSet = workload.statefulSet().value().orElseThrow();
    if (statefulSet.isEmpty()) {
      return block(
          Reason.WORKLOAD_MISSING, "The StatefulSet does not exist, so no member can be restarted");
    }
    if (statefulSet.get().storage() != Storage.CLAIM_PER_MEMBER) {
      return block(
          Reason.STORAGE_NOT_RECOVERABLE,
          "The members do not have a claim each, so a rebuild could destroy the last copy of the"
              + " data. Restore from a backup, or follow etcd's disaster recovery guide");
    }
    return unreachable(workload, loss, known);
  }

  /** Blocks if a missing voter may be alive. */
  static Optional<NextStep> unreachable(WorkloadView workload, Assessment loss, LastKnown known) {
    List<Voter> unreachable = loss.missing(Missing.UNREACHABLE);
    return unreachable.isEmpty()
        ? Optional.empty()
        : block(Reason.MEMBER_UNREACHABLE, mayBeAlive(unreachable, workload, known));
  }

  /** Says that these voters may be alive, with all silent nodes or the first voter's detail. */
  public static String mayBeAlive(List<Voter> unreachable, WorkloadView workload, LastKnown known) {
    List<String> silent =
        unreachable.stream()
            .flatMap(v -> WhyMissing.silentNode(v.name(), known.member(v.id()), workload).stream())
            .distinct()
            .toList();
    return "A rebuild could split the cluster, since %s may be alive: %s"
        .formatted(
            Words.names(unreachable.stream().map(Voter::name).toList()),
            silent.size() > 1 ? Words.silentNodes(silent) : unreachable.get(0).detail());
  }

  /** Why the survivor would not start again with its data; empty if its pod may be stopped. */
  public static Optional<NextStep> whyNotStopped(String survivor, WorkloadView workload) {
    Optional<String> doomed = workload.doomedClaim(survivor);
    if (doomed.isPresent()) {
      return block(
          Reason.SURVIVOR_VOLUME_DOOMED,
          "Claim %s, with the data to rebuild from, is marked for deletion and goes with its pod. Copy the data now"
              .formatted(doomed.get()));
    }
    return workload
        .cordonedNode(survivor)
        .flatMap(
            node ->
                block(
                    Reason.SURVIVOR_CORDONED,
                    "%s, with the data to rebuild from, could not start again: node %s is cordoned, and no other node can mount its volume. Uncordon it"
                        .formatted(survivor, node)));
  }

  /** Why no plan can be made for this survivor. */
  private static Optional<NextStep> unfit(
      String survivor, WorkloadView workload, StatefulSetView set) {
    Optional<PodView> pod = workload.pod(survivor);
    Optional<NextStep> notStopped = whyNotStopped(survivor, workload);
    if (notStopped.isPresent()) {
      return notStopped;
    }
    if (pod.filter(PodView::outdated).isPresent() && !set.armed()) {
      return block(
          Reason.TEMPLATE_CHANGED,
          "The pod template changed after pod %1$s was created, so %1$s may not start again. Take the change back until the cluster is rebuilt"
              .formatted(survivor));
    }
    return pod.filter(found -> !found.terminating()).isPresent()
        ? Optional.empty()
        : block(
            Reason.SURVIVOR_POD_MISSING,
            "Waiting for pod %s, which has the latest data and does not exist".formatted(survivor));
  }

  /**
   * Returns the survivor's reported version, or else the image tag, which an up-to-date pod runs.
   */
  private static String version(Survivor survivor, Assessment loss, StatefulSetView set) {
    return loss.voter(survivor.id())
        .flatMap(Voter::status)
        .map(MemberStatus::version)
        .or(set::imageTag)
        .orElse("");
  }

  /** Whether the last confirmed member list, or any member's own list, has a learner. */
  private static boolean anyLearner(Observation seen, LastKnown known) {
    return known.members().stream().anyMatch(KnownMember::learner)
        || seen.etcd().answers().values().stream()
            .flatMap(answer -> answer.membersAsKnown().value().stream())
            .flatMap(List::stream)
            .anyMatch(Member::learner);
  }

  private static Plan held(Reason reason, String message) {
    return new Plan(Optional.empty(), block(reason, message));
  }

  private static Optional<NextStep> block(Reason reason, String message) {
    return Optional.of(NextStep.block(reason, message));
  }
}
