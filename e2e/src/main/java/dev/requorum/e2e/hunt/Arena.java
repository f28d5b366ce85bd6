package dev.requorum.e2e.hunt;

import com.google.common.collect.Maps;
import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.application.Applications;
import dev.requorum.e2e.clients.Answer;
import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.LogInBucket;
import dev.requorum.e2e.fixture.OperatorHandle;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.instrumented.ApiProxy;
import dev.requorum.e2e.instrumented.SharedFiles;
import dev.requorum.e2e.instrumented.WatchedOperator;
import dev.requorum.e2e.world.BackupBucket;
import dev.requorum.e2e.world.Unchecked;
import dev.requorum.fabric8.status.RecoveryStatus.KnownMember;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A cluster and its operator, in a namespace of their own, and what faults did to them. */
final class Arena implements AutoCloseable {
  final TestCluster cluster;
  final ApiProxy proxy;
  final SharedFiles files = new SharedFiles(Unchecked.call(() -> Files.createTempDirectory(null)));
  final OperatorHandle operator;
  final Applications applications = new Applications();

  /** When a fault last ended the process of a pod, by {@link System#nanoTime}. */
  final Map<String, Long> endedAt = new HashMap<>();

  /** The ids of the members whose volumes a fault emptied. */
  final Set<String> emptied = new HashSet<>();

  /** The timelines of the log that a loss has struck, or is about to. */
  final List<String> timelines = new ArrayList<>();

  private BackupBucket bucket;

  /** Starts the operator, and no cluster yet. */
  Arena(Site site, Plan plan) {
    cluster = new TestCluster(site, site.createNamespace(plan.name()), "etcd");
    proxy = new ApiProxy(site.world(), plan.seed());
    operator = WatchedOperator.start(site, cluster.namespace(), proxy, files);
  }

  /** The first call starts the server of its bucket. */
  LogInBucket log() {
    if (bucket == null) {
      bucket = new BackupBucket(cluster.site().world(), cluster.namespace(), false);
    }
    return new LogInBucket(cluster, bucket);
  }

  /** The members as a quorum last confirmed them. */
  List<KnownMember> lastKnown() {
    var known = cluster.recovery().lastKnown;
    return known == null ? List.of() : known.members;
  }

  static Optional<String> claimUid(TestMember member) {
    return Optional.ofNullable(member.claim().get()).map(claim -> claim.getMetadata().getUid());
  }

  /**
   * What the clients have in the cluster, once all members have the same. They must have ended. The
   * application is quiet from now on.
   */
  Map<String, Answer.Entry> store() {
    applications.quiet();
    Set<Member.Store> stores = new HashSet<>();
    cluster.await(
        "all members have the same keys",
        () -> {
          stores.clear();
          stores.addAll(cluster.each(member -> new Member(member).store().orElseThrow()));
          return stores.size() == 1;
        });
    return Maps.filterKeys(
        stores.iterator().next().entries(), key -> !key.startsWith(Application.PREFIX));
  }

  @Override
  public void close() {
    applications.close();
    operator.close();
    proxy.close();
    cluster.delete();
    Optional.ofNullable(bucket).ifPresent(BackupBucket::close);
    cluster.site().deleteNamespace(cluster.namespace());
  }
}
