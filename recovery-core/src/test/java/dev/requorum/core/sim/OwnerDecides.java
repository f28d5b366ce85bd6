package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreRequest;
import java.util.Optional;

record OwnerDecides(World world) implements Invariant {
  static final String PROMISE =
      "The owner decides: in mode Never, no lost cluster is rebuilt and no member with bad data is replaced. A rebuild in mode Approve, a restore without its log, and going back each need the approval of their own plan";

  void decided(Observation seen, RecoveryRecord before, Decision decision) {
    forbid(
        world.knowable.mode() == RecoveryWish.Mode.NEVER
            && !before.replacements().containsAll(decision.next().replacements()),
        "began to replace a member in mode Never");
    if (decision.action() instanceof Action.Restore restore && !restore.order().replays()) {
      omitsLog(seen, decision.next().incident().flatMap(Incident::plan).orElseThrow());
    }
  }

  void rebuilds(RecoveryPlan plan) {
    RecoveryWish.Mode mode = world.knowable.mode();
    boolean allowed =
        world.approved.equals(Optional.of(plan.hash())) || mode == RecoveryWish.Mode.AUTOMATIC;
    forbid(!allowed, "committed to a rebuild that nobody approved");
    forbid(mode == RecoveryWish.Mode.NEVER, "committed to a rebuild in mode Never");
  }

  void goesBack(RecoveryPlan plan) {
    world.report.count("requested restores begun");
    RestoreRequest request = plan.request().orElseThrow();
    forbid(!world.restores.isApproved(plan), "began a restore that nobody approved");
    forbid(world.restores.hasBegun(request), "began the restore of %s twice", request.id());
  }

  /** Only a human gives up the writes that a log has, by the hash of a plan that lacks them. */
  private void omitsLog(Observation seen, RecoveryPlan plan) {
    world.report.count("restores without the log");
    Backup planned = plan.backup().orElseThrow();
    boolean approved =
        seen.goal().recovery().approvedPlan().equals(Optional.of(plan.hash()))
            && planned.revision() == world.buckets.contentOf(planned.name()).revision;
    forbid(!approved, "restored a backup without its log, and nobody approved that");
  }
}
