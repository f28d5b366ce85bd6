package dev.requorum.e2e.hunt;

import dev.requorum.e2e.clients.Answer;
import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.scenario.LocalSite;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.e2e.scenario.TestMember;
import dev.requorum.e2e.surroundings.Surroundings;
import dev.requorum.fabric8.status.RecoveryStatus.KnownMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster and its operator, in a namespace of their own, and what faults did to them.
 *
 * @param endedAt when a fault last ended the process of a pod, by {@link System#nanoTime}
 * @param emptied the ids of the members whose volumes a fault emptied
 */
record Arena(
    TestCluster cluster, Surroundings surroundings, Map<String, Long> endedAt, Set<String> emptied)
    implements AutoCloseable {

  /** With an operator, and no cluster yet. */
  static Arena open(LocalSite site, Plan plan) {
    TestCluster cluster = new TestCluster(site, site.createNamespace(plan.name()), "etcd");
    Surroundings surroundings = new Surroundings(site, plan.name(), plan.seed());
    return new Arena(cluster, surroundings, new HashMap<>(), new HashSet<>());
  }

  /** The members as a quorum last confirmed them. */
  List<KnownMember> lastKnown() {
    return Optional.ofNullable(cluster.recovery().lastKnown)
        .map(known -> known.members)
        .orElse(List.of());
  }

  static Optional<String> claimUid(TestMember member) {
    return Optional.ofNullable(member.claim().get()).map(claim -> claim.getMetadata().getUid());
  }

  /** What is in the cluster, once all members have the same. Nobody may write any more. */
  Map<String, Answer.Entry> store() {
    List<Member.Store> stores = new ArrayList<>();
    cluster.await(
        "all members have the same keys",
        () -> {
          stores.clear();
          stores.addAll(cluster.each(m -> Member.of(m).flatMap(Member::store).orElseThrow()));
          return Set.copyOf(stores).size() == 1;
        });
    return stores.get(0).entries();
  }

  @Override
  public void close() {
    surroundings.close();
    cluster.delete();
    cluster.site().deleteNamespace(cluster.namespace());
  }
}
