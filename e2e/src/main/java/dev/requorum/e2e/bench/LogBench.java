package dev.requorum.e2e.bench;

import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.application.BusyClient;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.WorldPod;
import dev.requorum.fabric8.task.TaskResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * {@code make bench-log}: what a continuous log costs, how fast a long one is replayed, and how
 * much is lost with it. docs/assurance.md has its settings.
 */
public final class LogBench {
  private static final int RUNS = Program.count("RUNS", 3);
  private static final int REVISIONS =
      Program.number("LOG_REVISIONS", 1, 9_999_999).orElse(1_000_000L).intValue();

  /** With fewer revisions it only shows that it works, on clusters of one member. */
  private static final int WORTH_MEASURING = 10_000;

  static final boolean WHOLE = REVISIONS >= WORTH_MEASURING;
  static final String SIZE = WHOLE ? "size: 3" : "size: 1, recovery: {gracePeriod: 1s}";
  static final Duration EVERY = WHOLE ? LogLoss.EVERY : Duration.ofSeconds(1);
  private static final Duration WRITING = Duration.ofMillis(WHOLE ? 20_000 : 250);

  /** As docs/continuous-log.md advises. The application's own compactions would end the log. */
  private static final String COMPACTION = "etcdOptions: null, compaction: {keep: 10m}";

  private final Bench bench;
  private final BackupBucket bucket;
  private final LogLoss podLives = new LogLoss(false);
  private final LogLoss podDies = new LogLoss(true);

  private LogBench(Bench bench) {
    this.bench = bench;
    bucket = new BackupBucket(bench.site.world(), bench.namespace, false);
  }

  public static void main(String[] args) {
    List<String> all = Lists.newArrayList("replay", "losses", "twice");
    Stream.of(HardLife.Use.values()).map(HardLife.Use::part).forEach(all::add);
    List<String> parts =
        Parts.chosen("LOG_PARTS", all, WHOLE ? all : List.of("replay", HardLife.Use.DELETE.part()));
    Program.run(() -> new LogBench(Bench.forPods()).run(parts));
  }

  private void run(List<String> parts) {
    var uses = Stream.of(HardLife.Use.values()).filter(use -> parts.contains(use.part())).toList();
    if (WHOLE && !uses.isEmpty()) {
      HardLife.warmUp(bench);
    }
    uses.forEach(use -> new HardLife(bench, bucket, use).measure(RUNS));
    if (parts.contains("replay")) {
      LogInBucket log = start("long");
      measureCost(log);
      measureReplay(log);
      bench.applications.delete(log.cluster());
    }
    if (parts.contains("losses")) {
      for (int i = 1; i <= RUNS; i++) {
        strike("lost-" + i, podLives::loseAllDisks);
        strike("lost-with-pod-" + i, podDies::loseAllDisks);
        strike("stale-" + i, podLives::loseAllButStaleMember);
        strike("stale-with-pod-" + i, podDies::loseAllButStaleMember);
      }
    }
    if (parts.contains("twice")) {
      for (int i = 1; i <= RUNS; i++) {
        strike("twice-" + i, one -> podDies.loseTwice(one, List.of(0, 1, 2)));
        strike("twice-survivor-" + i, one -> podDies.loseTwice(one, List.of(0, 2)));
      }
    }
    podLives.print();
    podDies.print();
  }

  private LogInBucket start(String name) {
    TestCluster cluster = bench.cluster(name);
    bench.applications.start(
        cluster, Bench.SPEC, COMPACTION, "storageSpec: {volumeSizeRequest: 8Gi}", SIZE);
    return new LogInBucket(cluster, bucket);
  }

  private void strike(String name, Consumer<LogInBucket> loss) {
    LogInBucket log = start(name);
    log.begin(LogLoss.EVERY);
    loss.accept(log);
    bench.applications.delete(log.cluster());
  }

  /** Without and with the log in turn. It stays on. */
  private void measureCost(LogInBucket log) {
    Figure without = new Figure("ms");
    Figure with = new Figure("ms");
    Figure memory = new Figure("MB");
    TestCluster cluster = log.cluster();
    try (SteadyWriter writer = new SteadyWriter(cluster.members())) {
      for (int i = 1; i <= RUNS; i++) {
        if (i > 1) {
          cluster.change("backup: {continuous: null}");
          cluster.await("the log is gone", () -> cluster.status().backup.log == null);
        }
        without.add(slowWrites(writer));
        log.begin(EVERY);
        sample(log.pod(), memory, () -> with.add(slowWrites(writer)));
      }
    }
    with.printRatio("99th percentile of writes with a continuous log", "without", without, 1.2);
    memory.printWorst("the log's pod: memory, without the page cache", 96);
  }

  /** The first half of the time lets compilers settle. */
  private static double slowWrites(SteadyWriter writer) {
    Uninterruptibles.sleepUninterruptibly(WRITING);
    writer.take();
    Uninterruptibles.sleepUninterruptibly(WRITING);
    return writer.take().millis().at(99);
  }

  /** Counts the whole life of the pod that restores: download, replay and etcdutl. */
  private void measureReplay(LogInBucket log) {
    TestCluster cluster = log.cluster();
    long backedUp = cluster.status().backup.latest.revision;
    Figure shipping = new Figure("MB");
    Figure restoring = new Figure("MB");
    Figure time = new Figure("s");
    Instant begun = Instant.now();
    try (BusyClient client = new BusyClient(cluster)) {
      sample(
          log.pod(),
          shipping,
          () -> {
            client.flood(REVISIONS);
            log.awaitStored();
          });
    }
    long pace = REVISIONS * 1000L / Duration.between(begun, Instant.now()).toMillis();
    shipping.printWorst("the log's pod at %d revisions a second: memory".formatted(pace), 96);

    var pod = cluster.client().pods().withName(cluster.name() + "-restore");
    var created = pod.informOnCondition(pods -> !pods.isEmpty()).thenApply(any -> Instant.now());
    var ended =
        pod.informOnCondition(pods -> pods.stream().anyMatch(TaskResult::hasEnded))
            .thenApply(any -> Instant.now());
    sample(
        bench.site.world().pod(cluster.namespace(), cluster.name() + "-restore"),
        restoring,
        () -> podLives.loseAllDisks(log));
    time.add(Duration.between(created.join(), ended.join()).toMillis() / 1e3);

    long replayed = cluster.recovery().restore.replayed.revision - backedUp;
    String what = "restore with a log of %d revisions".formatted(replayed);
    time.printWorst(
        "%s, %.0f a second".formatted(what, replayed / time.at(100)), (int) (replayed / 10_000));
    restoring.printWorst(what + ": memory, without the page cache", 512);
  }

  private static void sample(WorldPod pod, Figure megabytes, Runnable meanwhile) {
    PeakMemory samples = new PeakMemory(List.of(pod), megabytes);
    try (samples) {
      meanwhile.run();
    }
  }
}
