package dev.requorum.e2e.bench;

import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.LocalSite;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.World;
import dev.requorum.ports.task.Compression;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * {@code make bench}: recoveries of clusters that lost all disks; then backups of two large
 * clusters by hand and by the operator in turn, while a client writes; then the rebuild of one from
 * a survivor, and its defragmentation.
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
    Program.run(() -> new BackupBench(new Bench(LocalSite.in(World.start()))).run());
  }

  private void run() {
    RecoveryFigures times = new RecoveryFigures(bench.applications);
    for (int i = 1; i <= RUNS; i++) {
      times.loseAllDisks(bench.cluster("lost-" + i), bucket);
    }
    times.writesBack.print("all disks lost: writes accepted again", "", 15);
    times.allVoters.print("all disks lost: three voters again", "", 25);
    measureDigits();
    measureText();
    if (MEBIBYTES >= WORTH_DEFRAGMENTING) {
      measureRebuild();
      measureDefragmentation();
    } else {
      System.out.println(
          "left out: rebuild and defragmentation, which need BACKUP_MIB=" + WORTH_DEFRAGMENTING);
    }
    bench.applications.assertAsExpected();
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

  private void measureRebuild() {
    Figure writesBack = new Figure("s");
    RecoveryTimer timer = RecoveryTimer.loseAllBut(cluster.member(1));
    writesBack.add(timer.writesBack());
    writesBack.print("rebuild of %d MiB: writes accepted again".formatted(MEBIBYTES), "", 15);
    cluster.awaitCompleted();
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
