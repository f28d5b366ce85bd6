package dev.requorum.core.model;

import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Commitment;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.LossEvidence;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Progress;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Records of a cluster that a {@link Look} shows, with an incident in some phase. */
public final class Recorded {

  public static final String INCIDENT = "i-1";

  /** How long before the look the incident was detected. */
  public static final Duration AGO = Duration.ofSeconds(60);

  /** By how much a restore raises the revision. */
  public static final long BUMP = 1000;

  /** How large the survivor's database was when the rebuild was planned. */
  public static final long DATABASE_BYTES = 25_165_824;

  private static final LossEvidence LOOKED_AT_ONCE =
      new LossEvidence(AGO, Look.AT.minusSeconds(1), 50, List.of());

  private Recorded() {}

  public static RecoveryRecord noIncident(Look look) {
    return RecoveryRecord.empty().withLastKnown(look.lastKnown());
  }

  /** A loss that was last seen a second before the look. */
  public static RecoveryRecord detecting(Look look, Duration observed, long raftIndex) {
    LossEvidence evidence =
        new LossEvidence(observed, Look.AT.minusSeconds(1), raftIndex, List.of());
    return noIncident(look)
        .withIncident(
            Optional.of(
                incident(
                    Phase.DETECTING,
                    Optional.empty(),
                    evidence,
                    Optional.empty(),
                    Optional.empty())));
  }

  /** A rebuild by restore in which no directory was made yet. */
  public static RecoveryRecord rebuilding(Look look, Step step, int survivor) {
    return rebuilding(look, step, plan(Strategy.RESTORE, survivor), 0);
  }

  /** A rebuild at this try to make a directory; 0 for none yet. */
  public static RecoveryRecord rebuilding(Look look, Step step, RecoveryPlan plan, int number) {
    Optional<RestoreTry> tried =
        Optional.of(number)
            .filter(n -> n > 0)
            .map(n -> new RestoreTry(n, OptionalLong.empty(), false));
    return committed(look, Phase.REBUILDING, Optional.of(step), plan, tried);
  }

  public static RecoveryRecord in(Look look, Phase phase, int survivor) {
    return committed(
        look, phase, Optional.empty(), plan(Strategy.RESTORE, survivor), Optional.empty());
  }

  public static RecoveryPlan plan(Strategy strategy, int survivor) {
    return new RecoveryPlan(
        strategy,
        "",
        new Survivor(Look.id(survivor), Look.name(survivor), survivor, 3, 50, 40),
        strategy == Strategy.RESTORE ? BUMP : 0,
        List.of(),
        OptionalLong.of(DATABASE_BYTES),
        "0a1b2c");
  }

  /** A completed incident that passed over this claim of demo-1. */
  public static Incident passingOver(String claim) {
    List<PassedOver> later = List.of(new PassedOver(Look.id(1), "demo-1", claim, 44));
    RecoveryPlan plan = Copy.with(plan(Strategy.RESTORE, 2), "passedOver", later);
    return Copy.with(completed(), "plan", Optional.of(plan));
  }

  public static Incident completed() {
    return in(Look.lost(), Phase.COMPLETED, 2).incident().orElseThrow();
  }

  private static RecoveryRecord committed(
      Look look, Phase phase, Optional<Step> step, RecoveryPlan plan, Optional<RestoreTry> tried) {
    return noIncident(look)
        .withIncident(Optional.of(incident(phase, step, LOOKED_AT_ONCE, Optional.of(plan), tried)))
        .withOneMoreAttempt();
  }

  private static Incident incident(
      Phase phase,
      Optional<Step> step,
      LossEvidence evidence,
      Optional<RecoveryPlan> plan,
      Optional<RestoreTry> tried) {
    boolean rebuilt = phase == Phase.SCALING_OUT || phase == Phase.COMPLETED;
    boolean started = rebuilt || step.filter(s -> s.compareTo(Step.ADOPT) >= 0).isPresent();
    boolean accounted = rebuilt || step.filter(s -> s.compareTo(Step.VERIFY) > 0).isPresent();
    Instant moment = Look.AT.minusSeconds(3);
    boolean abandoned = step.equals(Optional.of(Step.ABANDON));
    return new Incident(
        INCIDENT,
        Look.AT.minus(AGO),
        new Progress(phase, step, Look.AT.minusSeconds(2), Reason.QUORUM_LOST, ""),
        evidence,
        plan,
        plan.map(
            any ->
                new Commitment(
                    Look.AT.minusSeconds(5),
                    tried,
                    started ? Optional.of(moment) : Optional.empty(),
                    abandoned ? Optional.of(moment) : Optional.empty())),
        accounted
            ? plan.map(of -> new DataLoss(of.survivor().id(), 40, 50, moment, "lost"))
            : Optional.empty(),
        Optional.empty());
  }
}
