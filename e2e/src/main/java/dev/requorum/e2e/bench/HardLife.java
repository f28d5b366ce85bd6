package dev.requorum.e2e.bench;

import com.google.common.base.Stopwatch;
import com.google.common.base.Verify;
import com.google.common.collect.Maps;
import dev.requorum.e2e.application.PacedClient;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.WorldPod;
import dev.requorum.e2e.world.WorldProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One hard use of a cluster, without and with a continuous log. Each run has a new cluster, because
 * etcd keeps memory.
 */
final class HardLife {
  private static final int USUAL_SECONDS = 60;
  private static final int SECONDS =
      Program.count("LOG_SECONDS", LogBench.WHOLE ? USUAL_SECONDS : 1);
  private static final int OUTAGE = Program.count("LOG_OUTAGE", LogBench.WHOLE ? 600 : 1);
  private static final int KEYS =
      Program.number("LOG_KEYS", 1, 9_999_999)
          .orElse(LogBench.WHOLE ? 1_000_000L : 1000)
          .intValue();
  private static final int QUOTA = 16 << 20;
  private static final int VALUES_IN_QUOTA = 1024;
  private static final String JOBS = "/jobs/queue/";

  enum Use {
    WRITES("1,000 writes a second"),
    LEASES("250 leases a second"),
    OVERWRITES("overwrites of ten times the quota"),
    DELETE("a delete of %d keys".formatted(KEYS)),
    OUTAGE("1,000 writes a second, and a bucket that is away for %d s".formatted(HardLife.OUTAGE));

    private final String words;

    Use(String words) {
      this.words = words;
    }

    String part() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private record Members(Figure slowWrites, Figure memory) {
    Members() {
      this(new Figure("ms"), new Figure("MB"));
    }
  }

  private final Bench bench;
  private final BackupBucket bucket;
  private final Use use;
  private final Members without = new Members();
  private final Members with = new Members();
  private final Figure podMemory = new Figure("MB");
  private final Figure complete = new Figure("s");

  HardLife(Bench bench, BackupBucket bucket, Use use) {
    this.bench = bench;
    this.bucket = bucket;
    this.use = use;
  }

  /** Until Java has compiled the client, it would slow the first run, which has no log. */
  static void warmUp(Bench bench) {
    TestCluster cluster = bench.cluster("warm-up");
    cluster.start(Bench.SPEC, "size: 1");
    try (PacedClient client = new PacedClient(cluster, any -> {})) {
      client.repeat(7000, 500, i -> client.lockAndRelease("lock-" + i));
    }
    cluster.delete();
  }

  void measure(int runs) {
    for (int i = 1; i <= runs; i++) {
      run(bench.cluster(use.part() + "-plain-" + i), false);
      run(bench.cluster(use.part() + "-logged-" + i), true);
    }
    with.slowWrites.printRatio(
        use.words + ": 99th percentile of writes", "without a log", without.slowWrites, 1.2);
    with.memory.printRatio(
        use.words + ": memory of the largest member", "without a log", without.memory, 1.2);
    podMemory.printWorst(use.words + ": memory of the log's pod", 96);
    if (use == Use.DELETE) {
      complete.printWorst(use.words + ": from the request until the log is complete", 30);
    }
  }

  private void run(TestCluster cluster, boolean logged) {
    cluster.start(Bench.SPEC, room(), LogBench.SIZE);
    Optional<LogInBucket> log = Optional.of(new LogInBucket(cluster, bucket)).filter(any -> logged);
    Members figures = logged ? with : without;
    Figure millis = new Figure("ms");
    try (PacedClient client = new PacedClient(cluster, millis::add)) {
      long before = prepare(client, log);
      millis.samples.clear();
      var members = new PeakMemory(cluster.each(TestMember::local), figures.memory);
      var pod = log.map(one -> new PeakMemory(List.of(one.pod()), podMemory));
      try (members) {
        Stopwatch time = Stopwatch.createStarted();
        Supplier<List<Double>> cpu = cpuFromNow(cluster, log);
        int failed = live(cluster, client, log);
        System.out.printf(
            "%s: %d puts in %s, %d steps failed, %d puts over 1 s, the slowest %.0f ms; CPU seconds of the members and the log: %s%n",
            cluster.name(),
            millis.samples.size(),
            time,
            failed,
            millis.samples.stream().filter(one -> one > 1000).count(),
            millis.at(100),
            cpu.get());
        log.ifPresent(LogInBucket::awaitStored);
      } finally {
        pod.ifPresent(PeakMemory::close);
      }
      figures.slowWrites.add(millis.at(99));
      if (log.isPresent()) {
        restore(cluster, use == Use.DELETE ? before : log.get().end());
        Verify.verify(cluster.status().backup.log.after < before, "the log has begun again");
      }
    }
    cluster.delete();
  }

