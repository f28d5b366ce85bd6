package dev.requorum.operator.fleet;

import com.google.common.base.Stopwatch;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.operator.OperatorMain;
import dev.requorum.operator.TestOperator;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Measures what calm clusters of three cost the operator, on a real API server: CPU, memory and
 * requests. Then some clusters lose their majority, and it is measured after how long that is
 * recorded. Nodes and members are played.
 */
public final class CalmFleet {

  private static final String NAMESPACE = "fleet";
  private static final String AT = "2026-01-31T12:00:00Z";
  private static final int FEW = 9;
  private static final int MANY = 50;
  private static final Pattern REQUESTS =
      Pattern.compile("(?m)^apiserver_request_total\\{(.*)} ([0-9.e+]+)$");
  private static final Pattern LABEL = Pattern.compile("(verb|resource|subresource)=\"([^\"]*)\"");

  private final OperatorWorld world = OperatorWorld.shared();
  private final KubernetesClient admin = world.admin();
  private final int clusters;
  private final PlayedMembers members;
  private final List<Integer> healthy;
  private Process operator;

  /** Arguments: clusters, nodes, seconds to measure, then the Java options of the operator. */
  public static void main(String[] arguments) throws Exception {
    CalmFleet fleet = new CalmFleet(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
    List<String> options = List.of(arguments).subList(3, arguments.length);
    fleet.startOperator(options);
    try (fleet.members) {
      fleet.awaitCalm();
      fleet.measure(Duration.ofSeconds(Integer.parseInt(arguments[2])));
      fleet.loseOneByOne();
      // members that do not answer should not delay what is seen of other clusters
      List<Double> many = fleet.lose(MANY, fleet.members::silence);
      say("%d that lost power at once were seen after %s s", many.size(), many);
      List<Double> more = fleet.lose(FEW, fleet.members::lose);
      say("others that were lost meanwhile were seen after %s s", more);
      // a new operator does not know which clusters are calm until it has looked at all
      fleet.stopOperator();
      fleet.startOperator(options);
      more = fleet.lose(FEW, fleet.members::lose);
      say("losses during a restart of the operator were seen after %s s", more);
    } finally {
      fleet.stopOperator();
    }
    System.exit(0);
  }

  private CalmFleet(int clusters, int nodes) {
    this.clusters = clusters;
    world.add(null, Namespace.class, NAMESPACE, "");
    members = new PlayedMembers(NAMESPACE, clusters);
    IntStream.range(0, nodes).parallel().forEach(i -> admin.resource(otherNode(i)).create());
    String spec = "storageSpec: {volumeSizeRequest: 64Mi}";
    IntStream.range(0, clusters).parallel().forEach(i -> world.create(NAMESPACE, "c-" + i, spec));
    healthy = new ArrayList<>(IntStream.range(0, clusters).boxed().toList());
    Collections.shuffle(healthy);
  }

  /** It has no members, and 15 KB as in a cloud: most of that for the images that it lists. */
  private static Node otherNode(int number) {
    var node = new NodeBuilder().withNewMetadata().withName("other-node-" + number);
    for (int i = 0; i < 20; i++) {
      node.addToLabels("node.example.com/instance-property-" + i, "value-" + i);
    }
    var status = node.endMetadata().withNewStatus();
    for (String type : List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready")) {
      String truth = type.equals("Ready") ? "True" : "False";
      status.addToConditions(
          new NodeCondition(AT, AT, "kubelet has no " + type, "KubeletSaysSo", truth, type));
    }
    for (int i = 0; i < 50; i++) {
      String name = "registry.example.com/platform/team-%02d/some-service".formatted(i);
      var names = List.of(name + "@sha256:" + "0123456789abcdef".repeat(4), name + ":v1.20." + i);
      status.addNewImage().withNames(names).withSizeBytes(1L << 27).endImage();
    }
    return status.endStatus().build();
  }

  private void startOperator(List<String> options) throws IOException {
    ProcessBuilder java = new ProcessBuilder("java").redirectErrorStream(true);
    java.redirectOutput(Path.of(System.getenv().getOrDefault("LOG", "/dev/null")).toFile());
    java.command().addAll(options);
    java.command().add(OperatorMain.class.getName());
    java.environment().putAll(new TestOperator("").environment);
    java.environment().put("LEADER_ELECTION", "true");
    java.environment().put("KUBECONFIG", ControlPlane.shared().kubeconfig().toString());
    operator = java.start();
  }

  private void stopOperator() throws InterruptedException {
    operator.destroy();
    operator.waitFor();
  }

  /** The operator's own changes of a cluster's objects cause one more round of that cluster. */
  private void awaitCalm() {
    Stopwatch watch = Stopwatch.createStarted();
    var all = admin.resources(EtcdCluster.class).inNamespace(NAMESPACE);
    within(20, 5000).until(() -> all.list().getItems().stream().allMatch(CalmFleet::isCalm));
    say("all are calm after %d s", watch.elapsed().toSeconds());
    Set<Double> nodeLists = new HashSet<>();
    within(10, 10_000).until(() -> !nodeLists.add(requests().get("nodes  LIST ")));
    say("no cluster needs a round any more after %d s", watch.elapsed().toSeconds());
  }

  private static boolean isCalm(EtcdCluster cluster) {
    return has(cluster, "Available", "True") && has(cluster, "Progressing", "False");
  }

  private static boolean has(EtcdCluster cluster, String condition, String status) {
    return cluster.condition(condition).filter(one -> status.equals(one.getStatus())).isPresent();
  }

  private void measure(Duration window) throws Exception {
    Map<String, Double> before = requests();
    Duration cpu = operator.info().totalCpuDuration().orElseThrow();
    Stopwatch watch = Stopwatch.createStarted();
    Thread.sleep(window.toMillis());
    double took = watch.elapsed().toMillis() / 1e3;
    Map<String, Double> rates = requests();
    rates.replaceAll((what, count) -> (count - before.getOrDefault(what, 0.)) / took);
    rates.values().removeIf(rate -> rate < 0.01);
    rates.forEach((what, rate) -> say("  %-50s %.2f/s", what, rate));
    cpu = operator.info().totalCpuDuration().orElseThrow().minus(cpu);
    row("CPU", cpu.toMillis() / 1e3 / took, "cores", 0.5, "0.0003 cores");
    double requests = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    row("requests to the API server", requests, "a second", 5, "none");
    String status = Files.readString(Path.of("/proc/" + operator.pid() + "/status"));
    double memory = Double.parseDouble(status.replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
    row("resident memory", memory / 1000, "MB", 512, "68 MB");
  }

  private Map<String, Double> requests() {
    Map<String, Double> counts = new TreeMap<>();
    Matcher line = REQUESTS.matcher(admin.raw("/metrics"));
    while (line.find()) {
      StringBuilder what = new StringBuilder();
      LABEL.matcher(line.group(1)).results().forEach(l -> what.append(l.group(2)).append(' '));
      if (!what.toString().contains("WATCH")) {
        counts.merge(what.toString(), Double.valueOf(line.group(2)), Double::sum);
      }
    }
    return counts;
  }

  /** Each at any moment between two looks of the operator. */
  private void loseOneByOne() throws InterruptedException {
    long interval = RecoveryPolicy.defaults().calmInterval().toMillis();
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i < FEW; i++) {
      Thread.sleep(ThreadLocalRandom.current().nextLong(interval));
      seconds.addAll(lose(1, members::lose));
    }
    Collections.sort(seconds);
    double median = seconds.get(seconds.size() / 2);
    row("a loss among them is seen after (median)", median, "s", 5, "never");
    say("the losses were seen after %s s", seconds);
  }

  /** Has so many lose their majority. Returns for each the seconds until its status says so. */
  private List<Double> lose(int count, Consumer<Integer> how) {
    List<Integer> unseen = new ArrayList<>(healthy.subList(0, Math.min(count, healthy.size())));
    healthy.removeAll(unseen);
    unseen.forEach(how);
    Stopwatch watch = Stopwatch.createStarted();
    List<Double> seconds = new ArrayList<>();
    within(5, 50)
        .until(
            () -> {
              int before = unseen.size();
              unseen.removeIf(i -> !has(world.find(NAMESPACE, "c-" + i), "Available", "True"));
              double now = Math.round(watch.elapsed().toMillis() / 100.) / 10.;
              seconds.addAll(Collections.nCopies(before - unseen.size(), now));
              return unseen.isEmpty();
            });
    return seconds;
  }

  /** For the table of {@code scripts/bench}, beside the figure of the Go operator. */
  private void row(String what, double value, String unit, double aim, String goOperator) {
    say(
        "| %d calm clusters: %s | %.2f %s | etcd-operator, 61 clusters of one: %s | at most %.1f %s%s |",
        clusters, what, value, unit, goOperator, aim, unit, value <= aim ? "" : ": MISSED");
  }

  private static ConditionFactory within(int minutes, long everyMillis) {
    var wait = Awaitility.await().dontCatchUncaughtExceptions().pollDelay(Duration.ZERO);
    return wait.atMost(Duration.ofMinutes(minutes)).pollInterval(Duration.ofMillis(everyMillis));
  }

  private static void say(String format, Object... values) {
    System.out.printf(format + "%n", values);
  }
}
