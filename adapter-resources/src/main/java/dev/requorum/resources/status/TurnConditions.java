package dev.requorum.resources.status;

import static dev.requorum.resources.status.Finding.Truth.FALSE;
import static dev.requorum.resources.status.Finding.Truth.TRUE;
import static dev.requorum.resources.status.Finding.Truth.UNKNOWN;
import static dev.requorum.resources.status.Finding.Type.AVAILABLE;
import static dev.requorum.resources.status.Finding.Type.DATA_LOSS_POSSIBLE;
import static dev.requorum.resources.status.Finding.Type.DEGRADED;
import static dev.requorum.resources.status.Finding.Type.PROGRESSING;
import static dev.requorum.resources.status.Finding.Type.RECOVERING;
import static dev.requorum.resources.status.Finding.Type.RECOVERY_BLOCKED;

import com.google.common.collect.Streams;
import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Messages;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.resources.api.EtcdCluster;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the conditions say after a turn of the recovery engine.
 *
 * <p>Each thing is said once, where a person looks for it: {@code Available} says whether there is
 * a quorum, {@code Degraded} which members are missing, {@code RecoveryBlocked} what blocks a
 * recovery, and {@code Progressing} what else the operator does or waits for. What is not known is
 * Unknown, never the better of two answers.
 */
