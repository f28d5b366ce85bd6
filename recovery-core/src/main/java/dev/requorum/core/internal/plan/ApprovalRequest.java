package dev.requorum.core.internal.plan;

import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Sha256;
import dev.requorum.ports.ClusterGoal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks a human about one doubt after the other. The hash for a doubt covers those before it, so no
 * approval accepts a doubt that was not shown.
 *
 * @param hash what has to be approved next, or what was approved last
 * @param question empty if all doubts are accepted
 */
public record ApprovalRequest(String hash, Optional<NextStep> question) {

  /**
   * Returns empty if there is no doubt.
   *
   * @param scope what the approvals are limited to, such as a plan
   */
  public static Optional<ApprovalRequest> of(String scope, List<Doubt> doubts, ClusterGoal goal) {
    List<String> hashes = hashes(scope, doubts);
    int accepted = goal.recovery().approvedPlan().map(hashes::indexOf).orElse(-1) + 1;
    if (accepted == doubts.size()) {
      return accepted == 0
          ? Optional.empty()
          : Optional.of(new ApprovalRequest(hashes.get(accepted - 1), Optional.empty()));
    }
    Doubt next = doubts.get(accepted);
    String hash = hashes.get(accepted);
    String count =
        doubts.size() > 1 ? "Approval %d of %d: ".formatted(accepted + 1, doubts.size()) : "";
    String message = count + next.words() + goal.vocabulary().approval() + hash;
    return Optional.of(new ApprovalRequest(hash, Plan.blocked(next.reason(), message)));
  }

  private static List<String> hashes(String scope, List<Doubt> doubts) {
    List<String> hashes = new ArrayList<>();
    StringBuilder covered = new StringBuilder(scope);
    for (Doubt doubt : doubts) {
      hashes.add(Sha256.toApprove(covered.append('\n').append(doubt.facts()).toString()));
    }
    return hashes;
  }
}
