package dev.requorum.operator.round;

import static dev.requorum.resources.status.Finding.Type.BOOTSTRAPPED;

import com.google.common.collect.Comparators;
import dev.requorum.core.Messages;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.bootstrap.Bootstrap;
import dev.requorum.core.bootstrap.BootstrapStep;
import dev.requorum.core.engine.Turn;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import dev.requorum.ports.record.UnreadableRecord;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.certificates.CertificateState;
import dev.requorum.resources.database.Databases;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.status.StatusReport;
import dev.requorum.resources.validation.ClusterRequest;
import dev.requorum.resources.validation.MemberSecrets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One reconciliation of one cluster. It lines up the subjects: manifest, certificates, objects,
 * turns of the recovery engine, and then the other {@link Subjects}. Everything that touches
 * membership or recovery happens in the turns.
 *
 * <p>If the manifest or the objects are refused, the objects stay as they are, and a cluster that
 * exists is still recovered. Backups go on however a round ends.
 */
record ClusterRound(
    Wiring wiring,
    EtcdCluster cluster,
    Optional<ClusterRequest> request,
    CertificateState certificates,
    Ensured keys) {

  private static final int TURNS_AT_ONCE = 10;
  static final Duration AT_ONCE = Duration.ofMillis(100);
  static final Duration WHILE_WAITING = Duration.ofSeconds(1);
  private static final Duration WHILE_BUSY = Duration.ofSeconds(2);
  static final Duration WHILE_REFUSED = Duration.ofSeconds(30);

  /**
   * Runs a round, and returns when to run the next one; empty if the cluster was deleted.
   *
   * @param seen the cluster as the watches have it
   * @param whenCalm called if the round left nothing to do
   * @throws PortFailure if a request failed before the turn. The status says so if it can
   */
  static Optional<Duration> run(
      Wiring wiring, EtcdCluster seen, BiConsumer<Turn, RecoveryPolicy> whenCalm) {
    try {
      return foreign(wiring, seen).or(() -> load(wiring, seen, whenCalm));
    } catch (PortFailure e) {
      try {
        new RoundWithoutTurn(wiring, seen).end(StatusReport.notObserved(e));
      } catch (PortFailure unwritten) {
        e.addSuppressed(unwritten);
      }
      throw e;
    }
  }

  /** Comes first, because every other round writes certificates. */
  private static Optional<Duration> foreign(Wiring wiring, EtcdCluster cluster) {
    if (cluster.isMarkedForDeletion() || cluster.getSpec() == null) {
      return Optional.empty();
    }
    return wiring
        .objects
        .foreignMembers(cluster, () -> wiring.specs.forLook(cluster).goal())
        .map(
            refusal -> {
              wiring.status.announceRefusal(cluster, refusal.reason(), refusal.why());
              wiring.status.write(cluster, StatusReport.leftAlone(refusal.reason(), refusal.why()));
              return WHILE_REFUSED;
            });
  }

  private static Optional<Duration> load(
      Wiring wiring, EtcdCluster seen, BiConsumer<Turn, RecoveryPolicy> whenCalm) {
    Versioned stored;
    try {
      stored = wiring.ports.records().load(seen.ref());
    } catch (UnreadableRecord e) {
      return begin(wiring, wiring.client.resource(seen).get()).map(round -> round.withoutRecord(e));
    }
    boolean isNewest = stored.version().equals(seen.getMetadata().getResourceVersion());
    return begin(wiring, isNewest ? seen : wiring.client.resource(seen).get())
        .map(round -> round.reconcile(stored, whenCalm));
  }

  /**
   * Every round renews certificates, and reads the key of tokens. A refused, paused or moving
   * cluster gets no new CA.
   */
  private static Optional<ClusterRound> begin(Wiring wiring, @Nullable EtcdCluster cluster) {
    if (cluster == null || cluster.isMarkedForDeletion()) {
      return Optional.empty();
    }
    boolean followed =
        wiring.specs.refusal(cluster).isEmpty() && !cluster.paused() && !cluster.moving();
    CertificateState certificates = wiring.certificates.ensure(cluster, followed);
    return Optional.of(
        new ClusterRound(
            wiring,
            cluster,
            wiring.specs.request(cluster),
            certificates,
            wiring.access.ensureKeys(cluster)));
  }

  private Duration reconcile(Versioned stored, BiConsumer<Turn, RecoveryPolicy> whenCalm) {
    RecoveryRecord record = stored.record();
    if (cluster.paused()) {
      return paused(record);
    }
    if (wiring.moves.isInCharge(cluster, record)) {
      return new MoveRound(this, wiring, cluster).run(record);
    }
    Ensured ensured = obstacle().orElseGet(() -> ensureObjects(record));
    if (ensured instanceof Ensured.Overtaken) {
      return AT_ONCE;
    }
    if (ensured instanceof Ensured.Surveyed found) {
      wiring.ports.records().store(cluster.ref(), found.record(), stored.version());
      return AT_ONCE;
    }
    if (ensured instanceof Ensured.Waiting waiting) {
      return withoutTurn(StatusReport.starting(waiting.why()), WHILE_WAITING);
    }
    if (ensured instanceof Ensured.Bootstrapping first) {
      return bootstrapping(first.hold());
    }
    if (ensured instanceof Refusal refused
        && refused.leavesAlone()
        && (request.isEmpty() || !wiring.objects.canBeRecovered(cluster, record))) {
      return leaveAlone(refused.reason(), refused.why());
    }
    RecoveryPolicy policy = request.orElseThrow().policy();
    return turns(request.get(), stored)
        .map(turn -> afterTurn(turn, ensured, () -> whenCalm.accept(turn, policy)))
        .orElse(AT_ONCE);
  }

  /** Why the objects cannot be written: the manifest, the certificates or the keys. */
  Optional<Ensured> obstacle() {
    return wiring
        .specs
        .refusal(cluster)
        .<Ensured>map(why -> new Refusal(Reason.INVALID_SPEC, why))
        .or(
            () ->
                Stream.of(certificates.result(), keys)
                    .filter(one -> !(one instanceof Ensured.Done))
                    .findFirst());
  }

  /** In a move the engine does not see the old members, and would miss their quorum. */
  Ensured ensureObjects(RecoveryRecord record) {
    ClusterRequest asked = withSecrets();
    return wiring.objects.ensure(
        asked,
        record,
        () ->
            !cluster.moving() && wiring.engine.holdsTemplate(asked.goal(), asked.policy(), record));
  }

  private ClusterRequest withSecrets() {
    return request
        .orElseThrow()
        .with(
            new MemberSecrets(
                certificates.trust(),
                wiring.access.tokenKeys(cluster),
                certificates.peerName().filter(any -> !cluster.moving())));
  }

  /** Runs turns until one has to wait. Empty if another process changed the record. */
  private Optional<Turn> turns(ClusterRequest asked, Versioned stored) {
    ClusterGoal goal =
        asked
            .goal()
            .comparingAfter(Databases.compareAfter(cluster, wiring.ports.clock().instant()))
            .restoringTo(wiring.restores.points(cluster, stored.record()));
    Optional<Turn> turn = wiring.engine.turn(goal, asked.policy(), stored);
    for (int i = 1; i < TURNS_AT_ONCE && turn.filter(ClusterRound::goesOn).isPresent(); i++) {
      turn = wiring.engine.next(turn.get(), asked.policy());
    }
    return turn;
  }

  private static boolean goesOn(Turn turn) {
    return turn.trouble().isEmpty() && turn.recheckAfter().compareTo(AT_ONCE) < 0;
  }

  private Duration afterTurn(Turn turn, Ensured ensured, Runnable whenCalm) {
    StatusReport report = report(turn, ensured.urls());
    new Subjects(wiring, cluster, turn, report).all(ensured.refusal(), withSecrets(), certificates);
    ensured.refusal().ifPresent(one -> report.refusing(one.reason(), one.why()));
    if (turn.decision().reason() == Reason.AS_DESIRED
        && ensured instanceof Ensured.Done done
        && done.isBehind(turn)) {
      report.awaitingStatefulSet();
    }
    wiring.status.write(cluster, report);
    if (report.isCalm() && ensured.urls().isEmpty()) {
      whenCalm.run();
    }
    return next(report, turn.recheckAfter());
  }

  private static Duration next(StatusReport report, Duration ifIdle) {
    return report.isBusy() ? Comparators.min(WHILE_BUSY, ifIdle) : ifIdle;
  }

  /** Makes backups, watches the database, and reports what else would be done. */
  private Duration paused(RecoveryRecord record) {
    if (request.isEmpty()) {
      return leaveAlone(Reason.PAUSED, Messages.paused());
    }
    wiring.status.announceRefusal(cluster, Reason.PAUSED, Messages.paused());
    Turn turn = wiring.engine.paused(request.get().goal(), request.get().policy(), record);
    StatusReport report = report(turn, Optional.empty());
    new Subjects(wiring, cluster, turn, report).whilePaused();
    Optional<String> pending = wiring.objects.pending(cluster);
    pending.ifPresent(change -> report.refusing(Reason.PAUSED, Messages.paused(change)));
    wiring.status.write(cluster, report);
    return next(report, turn.recheckAfter());
  }

  /** Only reports and makes backups: every change of members or objects needs the record. */
  private Duration withoutRecord(UnreadableRecord unreadable) {
    String why = String.valueOf(unreadable.getMessage());
    if (request.isEmpty()) {
      return leaveAlone(Reason.RECORD_UNREADABLE, why);
    }
    Turn turn = wiring.engine.look(request.get().goal(), request.get().policy(), unreadable);
    StatusReport report = report(turn, Optional.empty());
    new Subjects(wiring, cluster, turn, report).withoutRecord();
    wiring.status.write(cluster, report);
    wiring.status.announceRefusal(cluster, Reason.RECORD_UNREADABLE, why);
    return next(report, WHILE_REFUSED);
  }

  private Duration bootstrapping(BootstrapStep.Hold hold) {
    if (hold.isWarning()) {
      wiring.status.announceRefusal(cluster, hold.reason(), hold.message());
    }
    return withoutTurn(
        StatusReport.bootstrapping(hold), hold.stuck() ? WHILE_REFUSED : WHILE_WAITING);
  }

  private Duration leaveAlone(Reason reason, String why) {
    wiring.status.announceRefusal(cluster, reason, why);
    return withoutTurn(StatusReport.leftAlone(reason, why), WHILE_REFUSED);
  }

  private Duration withoutTurn(StatusReport report, Duration ifIdle) {
    new RoundWithoutTurn(wiring, cluster).end(report);
    return next(report, ifIdle);
  }

  private StatusReport report(Turn turn, Optional<String> urls) {
    StatusReport report = StatusReport.of(turn, certificates.condition(), urls);
    if (Bootstrap.restoredNothing(turn.record().lastKnown())
        && BOOTSTRAPPED.reasonIn(cluster).isEmpty()) {
      report.set(BOOTSTRAPPED.is(false, Reason.BOOTSTRAP_IGNORED, Bootstrap.TOO_LATE));
    }
    cluster.move().map(MoveRound::progress).ifPresent(report::set);
    return report;
  }
}
