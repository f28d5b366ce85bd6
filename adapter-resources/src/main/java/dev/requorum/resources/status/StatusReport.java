package dev.requorum.resources.status;

import static dev.requorum.resources.status.Finding.Type.AVAILABLE;
import static dev.requorum.resources.status.Finding.Type.DEGRADED;
import static dev.requorum.resources.status.Finding.Type.PROGRESSING;

import dev.requorum.core.bootstrap.BootstrapStep;
import dev.requorum.core.engine.Turn;
import dev.requorum.fabric8.status.BackupStatus;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.RecordNotKept;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.RotationStatus;
import dev.requorum.resources.status.Finding.Truth;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects what one round has to say. Each subject adds its part; {@link StatusWriter} stores it.
 */
public final class StatusReport {

  /** Becomes one Event for each key. */
  public record Warning(String key, Reason reason, String message) {}

  final Optional<Turn> turn;
  Optional<BackupStatus> backup = Optional.empty();
  Optional<RotationStatus> rotation = Optional.empty();
  List<String> plan = List.of();
  List<String> commands = List.of();

  /** The first cause for which this round may not have applied all of the manifest. */
  Optional<Finding> unmet = Optional.empty();

  private boolean knowsClientUrl;
  private Optional<URI> clientUrl = Optional.empty();
  private final Map<Finding.Type, Finding> findings = new EnumMap<>(Finding.Type.class);
  private final List<Warning> warnings = new ArrayList<>();
  private boolean movesToTls;
  private boolean busy;
  private boolean troubled;

  private StatusReport(Optional<Turn> turn) {
    this.turn = turn;
  }

  public static StatusReport of(Turn turn) {
    StatusReport report = new StatusReport(Optional.of(turn));
    TurnConditions.of(turn).forEach(report::set);
    return report;
  }

  /** With the state of the certificates, and the URLs for clients during a move to TLS. */
  public static StatusReport of(Turn turn, Optional<Finding> certificates, Optional<String> urls) {
    String more = urls.map(" "::concat).orElse("");
    StatusReport report = of(turn);
    report.movesToTls = urls.isPresent();
    certificates.ifPresent(
        tls -> report.set(tls.type().is(tls.truth(), tls.reason(), tls.message() + more)));
    return report;
  }

  /** For a cluster that the operator leaves alone until a human corrects the cause. */
  public static StatusReport leftAlone(Reason reason, String message) {
    return unseen(Truth.FALSE, reason, message);
  }

  /** For a cluster whose members do not start yet. */
  public static StatusReport starting(String message) {
    return unseen(Truth.TRUE, Reason.BOOTSTRAPPING, message);
  }

  /** For a cluster whose members wait for the data of {@code spec.bootstrap}. */
  public static StatusReport bootstrapping(BootstrapStep.Hold hold) {
    Reason reason = hold.reason();
    Truth restored = reason == Reason.DATA_RESTORED ? Truth.TRUE : Truth.FALSE;
    return (hold.stuck() ? leftAlone(reason, hold.message()) : starting(hold.message()))
        .set(Finding.Type.BOOTSTRAPPED.is(restored, reason, hold.message()));
  }

  public static StatusReport notObserved(PortFailure why) {
    if (why instanceof RecordNotKept) {
      Reason outdated = Reason.DEFINITION_OUTDATED;
      return leftAlone(outdated, why.getMessage())
          .set(Finding.Type.RECOVERY_BLOCKED.is(true, outdated, why.getMessage()));
    }
    Reason reason = why instanceof PortRefusal ? Reason.ACT_REFUSED : Reason.PORT_FAILED;
    return unseen(Truth.UNKNOWN, reason, String.valueOf(why.getMessage()));
  }

  private static StatusReport unseen(Truth progressing, Reason reason, String message) {
    return new StatusReport(Optional.empty())
        .set(AVAILABLE.is(Truth.UNKNOWN, reason, "The operator does not observe the quorum."))
        .set(PROGRESSING.is(progressing, reason, message))
        .set(DEGRADED.is(Truth.UNKNOWN, reason, "The operator does not observe the members."));
  }

  public StatusReport set(Finding finding) {
    findings.put(finding.type(), finding);
    return this;
  }

  /** Says under {@code Progressing} why the manifest is not followed. */
  public StatusReport refusing(Reason reason, String message) {
    unmet(reason, message);
    return set(PROGRESSING.is(false, reason, message));
  }

