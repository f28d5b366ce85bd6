package dev.requorum.core.internal.growth;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.kubernetes.PodView;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Repairs what people have done to the member list with etcdctl, while the cluster has a quorum.
 */
record ByHand(GrowthContext context) {

  /**
   * Removes a voter that was added for one of the cluster's pods. The seal keeps it from starting,
   * so it has no data, and it raises the quorum. The operator adds only learners, and records their
   * claim before it promotes them.
   */
  Optional<NextStep> removeUnstartedVoter() {
    return context.ours.stream()
        .filter(
            member ->
                !member.learner()
                    && member.name().isEmpty()
                    && !context.mayHaveStarted(member.id()))
        .filter(
            member ->
                context.workload.pod(member.podName()).filter(PodView::running).isEmpty()
                    && context.known.bootstrapped())
        .findFirst()
        .map(
            member ->
                NextStep.act(
                    new Action.Remove(member.id()),
                    Reason.REMOVING_MEMBER,
                    "Removing %s (%s), which was added as a voter by hand and cannot start"
                        .formatted(member.podName(), member.id())));
  }

  /**
   * A member outside of the cluster's pods is removed only if a human approves. A learner is left
   * alone until its place is needed, since etcd allows only one.
   */
  Optional<NextStep> removeOutsider() {
    return context.members.stream()
        .filter(
            member ->
                !context.ours.contains(member)
                    && (!member.learner() || context.ours.size() < context.size))
        .findFirst()
        .map(this::removeIfApproved);
  }

  private NextStep removeIfApproved(Member outsider) {
    ClusterGoal goal = context.seen.goal();
    String hash = Sha256.toApprove("remove " + outsider.id());
    return goal.recovery().approvedPlan().equals(Optional.of(hash))
        ? NextStep.act(
            new Action.Remove(outsider.id()),
            Reason.REMOVING_MEMBER,
            "Removing member %s, as was approved".formatted(outsider.id()))
        : NextStep.block(
            Reason.AWAITING_APPROVAL,
            "Member %s runs in no pod of this cluster, so no member is added or restarted. To remove it, %s%s"
                .formatted(outsider.id(), goal.vocabulary().approval(), hash));
  }

  /**
   * Corrects the host of a voter that answers in its pod, if all other members are listed under the
   * names of their pods.
   */
  Optional<NextStep> correctHost() {
    List<Member> elsewhere =
        context.members.stream().filter(member -> !member.hasUrlOfItsPod()).toList();
    return elsewhere.stream()
        .filter(
            member ->
                elsewhere.size() == 1
                    && context.ours.contains(member)
                    && context.assessment.voter(member.id()).filter(Voter::isUp).isPresent())
        .findFirst()
        .map(
            member -> {
              URI url = context.ownPeerUrl(member);
              return NextStep.act(
                  new Action.UpdatePeerUrl(member.id(), url),
                  Reason.ROLLING_OUT,
                  "Listing member %s under %s again".formatted(member.podName(), url));
            });
  }
}
