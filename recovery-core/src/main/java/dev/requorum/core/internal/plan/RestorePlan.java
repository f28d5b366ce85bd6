package dev.requorum.core.internal.plan;

import static dev.requorum.core.internal.NextStep.first;

import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.internal.incident.LastKnownUpdate;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.restore.RestorePoint;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Plans how a running cluster goes back to a restore point.
 *
 * <p>The hash covers the request, the cluster id and the data. A restore changes the cluster id,
 * and a request that is created again has another id, so no approval is used twice. Writes since
 * the plan was made do not void it.
 *
 * @param now its record has the members' revisions of this observation
 */
public record RestorePlan(Situation now, RestorePoint point) {
  /** Meanwhile retention may have deleted the files, or somebody their key. */
  private static final Duration CHECK_LASTS = Duration.ofMinutes(10);

  public static RestorePlan of(Situation now, RestorePoint point) {
    return new RestorePlan(
        now.knowing(
            LastKnownUpdate.after(now.seen(), now.assessment(), now.known(), Duration.ZERO)),
        point);
  }

  /** The plan that is to begin in this turn. */
  public static Optional<RestorePlan> due(Situation now) {
    return now.seen().goal().recovery().restores().value().orElse(List.of()).stream()
        .filter(point -> now.record().incidentOf(point.request()).isEmpty())
        .map(point -> of(now, point))
        .filter(plan -> plan.isApproved() && !plan.needsNewCheck() && plan.obstacle().isEmpty())
        .findFirst();
  }

  public String hash() {
    return hash(point, now.known());
  }

  public static String hash(RestorePoint point, LastKnown known) {
    return Sha256.toApprove(
        String.join(
            "\n",
            "request " + point.request().id(),
            "cluster " + known.clusterId().map(ClusterId::toString).orElse(""),
            "backup " + point.backup().name(),
            "revision " + point.backup().revision()));
  }

  public boolean isApproved() {
    return now.seen().goal().recovery().approvedPlan().equals(Optional.of(hash()));
  }

  public boolean needsNewCheck() {
    return Duration.between(point.checkedAt(), now.seen().at()).compareTo(CHECK_LASTS) > 0;
  }

  /** At least so many revisions are discarded. */
  public long discards() {
    return Revisions.lostAtLeast(now.record(), point.backup());
  }

  /**
   * Why no member may be stopped now. Each must be able to start again, in case the restore is
   * called off.
   */
  public Optional<String> obstacle() {
    if (now.record().ongoing().isPresent()) {
      return Optional.of("Another rebuild is under way, or the quorum is lost");
    }
    if (now.assessment().members().isEmpty() || !now.known().bootstrapped()) {
      return Optional.of("No quorum confirms the members");
    }
    WorkloadView workload = now.workload();
    return first(
            () -> Plan.unrecoverable(workload),
            () ->
                Plan.unreadable(
                    "Kubernetes' objects", workload.pods(), workload.volumes(), workload.nodes()),
            () -> Plan.unreachable(now, voter -> true),
            () -> Plan.silentNode(now.processes()),
            () ->
                now.assessment().up().stream()
                    .flatMap(voter -> Plan.whyNotStopped(voter.name(), now).stream())
                    .findFirst())
        .map(NextStep::message)
        .or(this::rollout)
        .or(
            () ->
                recipient().isEmpty()
                    ? Optional.of("No voter that answers has its claim")
                    : Optional.empty());
  }

  private Optional<String> rollout() {
    return now.assessment().up().stream()
        .flatMap(voter -> now.workload().pod(voter.name()).stream())
        .filter(PodView::outdated)
        .findFirst()
        .map(
            pod ->
                "The pod template has changed, and %s does not run with it yet"
                    .formatted(pod.name()));
  }

  /**
   * The member whose claim gets the data. Backups on a volume may be out of reach on other nodes
   * than that of the check.
   */
  private Optional<Recipient> recipient() {
    ClusterRef cluster = now.seen().goal().cluster();
    return now.assessment().up().stream()
        .filter(
            voter ->
                MemberVolume.isThere(voter.name(), now.known().member(voter.id()), now.workload()))
        .flatMap(
            voter ->
                cluster.ordinalOf(voter.name()).stream()
                    .mapToObj(ordinal -> new Recipient(voter.id(), voter.name(), ordinal)))
        .min(
            Comparator.comparing(
                    (Recipient one) ->
                        !now.workload().pod(one.name()).flatMap(PodView::node).equals(point.node()))
                .thenComparing(Recipient::ordinal));
  }

  /** For a plan without an {@link #obstacle}. */
  public RecoveryPlan plan() {
    long once = now.policy().revisionBump();
    long bump =
        Math.max(
            once + Revisions.lead(now.record(), point.backup()),
            Revisions.pastLostDirectories(point.backup().revision(), now.record(), once));
    return new RecoveryPlan(
        Strategy.RESTORE,
        "",
        recipient().orElseThrow().storedWith(point.backup()),
        bump,
        List.of(),
        OptionalLong.empty(),
        Optional.of(point.backup()),
        hash(),
        false,
        List.of(),
        false,
        Optional.of(point.request()));
  }
}
