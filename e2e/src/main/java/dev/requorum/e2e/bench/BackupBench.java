package dev.requorum.e2e.bench;

import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.ports.task.Compression;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * {@code make bench-backup}: recoveries of clusters that lost all disks, and of three sizes from a
 * survivor; backups of two large clusters by hand and by the operator in turn, while a client
 * writes; and a defragmentation.
 */
public final class BackupBench {
  private static final int RUNS = Program.count("RUNS", 3);
  private static final int MEBIBYTES = Program.count("BACKUP_MIB", 1024);

  /** The operator defragments a member only if that frees 205 MiB. */
  private static final int WORTH_DEFRAGMENTING = 300;

  /**
   * As often as Kubernetes. The usual five seconds are over before a large snapshot is saved, and
   * then no member can confirm it.
   */
  private static final String COMPACTION = "etcdOptions: null, compaction: {keep: 5m}";

  private final Bench bench;
  private final TestCluster cluster;
  private final BackupBucket bucket;

  private BackupBench(Bench bench) {
    this.bench = bench;
    cluster = bench.cluster("large");
    bucket = new BackupBucket(bench.site.world(), bench.namespace, false);
  }

  public static void main(String[] args) {
    List<String> all = List.of("lost", "digits", "sizes", "text");
    List<String> parts = Parts.chosen("BACKUP_PARTS", all, all);
    Program.run(() -> new BackupBench(Bench.forPods()).run(parts));
  }

  private void run(List<String> parts) {
    if (parts.contains("lost")) {
      measureLossOfAllDisks();
    }
    if (parts.contains("digits")) {
      measureDigits();
    }
    if (parts.contains("sizes")) {
      IntStream.of(MEBIBYTES / 2, MEBIBYTES, 2 * MEBIBYTES).forEach(this::measureRebuild);
    }
    if (parts.contains("text")) {
      measureText();
      if (MEBIBYTES >= WORTH_DEFRAGMENTING) {
        measureDefragmentation();
      } else {
        System.out.println(
            "left out: defragmentation, which needs BACKUP_MIB=" + WORTH_DEFRAGMENTING);
      }
    }
    bench.applications.assertAsExpected();
  }

  private void measureLossOfAllDisks() {
    RecoveryFigures times = new RecoveryFigures(bench.applications);
    for (int i = 1; i <= RUNS; i++) {
      times.loseAllDisks(bench.cluster("lost-" + i), bucket);
    }
    times.writesBack.print("all disks lost: writes accepted again", "", 15);
    times.allVoters.print("all disks lost: three voters again", "", 25);
  }

  private void measureDigits() {
    TestCluster digits = bench.cluster("digits");
    filled(digits, Filling.RANDOM_DIGITS)
        .measure(RUNS, Compression.ZSTD)
        .get(0)
        .printTime("backup of %d MiB of random digits with zstd".formatted(MEBIBYTES), 1);
    bench.applications.delete(digits);
  }

  private void measureText() {
    List<BackupFigures.Ours> both =
        filled(cluster, Filling.KUBERNETES_TEXT).measure(RUNS, Compression.GZIP, Compression.ZSTD);
    String backup = "backup of %d MiB".formatted(MEBIBYTES);
    both.get(0).printTime(backup, 1.5);
    both.get(0).printCosts(backup);
    both.get(1).printTime(backup + " of text with zstd", 1);
    both.get(1).printCosts(backup + " of text with zstd");
  }

  private BackupFigures filled(TestCluster empty, Filling values) {
    bench.applications.start(
        empty, Bench.SPEC, COMPACTION, "storageSpec: {volumeSizeRequest: 8Gi}");
    var figures = new BackupFigures(empty, bucket);
    values.write(new Member(figures.anyMember(true)), MEBIBYTES);
    return figures;
  }

  /** The disks of the local world are in memory, and a rebuild needs the data four times. */
  private void measureRebuild(int mebibytes) {
    TestCluster sized = bench.cluster("size-" + mebibytes);
    bench.applications.start(
        sized,
        Bench.SPEC,
        COMPACTION,
        "etcdOptions: [--quota-backend-bytes=17179869184]",
        "storageSpec: {volumeSizeRequest: 40Gi}");
    Filling.KUBERNETES_TEXT.write(new Member(sized.leader()), mebibytes);
    Figure writesBack = new Figure("s");
    writesBack.add(RecoveryTimer.loseAllBut(sized.leader()).writesBack());
    writesBack.print(
        "rebuild of %d MiB: writes accepted again".formatted(mebibytes),
        "drained: " + Boolean.TRUE.equals(sized.recovery().restore.drains),
        12 * Math.max(1, mebibytes / 1024));
    bench.applications.delete(sized);
  }

  /** Deletes three quarters of the data, and lets the operator defragment while clients write. */
  private void measureDefragmentation() {
    long before = mebibytes();
    cluster.change("upkeep: {enabled: false}");
    TestMember member = cluster.member(0);
    member.etcdctl("del", "/registry/pods/1", "/registry/pods/4", "--command-timeout=1m");
    String revision = String.valueOf(member.status().revision());
    member.etcdctl("compact", "--physical", "--command-timeout=5m", revision);
    try (SteadyWriter writer = new SteadyWriter(cluster.members())) {
      Instant start = Instant.now();
      cluster.change("upkeep: null");
      cluster.await("the upkeep begins", () -> !cluster.isHealthy());
      cluster.await("all databases shrink", () -> cluster.isHealthy() && mebibytes() < before / 2);
      SteadyWriter.Writes writes = writer.take();
      long slow = writes.millis().samples.stream().filter(took -> took > 1000).count();
      Figure.printRow(
          "defragmentation from %d to %d MiB in %d s: failed writes"
              .formatted(before, mebibytes(), Duration.between(start, Instant.now()).toSeconds()),
          "%d of %d".formatted(writes.refused(), writes.millis().samples.size()),
          "%d took over a second, the longest %.0f ms".formatted(slow, writes.millis().at(100)),
          "0",
          writes.refused() == 0);
    }
  }

  private long mebibytes() {
    return Collections.max(BackupFigures.databases(cluster)) >> 20;
  }
}
