package dev.requorum.e2e.scenario.nodes;

import com.google.common.collect.ObjectArrays;
import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.OwnCluster;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The nodes of our own cluster as a cloud handles them: machines die, and others join under new
 * names. When it is closed, there are as many as at first, and all take pods.
 */
final class NodePool implements Closeable {
  private static final int ZONES = 3;

  private final Site site;
  private final Nodes nodes;
  private final OperatorDeployment operator;
  private final int size;
  private final Set<String> used;
  private final Set<String> off = new TreeSet<>();

  NodePool(Site site) {
    OwnCluster.require();
    this.site = site;
    nodes = new Nodes(site);
    operator = new OperatorDeployment(site.client());
    used = new TreeSet<>(names());
    size = used.size();
  }

  /** The nodes that Kubernetes has, whether or not they run. */
  List<String> names() {
    return site.client().nodes().list().getItems().stream()
        .map(node -> node.getMetadata().getName())
        .toList();
  }

  /** So many nodes, first the one of the leading operator, and last those of a standby. */
  List<String> withLeader(int count) {
    String leader = operator.leader().orElseThrow().getSpec().getNodeName();
    Comparator<String> leaderFirst = Comparator.comparing(node -> !node.equals(leader));
    return names().stream()
        .sorted(leaderFirst.thenComparing(this::hasOperator))
        .limit(count)
        .toList();
  }

  /** So many nodes, first all those with an operator. */
  List<String> withAllOperators(int count) {
    return names().stream()
        .sorted(Comparator.comparing(node -> !hasOperator(node)))
        .limit(count)
        .toList();
  }

  private boolean hasOperator(String node) {
    return operator.pods().stream().anyMatch(pod -> node.equals(pod.getSpec().getNodeName()));
  }

  /** They lose their power at the same time. */
  void powerOff(List<String> names) {
    off.addAll(names);
    run("off", names);
  }

  void powerOn(List<String> names) {
    boot("on", names);
  }

  /** Sets up machines of these names, with empty disks. */
  void setUp(List<String> names) {
    boot("add", names);
  }

  private void boot(String how, List<String> names) {
    run(how, names);
    names.forEach(off::remove);
    names.forEach(nodes::awaitReady);
  }

  /** They lose their power, if they still have it, and their Node objects go. */
  void delete(List<String> names) {
    run("delete", names);
    names.forEach(off::remove);
  }

  /** New nodes join, each in a zone with the fewest nodes. */
  void join(int count) {
    List<String> all = new ArrayList<>(names());
    for (int i = 0; i < count; i++) {
      List<Integer> zones = all.stream().map(NodePool::zone).toList();
      String next =
          IntStream.rangeClosed(1, 99)
              .mapToObj(number -> "node" + number)
              .filter(name -> !used.contains(name))
              .min(Comparator.comparing(name -> Collections.frequency(zones, zone(name))))
              .orElseThrow();
      used.add(next);
      all.add(next);
    }
    setUp(all.subList(all.size() - count, all.size()));
  }

  private static int zone(String node) {
    return Integer.parseInt(node.replace("node", "")) % ZONES;
  }

  /** Evicts the node's pods as {@code kubectl drain} does, and lets it take pods again. */
  void drain(String node) {
    run("drain", List.of(node));
  }

  void scheduleOnlyOn(Predicate<String> open) {
    for (String name : names()) {
      Yaml.patch(
          site.client().nodes().withName(name), "spec: {unschedulable: " + !open.test(name) + "}");
    }
  }

  private static void run(String act, List<String> names) {
    if (!names.isEmpty()) {
      OwnCluster.run("node.sh", ObjectArrays.concat(act, names.toArray(String[]::new)));
    }
  }

  @Override
  public void close() {
    powerOn(List.copyOf(off));
    scheduleOnlyOn(any -> true);
    join(Math.max(0, size - names().size()));
  }
}
