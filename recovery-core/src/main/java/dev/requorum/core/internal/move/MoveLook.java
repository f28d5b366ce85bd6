package dev.requorum.core.internal.move;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.move.SourceEtcd;
import dev.requorum.ports.move.SourceObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What was seen in one turn of a move that is under way.
 *
 * @param seen with the {@linkplain BothSides#joined joined} answers
 * @param listed addresses of old members, if the record lacks some
 * @param metrics of the old members by their names, while there is a learner
 * @param servesPeers whether an old member answers at its port for peers. Asked only without a
 *     quorum
 * @param selectors of the Services in the cluster's namespace
 */
public record MoveLook(
    MoveGoal goal,
    BothSides sides,
    Observation seen,
    Assessment assessment,
    List<OldMember> listed,
    Map<String, Fact<SourceEtcd.Metrics>> metrics,
    boolean servesPeers,
    Fact<Optional<SourceObjects.OldSet>> set,
    Fact<Map<String, Map<String, String>>> selectors) {
  public boolean isOurs(String name) {
    return goal.ref().ordinalOf(name).isPresent();
  }

  /** The new members that a quorum lists. */
  List<Member> ours() {
    return assessment.members().orElseThrow().stream()
        .filter(one -> isOurs(one.podName()))
        .toList();
  }

  /** All other members that a quorum lists. */
  List<Member> old() {
    return assessment.members().orElseThrow().stream()
        .filter(one -> !isOurs(one.podName()))
        .toList();
  }

  boolean answers(Member member) {
    return seen.etcd()
        .status(member.podName())
        .filter(own -> own.id().equals(member.id()))
        .isPresent();
  }

  boolean leads(Member member) {
    return assessment.leader().equals(Optional.of(member.id()));
  }

  boolean isApproved(String subject) {
    return goal.approved().equals(Optional.of(hash(subject)));
  }

  /** The command that approves this, and nothing else. */
  String approval(String subject) {
    return Commands.approve(goal.ref(), hash(subject));
  }

  private String hash(String subject) {
    return Sha256.toApprove(sides.move().plan().hash() + " " + subject);
  }

  /** The commands for the Services of the plan that exist, and do not select the new members. */
  List<String> pointingServices() {
    return services(false)
        .map(name -> Commands.select(goal.ref().namespace(), name, goal.members().selector()))
        .toList();
  }

  /** The commands for those that do. */
  List<String> pointingServicesBack() {
    return services(true)
        .map(
            name ->
                Commands.select(
                    goal.ref().namespace(),
                    name,
                    sides.move().plan().services().getOrDefault(name, Map.of())))
        .toList();
  }

  private Stream<String> services(boolean selectOurs) {
    return selectors.value().orElse(Map.of()).entrySet().stream()
        .filter(
            one ->
                sides.move().plan().services().containsKey(one.getKey())
                    && one.getValue().equals(goal.members().selector()) == selectOurs)
        .map(Map.Entry::getKey)
        .sorted();
  }
}
