package dev.requorum.core.internal.move;

import dev.requorum.core.move.MoveGoal;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.move.SourceEtcd;
import dev.requorum.ports.move.SourceObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What was seen of a source before its move is approved.
 *
 * @param listed the members that an endpoint in the manifest lists
 * @param details of each member that answers, by its name
 * @param knowsOperator whether the user of the operator's certificate has the role root, if that is
 *     needed
 * @param selectors of the Services in the cluster's namespace
 */
public record Survey(
    MoveGoal goal,
    Fact<List<OldMember>> listed,
    EtcdView etcd,
    Map<String, Details> details,
    Access access,
    Fact<Boolean> knowsOperator,
    Fact<Boolean> v2Keys,
    Fact<Optional<SourceObjects.OldSet>> set,
    Fact<Map<String, Map<String, String>>> selectors) {
  /** What a member says in its metrics, and at its port for peers. */
  public record Details(Fact<SourceEtcd.Metrics> metrics, Fact<ClusterId> asPeer) {}

  List<OldMember> members() {
    return listed.value().orElse(List.of());
  }

  Stream<MemberStatus> statuses() {
    return etcd.answers().values().stream().flatMap(answer -> answer.status().value().stream());
  }

  boolean hasAuthentication() {
    return access.authentication().equals(Fact.known(true));
  }

  boolean hasTls() {
    return goal.cluster().scheme() == ClusterGoal.Scheme.HTTPS;
  }
}
