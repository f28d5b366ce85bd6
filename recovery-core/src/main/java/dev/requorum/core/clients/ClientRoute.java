package dev.requorum.core.clients;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps clients away from members that do not serve. A Service leads to all ready pods, and needs
 * no operator for that. But a pod stays ready for seconds when its member begins to defragment, and
 * a pod without a readiness probe is ready even as a learner. A selector cannot leave one pod out,
 * so the Service names a single voter meanwhile.
 */
public final class ClientRoute {

  private ClientRoute() {}

  /**
   * Returns the only member to which the Service may lead; empty if it may lead to all ready pods.
   * That is also so if no voter is seen to serve: clients must not depend on what the operator can
   * reach.
   *
   * @param resting the member that is being defragmented, or is about to be
   */
  public static Optional<String> onlyMember(Turn turn, Optional<String> resting) {
    Set<String> ready =
        turn.observation().workload().pods().value().orElse(List.of()).stream()
            .filter(pod -> pod.ready() && !pod.terminating())
            .map(PodView::name)
            .collect(Collectors.toSet());
    List<Voter> serving =
        turn.assessment().up().stream()
            .filter(
                voter -> ready.contains(voter.name()) && !resting.equals(Optional.of(voter.name())))
            .filter(voter -> voter.status().flatMap(MemberStatus::leader).isPresent())
            .toList();
    if (serving.size() == ready.size()) {
      return Optional.empty();
    }
    // The leader is the last to be defragmented or restarted.
    return serving.stream()
        .filter(voter -> voter.status().orElseThrow().leadsItself())
        .findFirst()
        .or(() -> serving.stream().findFirst())
        .map(Voter::name);
  }
}
