package dev.requorum.e2e.hunt;

import dev.requorum.e2e.clients.Clients;
import dev.requorum.e2e.clients.Member;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.status.RecoveryStatus.KnownMember;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** How a cluster ends when no fault strikes any more. */
final class Ending {
  static final String HEALTHY = "healthy";

  /** Why a recovery may be blocked for good if there is nothing to rebuild the cluster from. */
  private static final Set<String> NOTHING_LEFT =
      Set.of("NoSurvivor", "MemberUnreachable", "SingleMember");

  /** For so long that reason must not change. */
  private static final Duration STABLE = Duration.ofSeconds(20);

  private final Arena arena;
  private final TestCluster cluster;
  private final Clients clients;
  private final Instant begun = Instant.now();
  private String blocked = "";
  private Instant since = begun;

  Ending(Arena arena, Clients clients) {
    this.arena = arena;
    this.cluster = arena.cluster;
    this.clients = clients;
  }

  /** Returns {@link #HEALTHY}, or the reason why the recovery is rightly blocked. */
  String await(Duration limit) {
    return Await.untilPresent(
        "the cluster is healthy, or nothing is left of it", limit, this::look, cluster::describe);
  }

  private Optional<String> look() {
    try {
      followTheManual();
      if (isHealthy()) {
        return Optional.of(HEALTHY);
      }
      String reason = cluster.blocked();
      if (!reason.equals(blocked) || !NOTHING_LEFT.contains(reason) || canComeBack()) {
        blocked = reason;
        since = Instant.now();
      }
      return since.plus(STABLE).isBefore(Instant.now()) ? Optional.of(reason) : Optional.empty();
    } catch (KubernetesClientException busy) {
      return Optional.empty();
    }
  }

  /** Does what docs/quorum-lost.md asks a human to do. */
  private void followTheManual() {
    DiskLoss.approveDespiteNewVolumes(cluster);
    if ("VolumeKept".equals(cluster.recovery().reason)) {
      cluster.acknowledgeLoss();
    }
    // All restores have failed, as on a full disk. Without the failed pod another one is tried.
    Pod restore = cluster.restorePod().get();
    if (restore != null
        && "Failed".equals(restore.getStatus().getPhase())
        && cluster.blocked().equals("RestoreFailed")) {
      cluster.restorePod().delete();
    }
    if (cluster
        .condition("Progressing")
        .getMessage()
        .contains("when all other members are healthy")) {
      // Two volumes were emptied, and neither member is replaced while the other one is down.
      for (KnownMember known : arena.lastKnown()) {
        if (arena.emptied.contains(known.memberId) && member(known).isStuck("CrashLoopBackOff")) {
          new Strike(arena, List.of(member(known).ordinal())).begin(Fault.DISK_LOST);
        }
      }
    }
  }

  private boolean hasNoIncident() {
    return Set.of("", "Completed").contains(cluster.phase());
  }

  /** What the operator saw while faults went on does not count. */
  private boolean isHealthy() {
    return cluster.isHealthy()
        && hasNoIncident()
        && arena.lastKnown().stream().allMatch(known -> Instant.parse(known.seenAt).isAfter(begun))
        && cluster.members().stream().allMatch(member -> says(member, Member.Status::serves));
  }

  /** Whether the faults have left enough of the voters that a quorum last confirmed. */
  private boolean canComeBack() {
    var voters = arena.lastKnown().stream().filter(m -> !Boolean.TRUE.equals(m.learner)).toList();
    var intact = voters.stream().filter(this::isIntact).toList();
    return intact.size() > voters.size() / 2 || intact.stream().anyMatch(this::canBeAsked);
  }

  private boolean isIntact(KnownMember known) {
    return Arena.claimUid(member(known)).equals(Optional.ofNullable(known.volumeUid))
        && !arena.emptied.contains(known.memberId);
  }

  /**
   * etcd opens its client port only when it has seen a leader. So a voter answers nobody if a fault
   * ended its process about when the quorum was lost, or later.
   */
  private boolean canBeAsked(KnownMember known) {
    long ended = arena.endedAt.getOrDefault(known.name, Long.MIN_VALUE);
    return ended < clients.lastAcknowledged().returned() - TimeUnit.SECONDS.toNanos(10)
        || says(member(known), status -> status.memberId().equals(known.memberId));
  }

  private static boolean says(TestMember member, Predicate<Member.Status> what) {
    return new Member(member).status().filter(what).isPresent();
  }

  private TestMember member(KnownMember known) {
    return cluster.member(Integer.parseInt(known.name.substring(known.name.lastIndexOf('-') + 1)));
  }
}
