package dev.requorum.core.model;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.LossAccount;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RemovedMember;
import dev.requorum.ports.record.RestoreRequest;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import dev.requorum.ports.restore.RestorePoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** Records of a cluster that a {@link Look} shows, with an incident in some phase. */
public final class Recorded {

  public static final String INCIDENT = "i-1";

  public static final RestoreRequest REQUEST = new RestoreRequest("undo", "request-uid");

  /** By how much a restore raises the revision. */
  public static final long BUMP = 1000;

  private Recorded() {}

  /** A loss that was detected a minute before the look, and last seen a second before it. */
  public static RecoveryRecord detecting(Look look, Duration observed, long raftIndex) {
    LossEvidence evidence =
        new LossEvidence(
            observed,
            Look.AT.minusSeconds(1),
            raftIndex,
            Incidents.evidence(look.assess(), observed, Look.AT, raftIndex).missing());
    Incident incident =
        new Incident(
            INCIDENT,
            Look.AT.minusSeconds(60),
            progress(Phase.DETECTING, Optional.empty()),
            evidence,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return look.record().withIncident(Optional.of(incident));
  }

  /** A loss that has outlasted every grace period. */
  public static RecoveryRecord overdue(Look look) {
    return detecting(look, Duration.ofMinutes(20), 50);
  }

  /** A rebuild by restore in which no directory was made yet. */
  public static RecoveryRecord rebuilding(Look look, Step step, int survivor) {
    return rebuilding(look, step, plan(Strategy.RESTORE, survivor), 0);
  }

  /** A rebuild at this try to make a directory; 0 for none yet. */
  public static RecoveryRecord rebuilding(Look look, Step step, RecoveryPlan plan, int number) {
    return committed(look, Phase.REBUILDING, Optional.of(step), plan, number);
  }

  public static RecoveryRecord in(Look look, Phase phase, int survivor) {
    return committed(look, phase, Optional.empty(), plan(Strategy.RESTORE, survivor), 0);
  }

  /** The same record, with another value in its incident. */
  public static RecoveryRecord but(RecoveryRecord record, String component, Object value) {
    return record.withIncident(record.incident().map(incident -> with(incident, component, value)));
  }

  /** The same record, with a change to its try. */
  public static RecoveryRecord trying(RecoveryRecord record, UnaryOperator<RestoreTry> change) {
    Commitment was = record.incident().flatMap(Incident::commitment).orElseThrow();
    return but(record, "commitment", Optional.of(with(was, "restore", was.restore().map(change))));
  }

  /** The same record, with a member that was removed from its node just before the look. */
  public static RecoveryRecord afterRemovalOf(int ordinal, RecoveryRecord record) {
    var removed = new RemovedMember(Look.name(ordinal), "node-" + ordinal, Look.AT.minusSeconds(9));
    return record.withLastKnown(record.lastKnown().withRemoved(List.of(removed)));
  }

  /** The same record of an abandoned rebuild, with the report of its lost directory. */
  public static RecoveryRecord withLostDirectory(Look look, RecoveryRecord abandoned) {
    DataLoss report = LossAccount.ofLostDirectory(look.seen(), abandoned);
    return but(abandoned, "dataLoss", Optional.of(report));
  }

  public static RecoveryPlan plan(Strategy strategy, int ordinal) {
    Survivor survivor = new Survivor(Look.id(ordinal), Look.name(ordinal), ordinal, 3, 50, 40);
    long bump = strategy == Strategy.RESTORE ? BUMP : 0;
    return new RecoveryPlan(strategy, "", survivor, bump, List.of(), OptionalLong.of(1), "0a1b2c");
  }

  public static Backup backup(long minutesOld) {
    return new Backup("demo/1", Look.AT.minus(Duration.ofMinutes(minutesOld)), 33);
  }

  /** What a check has found for {@link #REQUEST}, at the time of a look: revision 33, on node-1. */
  public static RestorePoint point() {
    return new RestorePoint(
        REQUEST, backup(10), Optional.empty(), Optional.of("node-1"), "check", Look.AT);
  }

  /** A restore of that point to the volume of demo-2. */
  public static RecoveryPlan requestedPlan() {
    RecoveryPlan plan = plan(Strategy.RESTORE, 2);
    Survivor survivor = new Survivor(Look.id(2), Look.name(2), 2, 0, 0, backup(10).revision());
    return with(
        with(with(plan, "survivor", survivor), "backup", Optional.of(backup(10))),
        "request",
        Optional.of(REQUEST));
  }

  /** A completed incident that passed over this claim of demo-1. */
  public static Incident passingOver(String claim) {
    List<PassedOver> later = List.of(new PassedOver(Look.id(1), "demo-1", claim, 44));
    RecoveryPlan plan = with(plan(Strategy.RESTORE, 2), "passedOver", later);
    return with(begun(INCIDENT, Look.AT.minusSeconds(5)), "plan", Optional.of(plan));
  }

  /** A completed incident whose rebuild began at that time. */
  public static Incident begun(String id, Instant at) {
    Incident completed = in(Look.of("lost"), Phase.COMPLETED, 2).incident().orElseThrow();
    return with(with(completed, "id", id), "commitment", Optional.of(Commitment.begunAt(at)));
  }

  private static RecoveryRecord committed(
      Look look, Phase phase, Optional<Step> step, RecoveryPlan plan, int number) {
    Instant moment = Look.AT.minusSeconds(3);
    boolean started = step.map(at -> at.compareTo(Step.ADOPT) >= 0).orElse(true);
    boolean accounted = step.map(at -> at.compareTo(Step.VERIFY) > 0).orElse(true);
    Commitment commitment =
        new Commitment(
            Look.AT.minusSeconds(5),
            number == 0
                ? Optional.empty()
                : Optional.of(new RestoreTry(number, OptionalLong.empty(), false)),
            started ? Optional.of(moment) : Optional.empty(),
            step.equals(Optional.of(Step.ABANDON)) ? Optional.of(moment) : Optional.empty());
    DataLoss loss = new DataLoss(plan.survivor().id(), 40, 50, moment, "lost");
    Incident detected = detecting(look, Duration.ofSeconds(60), 50).incident().orElseThrow();
    Incident incident =
        new Incident(
            INCIDENT,
            detected.detectedAt(),
            progress(phase, step),
            detected.evidence(),
            Optional.of(plan),
            Optional.of(commitment),
            accounted ? Optional.of(loss) : Optional.empty(),
            Optional.empty());
    return look.record().withIncident(Optional.of(incident)).withOneMoreAttempt();
  }

  private static Progress progress(Phase phase, Optional<Step> step) {
    return new Progress(phase, step, Look.AT.minusSeconds(2), Reason.QUORUM_LOST, "");
  }

  /** What a look has after a human has approved the plan of this decision. */
  public static String approvalOf(Decision request) {
    return "approved: " + request.next().incident().flatMap(Incident::plan).orElseThrow().hash();
  }
}
