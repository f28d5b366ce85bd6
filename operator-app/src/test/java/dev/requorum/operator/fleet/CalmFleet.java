package dev.requorum.operator.fleet;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import com.google.common.primitives.Ints;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.fabric8.controlplane.ControlPlane;
import dev.requorum.operator.TestOperator;
import dev.requorum.resources.world.OperatorWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures what a {@link Fleet} costs the operator: CPU, memory and requests, first while nothing
 * is due, then with backups at their hourly rate. Then some clusters lose their majority, and it is
 * measured after how long that is recorded. {@code scripts/fleet} starts it.
 */
public final class CalmFleet {

  private static final Duration CALM_INTERVAL = RecoveryPolicy.defaults().calmInterval();
  private static final Duration START_LIMIT = Duration.ofMinutes(40);
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** How long the pod takes that backs up a small database. */
  private static final Duration BACKUP_POD = Duration.ofSeconds(9);

  private record Cost(double cores, double requestsPerSecond, double megabytes) {}

  private final Fleet fleet;
  private final Duration window;
  private final List<Integer> healthy;
  private final int few;

  /** Arguments: clusters, nodes, seconds of each measurement, then the operator's Java options. */
  public static void main(String[] arguments) {
    int clusters = Integer.parseInt(arguments[0]);
    int nodes = Integer.parseInt(arguments[1]);
    Duration window = Duration.ofSeconds(Integer.parseInt(arguments[2]));
    say("starting an API server with %d nodes and %d clusters", nodes, clusters);
    try {
      Fleet fleet = new Fleet(clusters, nodes, Comparators.min(BACKUP_POD, window));
      new CalmFleet(fleet, window).run(List.of(arguments).subList(3, arguments.length));
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      e.printStackTrace();
      System.exit(1); // the played members have threads that would keep this process
    }
    System.exit(0);
  }

  private CalmFleet(Fleet fleet, Duration window) {
    this.fleet = fleet;
    this.window = window;
    healthy = new ArrayList<>(IntStream.range(0, fleet.size).boxed().toList());
    Collections.shuffle(healthy);
    few = aFifthUpTo(9);
  }

  private void run(List<String> options) throws IOException, InterruptedException {
    Path log = Files.writeString(Path.of(System.getenv("LOG")), "");
    Map<String, String> environment = environment();
    say("starting the operator; its log is %s", log);
    try (var operator = new OperatorProcess(options, environment, log)) {
      awaitCalm(operator);
      measureCalm(operator);
      measureBackups(operator);
      loseOneByOne(operator);
      // members that do not answer should not delay what is seen of other clusters
      List<Double> many = lose(operator, aFifthUpTo(50), fleet.members::silence);
      say("%d that lost power at once were seen after %s s", many.size(), many);
      List<Double> more = lose(operator, few, fleet.members::lose);
      say("others that were lost meanwhile were seen after %s s", more);
    }
    try (var operator = new OperatorProcess(options, environment, log)) {
      List<Double> more = lose(operator, few, fleet.members::loseAndFailReadiness);
      say("losses during a restart of the operator were seen after %s s", more);
    }
    // if all pods stay Ready, a new operator has to look at all clusters
    try (var operator = new OperatorProcess(options, environment, log)) {
      List<Double> more = lose(operator, few, fleet.members::lose);
      say("such losses that no kubelet reports were seen after %s s", more);
    }
    say("requests by FlowSchema and priority level: %s", ServedRequests.now().byPriority());
  }

  /** With the rights and the priority that {@code deploy/install.yaml} gives the operator. */
  private static Map<String, String> environment() {
    OperatorWorld world = OperatorWorld.shared();
    world.shipped("FlowSchema").forEach(schema -> world.admin().resource(schema).create());
    var account = world.admin().serviceAccounts().inNamespace("requorum").withName("requorum");
    String token = account.tokenRequest().getStatus().getToken();
    Map<String, String> environment = new TestOperator("").environment;
    environment.put("LEADER_ELECTION", "true");
    environment.put("KUBECONFIG", ControlPlane.shared().kubeconfig(token).toString());
    return environment;
  }

  private void awaitCalm(OperatorProcess operator) throws InterruptedException {
    Stopwatch watch = Stopwatch.createStarted();
    String progress = "%d of %d clusters are calm, %d wait for their turn";
    operator.await(
        START_LIMIT,
        () -> progress.formatted(fleet.calm(), fleet.size, fleet.waitingToStart()),
        () -> fleet.calm() == fleet.size);
    row("new clusters: all are calm after", watch.elapsed().toMillis() / 1e3, "s");
    awaitNoRounds(operator);
  }

  /**
   * The operator's own changes of a cluster's objects cause one more round of that cluster. Each
   * round lists the nodes.
   */
  private static void awaitNoRounds(OperatorProcess operator) throws InterruptedException {
    Instant limit = Instant.now().plus(LIMIT);
    double before;
    double after = nodeLists();
    do {
      if (Instant.now().isAfter(limit)) {
        throw new IllegalStateException("calm clusters still need rounds after " + LIMIT);
      }
      say("waiting until no cluster needs a round");
      operator.letRun(CALM_INTERVAL.plusSeconds(1), "waiting");
      before = after;
      after = nodeLists();
    } while (after > before);
  }

