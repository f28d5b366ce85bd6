package dev.requorum.core.internal.plan;

import dev.requorum.core.AttemptLimits;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.RecoveryPlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Whether a plan may be carried out now: the owner wants recoveries, the cluster was not rebuilt
 * too often, and a human approved the plan if required.
 *
 * <p>Only the beginning of a rebuild needs all of this. It then continues even if the mode changes,
 * because a half-finished rebuild is unsafe.
 */
public record Clearance(RecoveryPlan plan, Situation now) {

  /** The plan with the hash that a human has to approve, and what is missing to carry it out. */
  Plan check() {
    List<Doubt> doubts = new PlanDoubts(plan, now).all();
    ApprovalRequest request =
        ApprovalRequest.of(plan.hash(), doubts, now.seen().goal()).orElseGet(this::forMode);
    return new Plan(Optional.of(plan.withHash(request.hash())), forbidden().or(request::question));
  }

  private Optional<NextStep> forbidden() {
    String settings = now.seen().goal().vocabulary().settings();
    return wish().mode() == RecoveryWish.Mode.NEVER
        ? Plan.blocked(
            Reason.RECOVERY_OFF,
            "Nothing is done, since %smode is Never. Bring members back, or set another mode"
                .formatted(settings))
        : tooOften(now.policy().attempts(), settings);
  }

  private ApprovalRequest forMode() {
    boolean cleared = wish().mode() == RecoveryWish.Mode.AUTOMATIC || isApproved();
    return new ApprovalRequest(
        plan.hash(),
        cleared ? Optional.empty() : Plan.blocked(Reason.AWAITING_APPROVAL, awaited()));
  }

  public boolean isApproved() {
    return wish().approvedPlan().equals(Optional.of(plan.hash()));
  }

  private RecoveryWish wish() {
    return now.seen().goal().recovery();
  }

  private String awaited() {
    boolean voided = wish().approvedPlan().isPresent();
    String state =
        voided ? "The approved plan is void. The new one" : "The plan waits for approval";
    return "%s: %s%s. To approve it, %s"
        .formatted(state, Words.choice(plan), Words.losing(plan, now.record()), howToApprove());
  }

  public String howToApprove() {
    return now.seen().goal().vocabulary().approval() + plan.hash();
  }

  /** Enforces the attempt limit and the cool-down. */
  private Optional<NextStep> tooOften(AttemptLimits limits, String settings) {
    List<Instant> counted = Incidents.begunWithin(limits.window(), now.record(), now.seen().at());
    Optional<Instant> allowed = limits.exhaustedUntil(counted, now.seen().at());
    if (allowed.isPresent()) {
      return Plan.blocked(
          Reason.ATTEMPTS_EXHAUSTED,
          "%d rebuilds began since %s, and %smaxAttempts allows the next one at %s. Find out why the quorum is lost again and again"
              .formatted(counted.size(), counted.get(0), settings, allowed.get()));
    }
    return Incidents.begunWithin(limits.coolDown(), now.record(), now.seen().at()).stream()
        .max(Instant::compareTo)
        .map(last -> last.plus(limits.coolDown()))
        .map(next -> "The next rebuild may begin at %s (%scoolDown)".formatted(next, settings))
        .map(message -> NextStep.hold(Reason.COOLING_DOWN, message));
  }
}
