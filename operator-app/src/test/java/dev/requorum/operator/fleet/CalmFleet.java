package dev.requorum.operator.fleet;

import dev.requorum.operator.TestOperator;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

  static final String NAMESPACE = "fleet";

  private static final Pattern REQUESTS =
      Pattern.compile("(?m)^apiserver_request_total\\{(.*)} ([0-9.e+]+)$");
  private static final Pattern LABEL = Pattern.compile("(verb|resource|subresource)=\"([^\"]*)\"");

  private CalmFleet() {}

  /** Arguments: clusters, nodes, seconds to measure, then the Java options of the operator. */
  public static void main(String[] arguments) throws Exception {
    int clusters = Integer.parseInt(arguments[0]);
    int nodes = Integer.parseInt(arguments[1]);
    Duration window = Duration.ofSeconds(Integer.parseInt(arguments[2]));
    List<String> options = List.of(arguments).subList(3, arguments.length);
    OperatorWorld world = OperatorWorld.shared();
    KubernetesClient admin = world.admin();
    world.add(null, Namespace.class, NAMESPACE, "");

    PlayedMembers members = new PlayedMembers(NAMESPACE, clusters);
    IntStream.range(0, nodes).parallel().forEach(i -> admin.resource(OtherNode.of(i)).create());
    String spec = "storageSpec: {volumeSizeRequest: 64Mi}";
    IntStream.range(0, clusters).parallel().forEach(i -> world.create(NAMESPACE, "c-" + i, spec));
    Process operator = start(admin.getConfiguration(), options);
    try (members) {
      long began = System.nanoTime();
      within(20, 5000).until(() -> calm(admin), calm -> calm == clusters);
      say("all are calm after %d s", seconds(began));
      awaitNoRounds(admin);
      say("no cluster needs a round any more after %d s", seconds(began));
      measure(admin, operator, clusters, window);
      Losses losses = new Losses(members, clusters);
      losses.oneByOne();
      losses.manyAtOnce();
      operator.destroy();
      operator.waitFor();
      operator = start(admin.getConfiguration(), options);
      losses.duringStart();
    } finally {
      operator.destroy();
      operator.waitFor();
    }
    System.exit(0);
  }

  /** The operator's own changes of a cluster's objects cause one more round of that cluster. */
  private static void awaitNoRounds(KubernetesClient admin) {
    Set<Double> nodeLists = new HashSet<>();
    within(10, 10_000).until(() -> !nodeLists.add(requests(admin).get("nodes  LIST ")));
  }

  private static void measure(
      KubernetesClient admin, Process operator, int clusters, Duration window) throws Exception {
    Map<String, Double> before = requests(admin);
    Duration cpu = cpu(operator);
    long began = System.nanoTime();
    Thread.sleep(window.toMillis());
    double took = (System.nanoTime() - began) / 1e9;
    Map<String, Double> after = requests(admin);
    Map<String, Double> rates = new TreeMap<>();
    after.forEach((what, count) -> rates.put(what, (count - before.getOrDefault(what, 0.)) / took));
    rates.values().removeIf(rate -> rate < 0.01);
    rates.forEach((what, rate) -> say("  %-50s %.2f/s", what, rate));
    double cores = cpu(operator).minus(cpu).toMillis() / 1e3 / took;
    row(clusters + " calm clusters: CPU", cores, "cores", 0.5, "0.0003 cores");
    double requests = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    row(clusters + " calm clusters: requests to the API server", requests, "a second", 5, "none");
    double memory = residentMegabytes(operator);
    row(clusters + " calm clusters: resident memory", memory, "MB", 512, "68 MB");
  }

  /** The clusters whose last round left nothing to do. */
  private static long calm(KubernetesClient admin) {
    return admin.resources(EtcdCluster.class).inNamespace(NAMESPACE).list().getItems().stream()
        .filter(cluster -> has(cluster, "Available", "True"))
        .filter(cluster -> has(cluster, "Progressing", "False"))
        .count();
  }

  static boolean has(EtcdCluster cluster, String condition, String status) {
    return cluster.condition(condition).filter(one -> status.equals(one.getStatus())).isPresent();
  }

  private static Process start(Config config, List<String> options) throws IOException {
    Path kubeconfig = Files.createTempFile("fleet", "kubeconfig");
    Files.writeString(
        kubeconfig,
        """
        apiVersion: v1
        kind: Config
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
        users: [{name: admin, user: {token: "%s"}}]
        contexts: [{name: test, context: {cluster: test, user: admin}}]
        current-context: test
        """
            .formatted(config.getMasterUrl(), config.getCaCertFile(), config.getOauthToken()));
    List<String> command = new ArrayList<>(List.of("java"));
    command.addAll(options);
    command.add("dev.requorum.operator.OperatorMain");
    ProcessBuilder process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Path.of(System.getenv().getOrDefault("LOG", "/dev/null")).toFile());
    process.environment().putAll(new TestOperator("").environment);
    process.environment().put("LEADER_ELECTION", "true");
    process.environment().put("KUBECONFIG", kubeconfig.toString());
    return process.start();
  }

  private static Map<String, Double> requests(KubernetesClient admin) {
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

  private static Duration cpu(Process process) {
    return process.info().totalCpuDuration().orElseThrow();
  }

  private static double residentMegabytes(Process process) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmRSS"))
        .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1000)
        .findFirst()
        .orElseThrow();
  }

  /** For the table of {@code scripts/bench}, beside the figure of the Go operator. */
  static void row(String what, double value, String unit, double aim, String goOperator) {
    say(
        "| %s | %.2f %s | etcd-operator, 61 clusters of one: %s | at most %.1f %s%s |",
        what, value, unit, goOperator, aim, unit, value <= aim ? "" : ": MISSED");
  }

  static ConditionFactory within(int minutes, long everyMillis) {
    var wait = Awaitility.await().dontCatchUncaughtExceptions().pollDelay(Duration.ZERO);
    return wait.atMost(Duration.ofMinutes(minutes)).pollInterval(Duration.ofMillis(everyMillis));
  }

  private static long seconds(long sinceNanos) {
    return (System.nanoTime() - sinceNanos) / 1_000_000_000;
  }

  static void say(String format, Object... values) {
    System.out.printf(format + "%n", values);
  }
}
