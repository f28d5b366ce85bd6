package dev.requorum.core.downgrade;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.downgrade.Downgrade;
import dev.requorum.core.internal.downgrade.DowngradeStep;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.kubernetes.Workload;
import java.util.List;
import java.util.Optional;

/**
 * Takes the steps of a downgrade, which begins when the StatefulSet gets a {@link
 * dev.requorum.ports.kubernetes.DowngradeMark}. Call it after the turns of each round, also without
 * a mark: a restore can bring a downgrade back that has to be canceled. It keeps nothing between
 * calls.
 */
public final class DowngradeEngine {

  private final Workload workload;
  private final Membership membership;

  public DowngradeEngine(Workload workload, Membership membership) {
    this.workload = workload;
    this.membership = membership;
  }

  /**
   * Takes at most one step.
   *
   * @param imageTag the version that the owner asks for; empty while that is refused. Then it only
   *     does what a repair needs
   * @param backups the stored record; empty if the cluster has no backups set up
   * @return what the downgrade does or waits for; empty if none is under way
   * @throws dev.requorum.ports.PortFailure if a call failed
   */
  public Optional<String> advance(
      Turn turn, RecoveryPolicy policy, Optional<String> imageTag, Optional<BackupRecord> backups) {
    Optional<Downgrade> downgrade = Downgrade.of(turn);
    if (downgrade.isEmpty()) {
      if (Downgrade.isLeftOver(turn)) {
        membership.cancelDowngrade(voters(turn));
      }
      return Optional.empty();
    }
    DowngradeStep step = downgrade.get().next(imageTag, backups, policy.downGracePeriod());
    return Optional.of(
        perform(turn, downgrade.get().set(), step) instanceof Outcome.Refused refused
            ? step.message() + ": " + refused.why()
            : step.message());
  }

  private Outcome perform(Turn turn, StatefulSetView seen, DowngradeStep step) {
    ClusterRef cluster = turn.observation().goal().cluster();
    if (step instanceof DowngradeStep.Enable enable) {
      return membership.enableDowngrade(voters(turn), enable.version());
    } else if (step instanceof DowngradeStep.Cancel) {
      return membership.cancelDowngrade(voters(turn));
    } else if (step instanceof DowngradeStep.SetVersion set) {
      return workload.setVersion(cluster, seen, set.imageTag(), Optional.of(set.mark()));
    } else if (step instanceof DowngradeStep.Finish) {
      Outcome canceled = membership.cancelDowngrade(voters(turn));
      return canceled.isDone()
          ? workload.setVersion(cluster, seen, seen.imageTag().orElseThrow(), Optional.empty())
          : canceled;
    }
    return Outcome.done();
  }

  private static List<MemberEndpoint> voters(Turn turn) {
    return turn.assessment().up().stream()
        .flatMap(voter -> turn.observation().etcd().answer(voter.name()).stream())
        .map(MemberAnswer::endpoint)
        .toList();
  }
}
