package dev.requorum.e2e.bench;

import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.BackupOnDemand;
import dev.requorum.e2e.fixture.ClusterSite;
import dev.requorum.e2e.fixture.InstalledOperator;
import dev.requorum.e2e.fixture.Program;
import dev.requorum.e2e.fixture.Repeater;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.fabric8.status.RecoveryStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code make bench-rebuild}: how soon clients write again after the grace period, with today's
 * operator and the one in {@code $EARLIER_IMAGE} in turn. It prints where the time goes.
 *
 * <p>The leader survives, and a client writes to it during the loss. So its WAL has entries that
 * its database lacks, which is the slowest case.
 */
public final class RebuildBench {

  private static final int RUNS = Program.count("RUNS", 3);
  private static final int MEBIBYTES =
      Program.number("REBUILD_MIB", 0, 1500).orElse(1024L).intValue();
  private static final int SHORT_GRACE_SECONDS = 5;
  private static final int GRACE_SECONDS = Program.count("GRACE_SECONDS", 60);
  private static final Duration WRITE_EVERY = Duration.ofMillis(50);

  private final Bench bench;
  private final InstalledOperator operator;
  private final String today;
  private final String earlier = Site.setting("EARLIER_IMAGE").orElseThrow();
  private int clusters;

  private RebuildBench(ClusterSite site) {
    bench = new Bench(site);
    operator = site.installed();
    today = operator.image();
  }

  public static void main(String[] args) {
    Program.run(() -> new RebuildBench(ClusterSite.open()).run());
  }

  private void run() {
    compare(SHORT_GRACE_SECONDS, 1);
    if (GRACE_SECONDS != SHORT_GRACE_SECONDS) {
      compare(GRACE_SECONDS, 0.8);
    }
    if (MEBIBYTES > 0) {
      measureLarge();
    }
    bench.site.deleteNamespace(bench.namespace);
  }

  private void compare(int graceSeconds, double aim) {
    Figure before = new Figure("s");
    Figure ours = new Figure("s");
    for (int i = 0; i < RUNS; i++) {
      operator.run(earlier);
      before.add(loseFollowers(start(graceSeconds), graceSeconds));
      operator.run(today);
      ours.add(loseFollowers(start(graceSeconds), graceSeconds));
    }
    ours.printRatio(
        "writes after a grace period of %d s".formatted(graceSeconds), earlier, before, aim);
  }

  private void measureLarge() {
    Figure ours = new Figure("s");
    for (int i = 0; i < RUNS; i++) {
      TestCluster cluster = start(SHORT_GRACE_SECONDS);
      TestMember leader = cluster.leader();
      String address = leader.pod().require().getStatus().getPodIP();
      Filling.KUBERNETES_TEXT.write(new Member(leader, () -> address), MEBIBYTES);
      new BackupOnDemand(cluster).makeOnClaim();
      ours.add(loseFollowers(cluster, SHORT_GRACE_SECONDS));
    }
    ours.print("the same with %d MiB, right after a backup".formatted(MEBIBYTES), "", 12);
  }

  private TestCluster start(int graceSeconds) {
    TestCluster cluster = bench.cluster("rebuild-" + ++clusters);
    bench.applications.start(
        cluster,
        Bench.SPEC,
        "recovery: {gracePeriod: %ds, downGracePeriod: 10m}".formatted(graceSeconds),
        "storageSpec: {volumeSizeRequest: 8Gi}");
    return cluster;
  }

  /** Returns the seconds from the end of the grace period to the first write. */
  private double loseFollowers(TestCluster cluster, int graceSeconds) {
    TestMember survivor = cluster.leader();
    List<TestMember> lost = cluster.membersExcept(survivor);
    List<Integer> ordinals = lost.stream().map(TestMember::ordinal).toList();
    try (ClusterProfile profile = new ClusterProfile(cluster)) {
      Member client = new Member(survivor, () -> profile.address(survivor.name()));
      Repeater writes = new Repeater(WRITE_EVERY, () -> client.put("probe", "1"));
      try (writes) {
        cluster.holdDown(ordinals);
      }
      lost.forEach(member -> member.claim().delete());
      cluster.release(ordinals);
      Instant written = firstWrite(client);
      cluster.awaitPhase("ScalingOut", "Completed");
      RecoveryStatus recovery = cluster.recovery();
      Instant graceOver =
          Instant.parse(recovery.startedAt)
              .minus(Duration.parse(recovery.evidence.observedLost))
              .plusSeconds(graceSeconds);
      double seconds = Duration.between(graceOver, written).toMillis() / 1e3;
      System.out.printf(
          "%s: writes after %s s; drained: %s, ended sessions: %s%n",
          operator.image(), seconds, recovery.restore.drains, recovery.restore.endedSessions);
      profile.print(graceOver);
      return seconds;
    } finally {
      bench.applications.delete(cluster);
    }
  }

  private static Instant firstWrite(Member client) {
    CompletableFuture<Instant> written = new CompletableFuture<>();
    Repeater tries =
        new Repeater(
            WRITE_EVERY,
            () -> {
              if (client.put("probe", "1")) {
                written.complete(Instant.now());
              }
            });
    try (tries) {
      client.member().cluster().await("a write", written::isDone);
    }
    return written.join();
  }
}
