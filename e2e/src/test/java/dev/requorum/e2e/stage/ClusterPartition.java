package dev.requorum.e2e.stage;

import com.google.common.collect.Sets;
import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.fixture.OperatorHandle;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A partition of our own cluster ({@code e2e/cluster/cut.sh}). Each host of a group only talks to
 * its group, and to pods that are in neither. So a successor is cut off from the other group from
 * its first packet on.
 */
final class ClusterPartition implements Partition {
  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final String name = "cut-" + NUMBER.incrementAndGet();
  private final Map<String, Set<String>> allowed = new HashMap<>();
  private final TestCluster cluster;
  private final OperatorHandle operator;
  private final Repeater repeater;

  ClusterPartition(
      TestCluster cluster,
      List<Integer> here,
      List<Integer> there,
      Operator side,
      OperatorHandle operator) {
    OwnCluster.require();
    this.cluster = cluster;
    this.operator = operator;
    enforce(here, there, side);
    // Members come back at other addresses.
    repeater = new Repeater(Duration.ofMillis(200), () -> enforce(here, there, side));
  }

  private void enforce(List<Integer> here, List<Integer> there, Operator side) {
    List<Pod> pods = cluster.client().pods().list().getItems();
    Set<String> near = addresses(pods, here);
    Set<String> far = addresses(pods, there);
    Set<String> operators =
        operator instanceof HostOperator
            ? Set.of(OwnCluster.run("host.sh", "--address"))
            : addresses(new OperatorDeployment(cluster.site().client()).pods().stream());
    if (side == Operator.HERE) {
      near.addAll(operators);
    }
    Set<String> all = Sets.union(addresses(pods.stream()), operators);
    near.forEach(address -> allowOnly(address, Sets.difference(all, far)));
    far.forEach(address -> allowOnly(address, Sets.difference(all, near)));
  }

  private Set<String> addresses(List<Pod> pods, List<Integer> members) {
    List<String> names = cluster.members(members).stream().map(TestMember::name).toList();
    return addresses(pods.stream().filter(pod -> names.contains(pod.getMetadata().getName())));
  }

  private static Set<String> addresses(Stream<Pod> pods) {
    return new TreeSet<>(
        pods.map(pod -> pod.getStatus().getPodIP()).filter(Objects::nonNull).toList());
  }

  private void allowOnly(String address, Set<String> others) {
    if (!others.equals(allowed.get(address))) {
      OwnCluster.run(
          "cut.sh",
          Stream.concat(Stream.of(name, address), others.stream()).toArray(String[]::new));
      allowed.put(address, others);
    }
  }

  @Override
  public void heal() {
    try {
      repeater.close();
    } finally {
      allowed.keySet().forEach(address -> OwnCluster.run("cut.sh", "--heal", name, address));
      allowed.clear();
    }
  }
}
