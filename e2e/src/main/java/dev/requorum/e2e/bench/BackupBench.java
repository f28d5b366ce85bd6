package dev.requorum.e2e.bench;

import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.LocalSite;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.World;
import dev.requorum.e2e.world.WorldProcess;
import dev.requorum.fabric8.controlplane.Binaries;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * {@code make bench}: recoveries of clusters that lost all disks; then backups of a large cluster
 * by hand and by the operator in turn, while a client writes; then its rebuild from a survivor, and
 * its defragmentation.
 */
public final class BackupBench {
  private static final int RUNS = Program.count("RUNS", 3);
  private static final int MEBIBYTES = Program.count("BACKUP_MIB", 1024);
  private static final Duration CALM = Duration.ofSeconds(10);

  /** The operator defragments a member only if that frees 205 MiB. */
  private static final int WORTH_DEFRAGMENTING = 300;

  /** gzip packs as fast as it can, as the operator does. */
  private static final String BY_HAND =
      """
      cd "$(mktemp -d -p /run)"
      "$ETCDCTL" --endpoints="http://$MEMBER:2379" snapshot save snapshot.db
      gzip --fast snapshot.db
      curl -fsS --aws-sigv4 aws:amz:us-east-1:s3 --user "$KEYS" \\
        -H "x-amz-content-sha256: UNSIGNED-PAYLOAD" -T snapshot.db.gz "$BUCKET/by-hand.db.gz"
      rm snapshot.db.gz
      """;

  private final Bench bench;
  private final TestCluster cluster;
  private final BackupBucket bucket;
  private final Figure byHand = new Figure("s");
  private final Figure ours = new Figure("s");
  private final Figure memory = new Figure("MB");
  private final Figure slowBefore = new Figure("ms");
  private final Figure slowMeanwhile = new Figure("ms");
  private final Figure refused = new Figure("writes");
  private final Figure growth = new Figure("%");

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
    bench.applications.start(cluster, Bench.SPEC, "storageSpec: {volumeSizeRequest: 8Gi}");
    measureBackups();
    if (MEBIBYTES >= WORTH_DEFRAGMENTING) {
      measureRebuild();
      measureDefragmentation();
    } else {
      System.out.println(
          "left out: rebuild and defragmentation, which need BACKUP_MIB=" + WORTH_DEFRAGMENTING);
    }
    bench.applications.assertAsExpected();
  }

  private void measureBackups() {
    TestMember leader = anyMember(true);
    KubernetesText.write(new Member(leader), MEBIBYTES);
    try (SteadyWriter writer = new SteadyWriter(List.of(leader))) {
      for (int i = 1; i <= RUNS; i++) {
        writer.take();
        Uninterruptibles.sleepUninterruptibly(CALM);
        slowBefore.add(writer.take().millis().at(99));
        backUpByHand();
        backUpByOperator(writer);
        System.out.printf("up to backup %d: by hand %s, by the operator %s%n", i, byHand, ours);
      }
    }
    String backup = "backup of %d MiB".formatted(MEBIBYTES);
    ours.printRatio(backup, "by hand", byHand, 1.5);
    memory.print(backup + ": memory, without the page cache", "", 200);
    slowMeanwhile.printRatio(backup + ": 99th percentile of writes", "before", slowBefore, 2);
    refused.printWorst(backup + ": refused writes", 0);
    growth.printWorst(backup + ": growth of the database", 10);
  }

  private void backUpByHand() {
    Map<String, String> environment =
        Map.of(
            "ETCDCTL", Binaries.path("etcdctl-" + Bench.VERSION).toString(),
            "MEMBER", anyMember(false).local().address(),
            "BUCKET", bucket.url(),
            "KEYS", BackupBucket.ACCESS_KEY + ":" + BackupBucket.SECRET_KEY);
    Instant start = Instant.now();
    WorldProcess shell =
        bench.site.world().startProcess("by-hand", List.of("sh", "-euc", BY_HAND), environment);
    if (shell.awaitEnd(TestCluster.LIMIT) != 0) {
      throw new IllegalStateException("no backup by hand:\n" + shell.log());
    }
    byHand.addSecondsSince(start);
  }

  /** Counts from the creation of the pod to the end of its container. */
  private void backUpByOperator(SteadyWriter writer) {
    String name = cluster.name() + "-backup";
    PodResource pod = cluster.client().pods().withName(name);
    List<Long> before = databases();
    pod.waitUntilCondition(Objects::isNull, TestCluster.LIMIT.toSeconds(), TimeUnit.SECONDS);
    CompletableFuture<?> stored = pod.informOnCondition(BackupBench::hasSucceeded);
    cluster.change(bucket.backup("2m"));
    pod.waitUntilCondition(Objects::nonNull, TestCluster.LIMIT.toSeconds(), TimeUnit.SECONDS);
    Instant start = Instant.now();
    writer.take();
    List<Long> bytes = new ArrayList<>();
    cluster.await(
        "the backup is stored",
        () -> {
          bytes.add(bench.site.world().pod(cluster.namespace(), name).anonymousBytes());
          return stored.isDone();
        });
    stored.join();
    ours.addSecondsSince(start);
    SteadyWriter.Writes writes = writer.take();
    slowMeanwhile.add(writes.millis().at(99));
    refused.add(writes.refused());
    memory.add(Collections.max(bytes) / 1e6);
    List<Long> after = databases();
    List.of(0, 1, 2).forEach(i -> growth.add(100.0 * after.get(i) / before.get(i) - 100));
    cluster.change("backup: null");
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

  private TestMember anyMember(boolean leads) {
    return Iterables.find(cluster.members(), member -> member.status().leads() == leads);
  }

  /** The size of each member's database, in bytes. */
  private List<Long> databases() {
    return cluster.each(member -> member.etcdctl("endpoint", "status", "-w", "json")).stream()
        .map(json -> Long.valueOf(json.replaceAll("(?s).*\"dbSize\":(\\d+).*", "$1")))
        .toList();
  }

  private long mebibytes() {
    return Collections.max(databases()) >> 20;
  }

  private static boolean hasSucceeded(List<Pod> pods) {
    return pods.stream()
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .map(container -> container.getState().getTerminated())
        .anyMatch(end -> end != null && end.getExitCode() == 0);
  }
}
