package dev.requorum.core.internal.growth;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.kubernetes.InitialCluster;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Controls which member may join: none while sealed, or one with a ticket.
 *
 * <p>While sealed, a member that lost its disk cannot rejoin under its old id without its data.
 */
record Seal(GrowthContext context) {

  /** Keeps the membership sealed while no member is joining. */
  Optional<NextStep> close() {
    String message = "Sealing the membership against members that lost their disk";
    return context.known.bootstrapped() || context.beganSealed()
        ? write(InitialCluster.sealed(), Reason.SEALING, message)
        : Optional.empty();
  }

  Optional<NextStep> admit(Member learner) {
    String message = "Admitting learner " + learner.podName();
    return write(ticket(learner.id(), context.members), Reason.STARTING_LEARNER, message);
  }

  /** Replaces the initial cluster if it differs; waits if it is unknown. */
  private Optional<NextStep> write(InitialCluster membership, Reason reason, String message) {
    if (!context.workload.initialCluster().isKnown()) {
      return Optional.of(GrowthContext.unreadable("The initial cluster"));
    }
    Optional<InitialCluster> told = context.workload.told();
    InitialCluster wanted = membership.in(context.known.dataDirectory());
    return told.equals(Optional.of(wanted))
        ? Optional.empty()
        : Optional.of(NextStep.act(new Action.WriteInitialCluster(told, wanted), reason, message));
  }

  /**
   * Lets exactly one member join.
   *
   * <p>etcd compares the peer URLs of an initial cluster with those of the running one, and looks
   * for its own name in it. So the joining member is listed under its name, and all others under a
   * name that no pod has: another member that lost its disk meanwhile finds no entry for itself and
   * exits.
   */
  static InitialCluster ticket(MemberId joining, List<Member> members) {
    Map<String, URI> entries = new TreeMap<>();
    for (Member member : members) {
      String name = member.id().equals(joining) ? member.podName() : "not-this-one-" + member.id();
      member.peerUrls().stream().findFirst().ifPresent(url -> entries.put(name, url));
    }
    return new InitialCluster(InitialCluster.State.EXISTING, entries);
  }
}
