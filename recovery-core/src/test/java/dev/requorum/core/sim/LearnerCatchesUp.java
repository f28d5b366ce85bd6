package dev.requorum.core.sim;

import dev.requorum.ports.etcd.MemberId;
import java.util.List;

record LearnerCatchesUp(World world) implements Invariant {
  static final String PROMISE =
      "No learner is promoted while it says that it is far behind the leader";

  /**
   * Only etcd knows how far a learner is that serves no clients yet, also if it begins to after the
   * operator has asked.
   */
  void promotes(MemberId learner, OperatorProcess operator) {
    world.report.count("promotions asked for");
    boolean behind =
        operator.learnersBehind.contains(learner) && learnersBehind().contains(learner);
    forbid(behind, "promoted %s although it said that it is behind", learner);
  }

  /** The operator cannot ask a learner whose pod was deleted by force. */
  List<MemberId> learnersBehind() {
    return world
        .running()
        .filter(one -> world.kube.has(one.pod))
        .filter(one -> one.serves && !one.data.isVoter() && isBehind(one))
        .map(one -> one.data.id)
        .toList();
  }

  private boolean isBehind(Etcd learner) {
    long latest = world.leaders().stream().mapToLong(one -> one.data.revision).max().orElse(0);
    return learner.data.revision + 2 < 0.9 * latest;
  }
}
