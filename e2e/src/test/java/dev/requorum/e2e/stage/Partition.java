package dev.requorum.e2e.stage;

import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.Party;
import dev.requorum.e2e.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * Two groups of members, and their successors, between which packets vanish. The API server and the
 * nodes reach both.
 */
public interface Partition {
  /** Where the operator is. */
  enum Operator {
    HERE,
    ON_BOTH_SIDES
  }

  /** Can be called again. */
  void heal();

  static Partition inWorld(
      TestCluster cluster, List<Integer> here, List<Integer> there, Operator operator) {
    World world = cluster.site().world();
    List<Party> near = new ArrayList<>(parties(cluster, here));
    List<Party> far = parties(cluster, there);
    if (operator == Operator.HERE) {
      near.add(LocalOperator.party(cluster.namespace()));
    }
    near.forEach(one -> far.forEach(other -> world.cut(one, other)));
    return () -> {
      near.forEach(one -> far.forEach(other -> world.heal(one, other)));
      near.clear();
    };
  }

  private static List<Party> parties(TestCluster cluster, List<Integer> ordinals) {
    return cluster.members(ordinals).stream().map(member -> member.local().party()).toList();
  }
}