  /** Names a request that failed after the turn, unless something makes progress. */
  public StatusReport failing(PortFailure why) {
    unmet(Reason.PORT_FAILED, String.valueOf(why.getMessage()));
    return ifIdle(PROGRESSING.is(true, Reason.PORT_FAILED, String.valueOf(why.getMessage())));
  }

  /** Says that it is unknown which pods are outdated. A watch reports when that ends. */
  public StatusReport awaitingStatefulSet() {
    unmet(Reason.ROLLING_OUT, "Waiting for Kubernetes to observe the changed StatefulSet.");
    return this;
  }

  /** Names the step of a downgrade, unless the turn or a refusal says what it waits for. */
  public void downgrading(String message) {
    busy();
    if (finding(PROGRESSING).orElseThrow().reason() == Reason.AS_DESIRED) {
      unmet(Reason.DOWNGRADING, message);
      set(PROGRESSING.is(true, Reason.DOWNGRADING, message));
    }
  }

  private void unmet(Reason reason, String message) {
    troubled = true;
    if (unmet.isEmpty()) {
      unmet = Optional.of(Finding.Type.READY.is(false, reason, message));
    }
  }

  /** Names upkeep that needs a human, unless something makes progress. */
  public StatusReport stuck(Reason reason, String message) {
    troubled = true;
    return ifIdle(PROGRESSING.is(false, reason, message));
  }

  /** Names upkeep that is under way, unless something else makes progress. */
  public StatusReport working(Reason reason, String message) {
    busy();
    return ifIdle(PROGRESSING.is(true, reason, message));
  }

  private StatusReport ifIdle(Finding other) {
    return finding(PROGRESSING).orElseThrow().truth() == Truth.FALSE ? set(other) : this;
  }

  /** Asks for another round soon: work is under way whose end no watch reports. */
  public void busy() {
    busy = true;
  }

  /** Says at which address clients reach the cluster; empty if it has none. */
  public void clientUrl(Optional<URI> url) {
    knowsClientUrl = true;
    clientUrl = url;
  }

  /** That address; the stored one if this round has not seen to it. */
  public Optional<URI> clientUrl(EtcdCluster cluster) {
    return knowsClientUrl
        ? clientUrl
        : Optional.ofNullable(cluster.getStatus()).map(status -> status.clientURL).map(URI::create);
  }

  public void backup(BackupStatus status) {
    backup = Optional.of(status);
  }

  /** Stores the step of a rotation. No watch tells when the next one is due. */
  public StatusReport rotation(RotationStatus status) {
    rotation = Optional.of(status);
    troubled = true;
    return this;
  }

  /** Adds the plan of a move, and what a human has to type, to the explanation. */
  public StatusReport instructing(List<String> sentences, List<String> toType) {
    plan = sentences;
    commands = toType;
    return this;
  }

  public void warn(String key, Reason reason, String message) {
    warnings.add(new Warning(key, reason, message));
  }

  /** Warns of each pod that does not start, for a cause that waiting hardly solves. */
  public StatusReport warnOfPods() {
    WorkloadView workload = turn.orElseThrow().observation().workload();
    for (PodView pod : new MemberTroubles(turn.orElseThrow()).unstartedPods()) {
      String key = "pod-" + pod.uid() + "-" + pod.lastingTrouble().orElseThrow();
      String message = pod.name() + " does not start: " + workload.whyDown(pod.name());
      warn(key.toLowerCase(Locale.ROOT), Reason.MEMBER_UNHEALTHY, message);
    }
    return this;
  }

  Explanation.Facts facts() {
    Set<Alarm.Kind> alarms =
        turn.stream()
            .flatMap(one -> one.assessment().alarms().stream())
            .map(Alarm::kind)
            .collect(Collectors.toSet());
    boolean waitsForData = turn.isEmpty() && findings.containsKey(Finding.Type.BOOTSTRAPPED);
    return new Explanation.Facts(turn.isPresent(), alarms, movesToTls, waitsForData);
  }

  public Optional<Finding> finding(Finding.Type type) {
    return Optional.ofNullable(findings.get(type));
  }

  /** The warnings that were not announced yet. */
  public List<Warning> warnings() {
    return warnings;
  }

  public boolean isBusy() {
    return busy;
  }

  /** Whether the round left nothing to do. */
  public boolean isCalm() {
    return !busy && !troubled && turn.filter(Turn::isCalm).isPresent();
  }
}
