package dev.requorum.operator.round;

import dev.requorum.core.access.Authorities;
import dev.requorum.core.backup.BackupPrecedence;
import dev.requorum.core.backup.BackupTurn;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.trust.TrustObservation;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.certificates.CertificateState;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.users.ClusterAccess;
import dev.requorum.resources.validation.ClusterRequest;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The subjects that a round takes care of after the turns of the recovery engine. Each adds its
 * part to the report. A request of one subject that fails holds up no other subject.
 */
record Subjects(Wiring wiring, EtcdCluster cluster, Turn turn, StatusReport report) {

  /**
   * Takes care of all subjects.
   *
   * @param earlier why the manifest or the objects were refused
   */
  void all(Optional<Refusal> earlier, ClusterRequest asked, CertificateState certificates) {
    volumes();
    boolean followed = budgetsAndClaims(earlier);
    downgrade(asked, earlier.isEmpty());
    restores();
    boolean upkeepAllowed = BackupPrecedence.allowsUpkeep(backups());
    boolean writes = earlier.filter(Refusal::leavesAlone).isEmpty();
    databases(clientService(followed && upkeepAllowed, writes));
    if (writes) {
      networkPolicy();
    }
    access(writes, earlier.isEmpty() ? secrets(asked, certificates) : Optional.empty());
    secretsOfData();
    disks(upkeepAllowed);
    fullVolumes(writes);
    events();
  }

  /** Changes no object of the manifest. */
  void whilePaused() {
    restores();
    boolean upkeepAllowed = BackupPrecedence.allowsUpkeep(backups());
    databases(clientService(upkeepAllowed, false));
    access(false, Optional.empty());
    disks(upkeepAllowed);
    events();
  }

  /** Changes nothing in etcd. */
  void whileMoving() {
    budgetsAndClaims(Optional.empty());
    backups();
    clientService(false, true);
    events();
  }

  /** Changes no object and no member. */
  void withoutRecord() {
    backups();
    databases(false);
    events();
  }

  /**
   * Updates the disruption budgets, and the size of the claims. Returns whether the manifest is
   * followed.
   */
  private boolean budgetsAndClaims(Optional<Refusal> earlier) {
    return attempt(
        () -> {
          Optional<Refusal> budgets = wiring.objects.protect(cluster, turn);
          boolean leftAlone = earlier.filter(Refusal::leavesAlone).isPresent();
          Optional<Refusal> claims =
              leftAlone ? Optional.empty() : wiring.objects.growClaims(cluster, turn);
          Optional<Refusal> refusal = earlier.or(() -> budgets).or(() -> claims);
          refusal.ifPresent(one -> report.refusing(one.reason(), one.why()));
          refusal.ifPresent(one -> wiring.status.announceRefusal(cluster, one.reason(), one.why()));
          report.warnOfPods();
          return refusal.isEmpty();
        });
  }

  private void downgrade(ClusterRequest asked, boolean followed) {
    Optional<String> tag =
        followed ? Optional.of(ClusterRequest.tagOf(asked.version())) : Optional.empty();
    attempt(
        () -> {
          var backups =
              Optional.ofNullable(cluster.getSpec().backup).map(any -> cluster.backupRecord());
          wiring
              .downgrades
              .advance(turn, asked.policy(), tag, backups)
              .ifPresent(report::downgrading);
          return true;
        });
  }

  /** Marks the claims, and removes former data. */
  private void volumes() {
    wiring.volumes.reconcile(cluster, turn, report);
  }

  private void restores() {
    attempt(
        () -> {
          wiring.keyRestores.answer(cluster, turn, report);
          return true;
        });
    attempt(
        () -> {
          wiring.restores.answer(cluster, turn, report);
          return true;
        });
  }

  /** Empty if backups are off, or a request failed before their turn. */
  private Optional<BackupTurn> backups() {
    return wiring.backups.reconcile(cluster, () -> Optional.of(turn), report, report::failing);
  }

  /**
   * Keeps the Service for clients, and leads them away from a member that is to be defragmented.
   * Returns whether that may begin now.
   */
  private boolean clientService(boolean mayDefragment, boolean followed) {
    Optional<String> resting = wiring.databases.resting(cluster, turn, mayDefragment);
    boolean avoided =
        attempt(() -> wiring.clientServices.reconcile(cluster, turn, resting, followed, report));
    return mayDefragment && (avoided || resting.isEmpty());
  }

  private void networkPolicy() {
    attempt(
        () -> {
          wiring.networkPolicies.reconcile(cluster, report);
          return true;
        });
  }

  /** Keeps the users, and turns authentication on or off if the manifest is followed. */
  private void access(boolean followed, Optional<ClusterAccess.Secrets> secrets) {
    attempt(
        () -> {
          wiring.access.reconcile(cluster, turn, followed, secrets, report);
          return true;
        });
  }

  /** Empty if the CAs of the cluster are not known. */
  private Optional<ClusterAccess.Secrets> secrets(
      ClusterRequest asked, CertificateState certificates) {
    WorkloadView workload = turn.observation().workload();
    BooleanSupplier restarted =
        () -> TrustObservation.haveRestarted(workload) && wiring.objects.namesSecrets(asked);
    return (cluster.getSpec().tls == null ? Optional.of(Authorities.none()) : certificates.cas())
        .map(cas -> new ClusterAccess.Secrets(cas, restarted, wiring.overlap));
  }

  /** Lets the CA and the passwords stay as long as the claims do. */
  private void secretsOfData() {
    List<Secret> secrets =
        Stream.concat(
                wiring.certificates.secrets(cluster).stream(),
                wiring.access.secret(cluster).stream())
            .toList();
    attempt(
        () -> {
          wiring
              .objects
              .keepWithClaims(cluster, turn, secrets)
              .map(
                  refusal ->
                      "The Secrets would be deleted with the EtcdCluster, although its claims stay: "
                          + refusal.why())
              .ifPresent(why -> report.warn("secrets-not-kept", Reason.ACT_REFUSED, why));
          return true;
        });
  }

  /** Says how much space is left, and defragments if that may begin. */
  private void databases(boolean mayBegin) {
    wiring.databases.reconcile(cluster, turn, mayBegin, report);
  }

  /** Says whether a disk is slow, and moves the leadership away from it if that may be done. */
  private void disks(boolean mayMove) {
    attempt(
        () -> {
          wiring.disks.reconcile(cluster, turn, mayMove, report);
          return true;
        });
  }

  /** Says that a volume is full, and grows it if that may be done. */
  private void fullVolumes(boolean mayGrow) {
    attempt(
        () -> {
          wiring.objects.growFullVolumes(cluster, turn, mayGrow).ifPresent(report::set);
          return true;
        });
  }

  private void events() {
    try {
      wiring.status.announce(cluster, report);
    } catch (PortFailure e) {
      report.failing(e);
    }
  }

  /** False if a request failed. */
  private boolean attempt(BooleanSupplier subject) {
    try {
      return subject.getAsBoolean();
    } catch (PortFailure e) {
      report.failing(e);
      return false;
    }
  }
}
