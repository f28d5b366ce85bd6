package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Optional;

/** What humans have approved. */
final class Approvals {
  /** Whether a human had approved the last rebuild when it began, or a later plan of it. */
  boolean approved;

  /** Whether the last turn saw an approval of the plan on record, whenever that was given. */
  private boolean approvedByNow;

  private String committedPlan = "";

  private final World world;

  Approvals(World world) {
    this.world = world;
  }

  void decided(Observation seen, RecoveryRecord before, Decision decision) {
    approved |= decision.action() instanceof Action.Restore restore && !restore.order().replays();
    Optional<String> plan = before.ongoing().flatMap(Incident::plan).map(RecoveryPlan::hash);
    approvedByNow = plan.isPresent() && seen.goal().recovery().approvedPlan().equals(plan);
    approved |= approvedByNow && !plan.equals(Optional.of(committedPlan));
  }

  void rebuilds(RecoveryPlan plan) {
    approved = world.approved.equals(Optional.of(plan.hash()));
    committedPlan = plan.hash();
  }

  /**
   * A human has bound a volume that no member was last seen with, and approved a plan without it.
   */
  boolean isFoundAndGivenUp(Claim claim) {
    return approvedByNow
        && world.kube.wasBoundAgain(claim.volume)
        && !isFoundSinceApproval(claim)
        && world.volumesOfMembers().noneMatch(claim::equals);
  }

  boolean isFoundSinceApproval(Claim claim) {
    return world.kube.wasBoundAgain(claim.volume) && !world.leftAtApproval.contains(claim.volume);
  }
}
