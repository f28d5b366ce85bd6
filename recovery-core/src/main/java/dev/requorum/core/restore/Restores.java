package dev.requorum.core.restore;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.RestorePlan;
import dev.requorum.core.restore.RestoreAnswer.Phase;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.restore.RestoreCheck;
import dev.requorum.ports.restore.RestorePoint;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides what a request says, and whether it needs a check. The check finds the data and all that
 * could be wrong with it, while the members run. {@link dev.requorum.core.engine.RecoveryEngine}
 * does the rest once the plan is approved. Each request is tried once.
 */
public final class Restores {
  private final RestoreObservation seen;
  private final Turn turn;
  private final Instant at;
  private final AskedMoment moment;

  private Restores(RestoreObservation seen) {
    this.seen = seen;
    this.turn = seen.turn();
    this.at = turn.observation().at();
    this.moment = new AskedMoment(seen.moment(), seen.createdAt(), seen.log(), turn);
  }

  public static RestoreAnswer decide(RestoreObservation seen) {
    return new Restores(seen).decide();
  }

  private RestoreAnswer decide() {
    Optional<Incident> incident = turn.record().incidentOf(seen.request());
    if (incident.isPresent()) {
      return report(incident.get());
    }
    if (seen.begun()) {
      return without(
          Phase.FAILED, "It had begun, but the status of the cluster no longer has its incident");
    }
    return seen.check()
        .filter(check -> check.request().equals(seen.request().id()))
        .filter(check -> !seen.point().map(RestorePoint::check).equals(Optional.of(check.uid())))
        .map(this::follow)
        .or(() -> seen.point().map(this::offer))
        .orElseGet(this::begin);
  }

  private RestoreAnswer begin() {
    if (moment.refusal().isPresent()) {
      return without(Phase.FAILED, moment.refusal().get());
    }
    if (moment.isWorthWaiting()) {
      return without(Phase.PENDING, AskedMoment.WAITING);
    }
    return checking("Starting the pod that fetches the data");
  }

  private boolean hasLasted(Instant since) {
    return !at.isBefore(since.plus(AskedMoment.PATIENCE));
  }

  private RestoreAnswer follow(RestoreCheck check) {
    if (check.progress() instanceof RestoreCheck.Found found) {
      return found.clusterUid().equals(seen.clusterUid())
          ? offer(point(check, found))
          : refuse(
              "the last backup before that moment is of a former cluster with this name. Start a new cluster from it");
    }
    if (check.progress() instanceof RestoreCheck.Failed failed) {
      return refuse(failed.why());
    }
    if (check.progress() instanceof RestoreCheck.Starting starting) {
      String why = starting.trouble().orElse("Kubernetes gives no reason");
      return hasLasted(check.createdAt())
          ? refuse("the pod that fetches the data does not start: " + why)
          : checking(
              "Starting the pod that fetches the data"
                  + Words.because(starting.trouble().orElse("")));
    }
    return checking("Fetching the data, while the members run");
  }

  private RestorePoint point(RestoreCheck check, RestoreCheck.Found found) {
    Backup file = found.backup();
    Backup data =
        found
            .replayed()
            .map(
                log ->
                    new Backup(
                        file.name(), log.receivedAt().orElse(file.takenAt()), log.revision()))
            .orElse(file);
    Optional<String> whyNoLater =
        found.replayed().isEmpty()
            ? Optional.of("no log continues that backup")
            : found.replayed().flatMap(Replayed::stoppedBy).or(moment::whyNoLater);
    return new RestorePoint(
        seen.request(),
        data,
        whyNoLater.filter(any -> seen.moment().at().isPresent()),
        check.node(),
        check.uid(),
        at);
  }

  private RestoreAnswer offer(RestorePoint point) {
    Situation now =
        new Situation(
            turn.observation(), turn.assessment(), turn.record(), RecoveryPolicy.defaults());
    RestorePlan plan = RestorePlan.of(now, point);

    if (!plan.isApproved()) {
      return planned(
          plan,
          Phase.AWAITING_APPROVAL,
          "The cluster goes back to revision %d of %s, and discards %s%s. To approve that, %s%s"
              .formatted(
                  point.backup().revision(),
                  point.backup().takenAt(),
                  Words.atLeast(plan.discards()),
                  point
                      .whyNoLater()
                      .map(why -> ". Later data cannot be restored: " + why)
                      .orElse(""),
                  turn.observation().goal().vocabulary().approval(),
                  plan.hash()));
    }
    Optional<String> obstacle =
        turn.decision().reason() == Reason.PAUSED
            ? Optional.of("The cluster is paused")
            : plan.obstacle();
    if (obstacle.isPresent()) {
      return planned(plan, Phase.PENDING, "It is approved, and waits. " + obstacle.get());
    }
    return plan.needsNewCheck()
        ? checking("It is approved. Fetching the data once more, while the members run")
        : planned(plan, Phase.PENDING, "It is approved, and begins");
  }

  private RestoreAnswer report(Incident incident) {
    boolean current = turn.record().ongoing().equals(Optional.of(incident));
    Phase over = incident.served() ? Phase.SUCCEEDED : Phase.FAILED;
    String message =
        incident
            .dataLoss()
            .filter(any -> !current)
            .map(DataLoss::message)
            .orElse(incident.message());
    return new RestoreAnswer(
        current ? Phase.RUNNING : over,
        message,
        seen.point(),
        Optional.empty(),
        Optional.of(incident.id()),
        false);
  }

  private RestoreAnswer refuse(String why) {
    return without(Phase.FAILED, "Nothing was stopped or changed: " + why);
  }

  private RestoreAnswer without(Phase phase, String message) {
    return new RestoreAnswer(
        phase, message, Optional.empty(), Optional.empty(), Optional.empty(), false);
  }

  private RestoreAnswer checking(String message) {
    if (seen.check().filter(check -> !check.request().equals(seen.request().id())).isPresent()) {
      return new RestoreAnswer(
          Phase.PENDING,
          "Waiting until the data of another request is checked",
          seen.point(),
          Optional.empty(),
          Optional.empty(),
          false);
    }
    return new RestoreAnswer(
        Phase.CHECKING, message, seen.point(), Optional.empty(), Optional.empty(), true);
  }

  private static RestoreAnswer planned(RestorePlan plan, Phase phase, String message) {
    return new RestoreAnswer(
        phase,
        message,
        Optional.of(plan.point()),
        Optional.of(new RestoreAnswer.Plan(plan.hash(), plan.discards())),
        Optional.empty(),
        false);
  }
}
