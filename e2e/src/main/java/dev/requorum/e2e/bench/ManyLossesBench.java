package dev.requorum.e2e.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.ClusterSite;
import dev.requorum.e2e.fixture.InstalledOperator;
import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.informers.cache.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * {@code make bench-many}: twelve clusters lose their majority at once, with today's operator and
 * then with the one in {@code $EARLIER_IMAGE}, which requests {@code $EARLIER_CPU}. They have no
 * applications: two cores cannot carry those beside 36 members.
 */
public final class ManyLossesBench {

  private static final List<Integer> LOST = List.of(0, 2);
  private static final Duration LIMIT = Duration.ofMinutes(20);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final class Figures {
    final Figure firstServes = new Figure("s");
    final Figure allServe = new Figure("s");
    final Figure allWhole = new Figure("s");
    int leasesLost;
  }

  private final Bench bench;
  private final InstalledOperator operator;
  private final OperatorDeployment deployment;
  private final int count = Program.count("CLUSTERS", 12);

  private ManyLossesBench(ClusterSite site) {
    bench = new Bench(site);
    operator = site.installed();
    deployment = new OperatorDeployment(site.client());
  }

  public static void main(String[] args) {
    Program.run(() -> new ManyLossesBench(ClusterSite.open()).run());
  }

  private void run() {
    Figures today = measure("today");
    Optional<Figures> earlier = Site.setting("EARLIER_IMAGE").map(this::measureEarlier);
    String name = count + " clusters lose their majority at once, with 5 s of grace period: ";
    print(name + "the first serves", today.firstServes, earlier.map(it -> it.firstServes));
    print(name + "all serve", today.allServe, earlier.map(it -> it.allServe));
    earlier.ifPresentOrElse(
        it -> today.allWhole.printRatio(name + "all are whole", "earlier", it.allWhole, 1 / 3.0),
        () -> print(name + "all are whole", today.allWhole, Optional.empty()));
    String lost = String.valueOf(today.leasesLost);
    Figure.printRow(
        name + "Leases lost",
        lost,
        beside(earlier.map(it -> it.leasesLost)),
        "0",
        today.leasesLost == 0);
    bench.site.deleteNamespace(bench.namespace);
  }

  private static void print(String what, Figure today, Optional<Figure> earlier) {
    System.out.printf("| %s | %s | %s | |%n", what, today, beside(earlier));
  }

  private static String beside(Optional<?> figure) {
    return figure.map(it -> "earlier: " + it).orElse("");
  }

  private Figures measureEarlier(String image) {
    String ownImage = operator.image();
    var own = deployment.stored().getSpec().getTemplate().getSpec().getContainers().get(0);
    Quantity ownCpu = own.getResources().getRequests().get("cpu");
    run(image, Site.setting("EARLIER_CPU").orElseGet(ownCpu::toString));
    try {
      return measure("earlier");
    } finally {
      run(ownImage, ownCpu.toString());
    }
  }

  private void run(String image, String cpu) {
    deployment.changePods(
        "containers: [{name: operator, image: '%s', resources: {requests: {cpu: '%s'}}}]"
            .formatted(image, cpu));
    operator.run(image);
  }

  private Figures measure(String name) {
    var many = IntStream.range(0, count).mapToObj(i -> bench.cluster(name + "-" + i)).toList();
    many.forEach(one -> one.create(Bench.SPEC, Application.compacting()));
    many.forEach(TestCluster::awaitHealthy);
    var members = many.stream().flatMap(one -> one.members(LOST).stream()).toList();
    List<String> lost = members.stream().map(TestMember::name).toList();
    bench.site.holdDown(bench.namespace, lost);
    Figures figures = new Figures();
    int lostBefore = leasesLost();
    Instant start = Instant.now();
    try (var watch = bench.site.client(bench.namespace).resources(EtcdCluster.class).inform()) {
      members.forEach(member -> member.claim().delete());
      follow(figures, start, watch.getStore(), () -> bench.site.release(bench.namespace, lost));
    }
    figures.leasesLost = leasesLost() - lostBefore;
    many.forEach(TestCluster::delete);
    return figures;
  }

  /** The lost members get pods again when all rebuilds have begun. */
  private void follow(
      Figures figures, Instant start, Store<EtcdCluster> clusters, Runnable release) {
    Progress before = new Progress(0, 0, 0);
    while (before.whole() < count) {
      if (Instant.now().isAfter(start.plus(LIMIT))) {
        throw new IllegalStateException("gave up after %s: %s".formatted(LIMIT, before));
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
      Progress now = progress(clusters.list());
      if (!now.equals(before)) {
        System.out.printf("%4d s: %s%n", Duration.between(start, Instant.now()).toSeconds(), now);
      }
      if (before.serving() == 0 && now.serving() > 0) {
        figures.firstServes.addSecondsSince(start);
      }
      if (before.serving() < count && now.serving() == count) {
        figures.allServe.addSecondsSince(start);
      }
      if (before.begun() < count && now.begun() == count) {
        release.run();
      }
      before = now;
    }
    figures.allWhole.addSecondsSince(start);
  }

  /** How many clusters have come at least so far. */
  private record Progress(long begun, long serving, long whole) {}

  private static Progress progress(List<EtcdCluster> clusters) {
    List<Phase> phases =
        clusters.stream()
            .flatMap(cluster -> cluster.recordOrEmpty().incident().map(Incident::phase).stream())
            .toList();
    return new Progress(
        from(Phase.REBUILDING, phases),
        from(Phase.SCALING_OUT, phases),
        from(Phase.COMPLETED, phases));
  }

  private static long from(Phase first, List<Phase> phases) {
    return phases.stream().filter(phase -> phase.compareTo(first) >= 0).count();
  }

  /** Earlier releases exit where today's steps down. */
  private int leasesLost() {
    long stepDowns = operator.log().lines().filter(line -> line.contains("stepping down")).count();
    return deployment.restarts() + (int) stepDowns;
  }
}
