package dev.requorum.e2e.bench;

import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.WorldProcess;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.ports.task.Compression;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Backs up a cluster by hand and by the operator in turn, while a client writes. */
final class BackupFigures {
  private static final Duration CALM = Duration.ofSeconds(10);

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

  private final TestCluster cluster;
  private final BackupBucket bucket;
  private final Figure byHand = new Figure("s");
  private final Figure slowBefore = new Figure("ms");

  /** The operator's backups with one compression. */
  final class Ours {
    private final Compression compression;
    private final Figure time = new Figure("s");
    private final Figure memory = new Figure("MB");
    private final Figure slowMeanwhile = new Figure("ms");
    private final Figure refused = new Figure("writes");
    private final Figure growth = new Figure("%");

    private final Set<String> progress = ConcurrentHashMap.newKeySet();

    private Ours(Compression compression) {
      this.compression = compression;
    }

    private void noteProgress(EtcdCluster seen) {
      Optional.ofNullable(seen.getStatus().backup)
          .map(status -> status.progress)
          .filter(text -> text.contains(" MiB "))
          .ifPresent(progress::add);
    }

    void printTime(String backup, double aim) {
      time.printRatio(backup, "by hand", byHand, aim);
    }

    void printCosts(String backup) {
      System.out.printf(
          "| %s: reports of its bytes in the status | %d | %s | |%n",
          backup, progress.size(), progress.stream().sorted().findFirst().orElse(""));
      memory.print(backup + ": memory, without the page cache", "", 200);
      slowMeanwhile.printRatio(backup + ": 99th percentile of writes", "before", slowBefore, 2);
      refused.printWorst(backup + ": refused writes", 0);
      growth.printWorst(backup + ": growth of the database", 10);
    }
  }

  BackupFigures(TestCluster cluster, BackupBucket bucket) {
    this.cluster = cluster;
    this.bucket = bucket;
  }

  List<Ours> measure(int runs, Compression... compressions) {
    List<Ours> all = Stream.of(compressions).map(Ours::new).toList();
    try (SteadyWriter writer = new SteadyWriter(List.of(anyMember(true)))) {
      for (int i = 1; i <= runs; i++) {
        writer.take();
        Uninterruptibles.sleepUninterruptibly(CALM);
        slowBefore.add(writer.take().millis().at(99));
        backUpByHand();
        for (Ours ours : all) {
          try (ClusterProfile profile = new ClusterProfile(cluster)) {
            profile.print(backUpByOperator(writer, ours));
          }
          System.out.printf(
              "%s up to backup %d: by hand %s, by the operator with %s %s%n",
              cluster.name(), i, byHand, ours.compression.program(), ours.time);
        }
      }
    }
    return all;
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
        cluster.site().world().startProcess("by-hand", List.of("sh", "-euc", BY_HAND), environment);
    if (shell.awaitEnd(TestCluster.LIMIT) != 0) {
      throw new IllegalStateException("no backup by hand:\n" + shell.log());
    }
    byHand.addSecondsSince(start);
  }

  /** Counts from the creation of the pod to the end of its container. Returns the former. */
  private Instant backUpByOperator(SteadyWriter writer, Ours ours) {
    String name = cluster.name() + "-backup";
    PodResource pod = cluster.client().pods().withName(name);
    List<Long> before = databases(cluster);
    pod.waitUntilCondition(Objects::isNull, TestCluster.LIMIT.toSeconds(), TimeUnit.SECONDS);
    CompletableFuture<?> stored = pod.informOnCondition(BackupFigures::hasSucceeded);
    CompletableFuture<?> reports =
        cluster
            .resource()
            .informOnCondition(
                seen -> {
                  seen.forEach(ours::noteProgress);
                  return false;
                });
    cluster.change(
        bucket.backup("2m"), "backup: {compression: %s}".formatted(ours.compression.program()));
    String podUid =
        pod.waitUntilCondition(Objects::nonNull, TestCluster.LIMIT.toSeconds(), TimeUnit.SECONDS)
            .getMetadata()
            .getUid();
    Instant start = Instant.now();
    writer.take();
    List<Long> bytes = new ArrayList<>();
    cluster.await(
        "the backup is stored",
        () -> {
          bytes.add(cluster.site().world().pod(cluster.namespace(), name).anonymousBytes());
          return stored.isDone();
        });
    stored.join();
    reports.cancel(false);
    ours.time.addSecondsSince(start);
    SteadyWriter.Writes writes = writer.take();
    ours.slowMeanwhile.add(writes.millis().at(99));
    ours.refused.add(writes.refused());
    ours.memory.add(Collections.max(bytes) / 1e6);
    List<Long> after = databases(cluster);
    List.of(0, 1, 2).forEach(i -> ours.growth.add(100.0 * after.get(i) / before.get(i) - 100));
    requireAsAsked(podUid, ours.compression);
    cluster.change("backup: null");
    return start;
  }

  private void requireAsAsked(String podUid, Compression compression) {
    cluster.await("the backup is on record", () -> podUid.equals(cluster.status().backup.pod));
    String why = cluster.status().backup.latest.notCompared;
    if (why != null) {
      throw new IllegalStateException("the backup is not proven: " + why);
    }
    String file = cluster.status().backup.latest.file;
    if (!file.endsWith(compression.ending())) {
      throw new IllegalStateException(file + " is not packed with " + compression.program());
    }
  }

  TestMember anyMember(boolean leads) {
    return Iterables.find(cluster.members(), member -> member.status().leads() == leads);
  }

  /** The size of each member's database, in bytes. */
  static List<Long> databases(TestCluster cluster) {
    return cluster.each(member -> member.etcdctl("endpoint", "status", "-w", "json")).stream()
        .map(json -> Long.valueOf(json.replaceAll("(?s).*\"dbSize\":(\\d+).*", "$1")))
        .toList();
  }

  private static boolean hasSucceeded(List<Pod> pods) {
    return pods.stream()
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .map(container -> container.getState().getTerminated())
        .anyMatch(end -> end != null && end.getExitCode() == 0);
  }
}