  /** All pods share this machine's cores, so what one uses slows the others. */
  private static Supplier<List<Double>> cpuFromNow(TestCluster cluster, Optional<LogInBucket> log) {
    List<WorldPod> pods = new ArrayList<>(cluster.each(TestMember::local));
    log.map(LogInBucket::pod).ifPresent(pods::add);
    List<WorldProcess> all = pods.stream().flatMap(pod -> pod.process().stream()).toList();
    Map<WorldProcess, Duration> before = Maps.toMap(all, WorldProcess::cpuTime);
    return () ->
        all.stream()
            .filter(WorldProcess::isAlive)
            .map(one -> one.cpuTime().minus(before.get(one)).toMillis() / 1e3)
            .toList();
  }

  private String room() {
    return "storageSpec: {volumeSizeRequest: 8Gi}, "
        + (use == Use.OVERWRITES
            ? "etcdOptions: [--quota-backend-bytes=%d]".formatted(QUOTA)
            : "compaction: {keep: 10m}");
  }

  /** Begins the log, lets compilers settle, and returns the last revision. */
  private long prepare(PacedClient client, Optional<LogInBucket> log) {
    Repeater writes = new Repeater(Duration.ofMillis(100), () -> client.put("first", 1));
    try (writes) {
      log.ifPresent(one -> one.begin(LogBench.EVERY));
    }
    client.repeat(100 * Math.min(SECONDS, 20), 1000, any -> client.put("first", 1));
    client.importKeys(JOBS, keys());
    return client.put("first", 1);
  }

  private int keys() {
    return use == Use.DELETE ? KEYS : 100;
  }

  /** Returns how many steps have failed. */
  private int live(TestCluster cluster, PacedClient client, Optional<LogInBucket> log) {
    return switch (use) {
      case WRITES -> write(client, SECONDS);
      case LEASES -> client.repeat(250 * SECONDS, 250, i -> client.lockAndRelease("lock-" + i));
      case OVERWRITES -> overwrite(client);
      case DELETE -> {
        var writes = CompletableFuture.supplyAsync(() -> write(client, SECONDS));
        Instant asked = Instant.now();
        // etcd may answer with a timeout, and still deletes them.
        int failed = client.repeat(1, 1, any -> client.deleteAll(JOBS));
        cluster.await("the keys are gone", () -> client.count(JOBS) == 0);
        if (log.isPresent()) {
          long after = client.put("first", 1);
          cluster.await("the log has the deletion", () -> log.get().end() >= after);
          complete.addSecondsSince(asked);
        }
        yield failed + writes.join();
      }
      case OUTAGE -> {
        bucket.close();
        int failed = write(client, OUTAGE);
        bucket.restart();
        yield failed + write(client, SECONDS);
      }
    };
  }

  private static int write(PacedClient client, int seconds) {
    return client.repeat(1000 * seconds, 1000, i -> client.put("key-" + i % 10_000, 1000));
  }

  /**
   * It compacts so that the history takes a quarter of the quota, which is about a second. A
   * shorter run would keep even less, and a compaction would overtake the log.
   */
  private static int overwrite(PacedClient client) {
    int steps = 10 * VALUES_IN_QUOTA;
    int kept = VALUES_IN_QUOTA / 8;
    return client.repeat(
        steps,
        (double) steps / Math.max(SECONDS, USUAL_SECONDS),
        i -> {
          long revision = client.put("key-" + i % 10, QUOTA / VALUES_IN_QUOTA);
          if (i % kept == kept - 1) {
            client.compact(revision - kept);
          }
        });
  }

  /** Fails unless a copy at this revision has the keys and takes its first write. */
  private void restore(TestCluster source, long revision) {
    TestCluster copy = bench.cluster(source.name() + "-copy");
    copy.start(
        Bench.SPEC,
        room(),
        "size: 1",
        bucket.backup("30d"),
        "bootstrap: {backup: {cluster: %s, revision: %d}}".formatted(source.name(), revision));
    try (PacedClient client = new PacedClient(copy, any -> {})) {
      client.put("first", 1);
      Verify.verify(client.count(JOBS) == keys(), "%s lacks keys", copy.name());
    }
    copy.delete();
  }
}