record TurnConditions(
    Turn turn, Assessment assessment, Decision decision, MemberTroubles troubles) {

  private static final String SEE_BLOCKED = "See condition RecoveryBlocked.";

  /** Reasons of decisions after which the operator neither acts nor waits for an act to finish. */
  private static final Set<Reason> IDLE =
      EnumSet.of(
          Reason.QUORATE,
          Reason.HEALED,
          Reason.AS_DESIRED,
          Reason.NO_RECOVERY,
          Reason.DATA_LOSS_ACKNOWLEDGED,
          Reason.SINGLE_MEMBER,
          Reason.LOCKED_OUT,
          Reason.QUORUM_UNDETERMINED,
          Reason.MEMBER_UNHEALTHY,
          Reason.MEMBER_CORRUPT,
          Reason.MEMBER_DAMAGED,
          Reason.NO_MAJORITY,
          Reason.MEMBER_LIST_UNUSABLE,
          Reason.EVIDENCE_INCOMPLETE,
          Reason.VOLUME_KEPT,
          Reason.CLAIM_DELETED,
          Reason.PAUSED,
          Reason.WORKLOAD_MISSING);

  static List<Finding> of(Turn turn) {
    var findings =
        new TurnConditions(turn, turn.assessment(), turn.decision(), new MemberTroubles(turn));
    Finding available = findings.available();
    return List.of(
        available,
        findings.progressing(available),
        findings.degraded(available),
        findings.recovering(),
        findings.recoveryBlocked(),
        findings.dataLossPossible());
  }

  private Finding available() {
    if (assessment.verdict() == Verdict.QUORATE && !assessment.alarms().isEmpty()) {
      return AVAILABLE.is(FALSE, Reason.ALARM_RAISED, "etcd refuses writes because of an alarm.");
    }
    if (assessment.verdict() == Verdict.QUORATE) {
      String leader =
          assessment.leader().flatMap(assessment::voter).map(Voter::name).orElse("a member");
      return AVAILABLE.is(
          TRUE,
          Reason.QUORATE,
          "%d of %d voters answer, and %s leads."
              .formatted(assessment.up().size(), assessment.voters().size(), leader));
    }
    if (restarts()) {
      return AVAILABLE.is(FALSE, Reason.ROLLING_OUT, "There is no quorum while members restart.");
    }
    if (assessment.verdict() == Verdict.LOST) {
      return AVAILABLE.is(FALSE, Reason.QUORUM_LOST, assessment.why());
    }
    String pods = troubles.unstarted();
    String why = pods.isEmpty() ? assessment.why() : pods + "; " + assessment.why();
    String message = decision.blocked() ? "It is unknown whether there is a quorum." : why;
    return AVAILABLE.is(UNKNOWN, Reason.QUORUM_UNDETERMINED, message);
  }

  /** Whether members are missing only because their pods are being replaced. */
  private boolean restarts() {
    return decision.reason() == Reason.ROLLING_OUT
        && decision.action() instanceof Action.None
        && !assessment.missing().isEmpty();
  }

  private Finding progressing(Finding available) {
    String message =
        !assessment.why().isEmpty() && available.message().contains(assessment.why())
            ? decision.message().replace(assessment.why(), "see condition Available")
            : decision.message();
    if (turn.trouble().isPresent()) {
      Turn.Trouble trouble = turn.trouble().get();
      return PROGRESSING.is(TRUE, reason(trouble), message + ": " + trouble.message());
    }
    if (decision.blocked()) {
      return PROGRESSING.is(FALSE, decision.reason(), SEE_BLOCKED);
    }
    boolean acts = !(decision.action() instanceof Action.None);
    return PROGRESSING.is(acts || !IDLE.contains(decision.reason()), decision.reason(), message);
  }

  /** A disruption budget that does not allow an eviction now allows it later. */
  private Reason reason(Turn.Trouble trouble) {
    if (!trouble.refused()) {
      return Reason.PORT_FAILED;
    }
    return decision.action() instanceof Action.EvictPod ? decision.reason() : Reason.ACT_REFUSED;
  }

  private Finding degraded(Finding available) {
    Optional<String> deletedClaims = turn.deletedClaims();
    if (deletedClaims.isPresent() && assessment.verdict() == Verdict.QUORATE) {
      return DEGRADED.is(TRUE, Reason.CLAIM_DELETED, deletedClaims.get());
    }
    if (!assessment.missing().isEmpty()) {
      return missing(available);
    }
    if (turn.record().ongoing().isPresent()) {
      int size = turn.observation().goal().size();
      String message =
          "The cluster has %d of %d voters.".formatted(assessment.voters().size(), size);
      return DEGRADED.is(TRUE, Reason.RECOVERY_STARTED, message);
    }
    if (!troubles.errors().isEmpty()) {
      Reason reason = assessment.alarms().isEmpty() ? Reason.MEMBER_UNHEALTHY : Reason.ALARM_RAISED;
      return DEGRADED.is(TRUE, reason, troubles.errors());
    }
    if (assessment.members().isEmpty()) {
      String message = "No quorum confirmed the member list, so members may be missing.";
      return DEGRADED.is(UNKNOWN, Reason.MEMBER_LIST_UNUSABLE, message);
    }
    return DEGRADED.is(FALSE, Reason.QUORATE, "No member is missing or reports an error.");
  }

  private Finding missing(Finding available) {
    String names = Messages.names(assessment.missing().stream().map(Voter::name).toList());
    if (restarts()) {
      return DEGRADED.is(TRUE, Reason.ROLLING_OUT, "Restarting: " + names);
    }
    if (assessment.verdict() == Verdict.QUORATE && turn.onlyNewVotersAreMissing()) {
      return DEGRADED.is(TRUE, Reason.STARTING_LEARNER, "Joining: " + names);
    }
    Reason reason =
        assessment.verdict() == Verdict.LOST ? Reason.QUORUM_LOST : Reason.MEMBER_UNHEALTHY;
    return DEGRADED.is(TRUE, reason, troubles.missing(available.message() + decision.message()));
  }

  private Finding recovering() {
    if (decision.reason() == Reason.RECORD_UNREADABLE) {
      return RECOVERING.is(UNKNOWN, decision.reason(), SEE_BLOCKED);
    }
    Incident incident = turn.record().ongoing().orElse(null);
    if (incident == null || incident.phase() == Phase.DETECTING) {
      return RECOVERING.is(FALSE, Reason.NO_RECOVERY, "No recovery is under way.");
    }
    String attempt = "Attempt %d: ".formatted(turn.record().attempts());
    if (incident.phase() == Phase.SCALING_OUT) {
      String survivor = incident.survivor().orElseThrow().name();
      String message = survivor + " serves again, and the other members are being added.";
      return RECOVERING.is(TRUE, Reason.RECOVERY_SCALING_OUT, attempt + message);
    }
    String source = incident.plan().orElseThrow().source();
    String message = "the cluster is being rebuilt from %s.".formatted(source);
    return RECOVERING.is(TRUE, Reason.RECOVERY_STARTED, attempt + message);
  }

  private Finding recoveryBlocked() {
    return decision.blocked()
        ? RECOVERY_BLOCKED.is(TRUE, decision.reason(), decision.message())
        : RECOVERY_BLOCKED.is(FALSE, Reason.NO_RECOVERY, "No recovery is blocked.");
  }

  /** Stays True until a human has acknowledged the loss of every incident. */
  private Finding dataLossPossible() {
    if (decision.reason() == Reason.RECORD_UNREADABLE) {
      return DATA_LOSS_POSSIBLE.is(UNKNOWN, decision.reason(), SEE_BLOCKED);
    }
    Optional<Incident> open =
        Streams.findLast(turn.record().incidents().filter(Incident::unacknowledged));
    if (open.isPresent()) {
      long kept = open.get().dataLoss().orElseThrow().retainedRevision();
      String message =
          "Writes after revision %d may be lost. To acknowledge that, and delete the former data, annotate the EtcdCluster with %s=%s."
              .formatted(kept, EtcdCluster.ACKNOWLEDGE_DATA_LOSS, open.get().id());
      return DATA_LOSS_POSSIBLE.is(TRUE, Reason.POSSIBLE_DATA_LOSS, message);
    }
    return turn.record().incidents().anyMatch(incident -> incident.acknowledgedAt().isPresent())
        ? DATA_LOSS_POSSIBLE.is(
            FALSE, Reason.DATA_LOSS_ACKNOWLEDGED, "Every data loss was acknowledged.")
        : DATA_LOSS_POSSIBLE.is(FALSE, Reason.NO_DATA_LOSS, "No recovery has put data at risk.");
  }
}