  private static double nodeLists() {
    return ServedRequests.now().byKind().get("nodes LIST");
  }

  private void measureCalm(OperatorProcess operator) throws IOException, InterruptedException {
    Cost cost = measure(operator, "measuring while nothing is due");
    row("CPU", cost.cores(), "cores", 0.5, "0.0003 cores");
    row("requests to the API server", cost.requestsPerSecond(), "a second", 5, "none");
    row("resident memory", cost.megabytes(), "MB", 512, "68 MB");
  }

  /**
   * Plays a part of the hour. Backups are due at even distances, and the measurement begins when
   * the first pod ends, so that as many are under way at its start as at its end.
   */
  private void measureBackups(OperatorProcess operator) throws IOException, InterruptedException {
    Duration distance = Fleet.BACKUP_INTERVAL.dividedBy(fleet.size);
    int count = (int) Math.min(fleet.size, BACKUP_POD.plus(window).dividedBy(distance) + 1);
    Instant first = Instant.now();
    for (int i = 0; i < count; i++) {
      fleet.planBackup(i, first.plus(distance.multipliedBy(i)));
    }
    operator.await(LIMIT, () -> "waiting for the first backup", () -> fleet.backedUp() > 0);
    Cost cost = measure(operator, "measuring with hourly backups");
    operator.await(
        LIMIT,
        () -> "%d of %d backups are made".formatted(fleet.backedUp(), count),
        () -> fleet.backedUp() >= count);
    row("clusters with hourly backups: CPU", cost.cores(), "cores");
    row("clusters with hourly backups: requests", cost.requestsPerSecond(), "a second");
    row("clusters with hourly backups: resident memory", cost.megabytes(), "MB");
  }

  private Cost measure(OperatorProcess operator, String what)
      throws IOException, InterruptedException {
    say("%s, for %d s", what, window.toSeconds());
    Map<String, Double> before = ServedRequests.now().byKind();
    Duration cpu = operator.cpu();
    Stopwatch watch = Stopwatch.createStarted();
    operator.letRun(window, what);
    cpu = operator.cpu().minus(cpu);
    double took = watch.elapsed().toMillis() / 1e3;
    Map<String, Double> rates = ServedRequests.now().byKind();
    rates.replaceAll((kind, count) -> (count - before.getOrDefault(kind, 0.)) / took);
    rates.values().removeIf(rate -> rate < 0.01);
    rates.forEach((kind, rate) -> say("  %-50s %.2f/s", kind, rate));
    double requests = rates.values().stream().mapToDouble(Double::doubleValue).sum();
    return new Cost(cpu.toMillis() / 1e3 / took, requests, operator.residentMegabytes());
  }

  /** Each at any moment between two looks of the operator. */
  private void loseOneByOne(OperatorProcess operator) throws InterruptedException {
    List<Double> seconds = new ArrayList<>();
    for (int i = 1; i <= few; i++) {
      say("loss %d of %d", i, few);
      long millis = ThreadLocalRandom.current().nextLong(CALM_INTERVAL.toMillis());
      operator.letRun(Duration.ofMillis(millis), "waiting");
      seconds.addAll(lose(operator, 1, fleet.members::lose));
    }
    Collections.sort(seconds);
    double median = seconds.get(seconds.size() / 2);
    row("a loss among them is seen after (median)", median, "s", 5, "never");
    say("the losses were seen after %s s", seconds);
  }

  /** Has so many lose their majority. Returns for each the seconds until its status says so. */
  private List<Double> lose(OperatorProcess operator, int count, Consumer<Integer> how)
      throws InterruptedException {
    List<Integer> unseen = new ArrayList<>(healthy.subList(0, Math.min(count, healthy.size())));
    healthy.removeAll(unseen);
    unseen.forEach(how);
    Stopwatch watch = Stopwatch.createStarted();
    List<Double> seconds = new ArrayList<>();
    operator.await(
        LIMIT,
        () -> "%d losses are not seen yet".formatted(unseen.size()),
        () -> {
          int before = unseen.size();
          unseen.removeIf(number -> !fleet.isAvailable(number));
          double now = Math.round(watch.elapsed().toMillis() / 100.) / 10.;
          seconds.addAll(Collections.nCopies(before - unseen.size(), now));
          return unseen.isEmpty();
        });
    return seconds;
  }

  /** Clusters are lost in five ways, and a small fleet needs some for each. */
  private int aFifthUpTo(int most) {
    return Ints.constrainToRange(fleet.size / 5, 1, most);
  }

  /** For the table of {@code scripts/bench}, beside the figure of the Go operator. */
  private void row(String what, double value, String unit, double aim, String goOperator) {
    say(
        "| %d calm clusters: %s | %.2f %s | etcd-operator, 61 clusters of one: %s | at most %.1f %s%s |",
        fleet.size, what, value, unit, goOperator, aim, unit, value <= aim ? "" : ": MISSED");
  }

  private void row(String what, double value, String unit) {
    say("| %d %s | %.2f %s | | |", fleet.size, what, value, unit);
  }

  private static void say(String format, Object... values) {
    System.out.printf(format + "%n", values);
  }
}
