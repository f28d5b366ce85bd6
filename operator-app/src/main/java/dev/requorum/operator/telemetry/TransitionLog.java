package dev.requorum.operator.telemetry;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs each transition and each act, with cluster, phase, reason and attempt as fields. */
public final class TransitionLog implements TurnListener {

  private static final Logger LOG = LoggerFactory.getLogger("dev.requorum.recovery");

  /** A change of any of these is a transition. */
  private record Stage(String incident, String phase, String step, String reason) {

    static Stage of(RecoveryRecord record) {
      Optional<Incident> incident = record.incident();
      return new Stage(
          incident.map(Incident::id).orElse(""),
          incident.map(one -> one.phase().word()).orElse(""),
          incident.flatMap(Incident::step).map(step -> step.word()).orElse(""),
          incident.map(one -> one.reason().word()).orElse(""));
    }
  }

  @Override
  public void recorded(Observation seen, RecoveryRecord before, Decision decision) {
    Stage from = Stage.of(before);
    if (!from.equals(Stage.of(decision.next()))) {
      String message = decision.next().incident().map(Incident::message).orElse(decision.message());
      line(seen, decision).addKeyValue("phaseBefore", from.phase()).log("transition: {}", message);
    }
  }

  @Override
  public void acted(Observation seen, RecoveryRecord before, Decision decision) {
    if (!(decision.action() instanceof Action.None)) {
      line(seen, decision)
          .addKeyValue("action", decision.action().getClass().getSimpleName())
          .log("act: {}", decision.message());
    }
  }

  private static LoggingEventBuilder line(Observation seen, Decision decision) {
    Stage stage = Stage.of(decision.next());
    return LOG.atInfo()
        .addKeyValue("cluster", seen.goal().cluster().toString())
        .addKeyValue("phase", stage.phase())
        .addKeyValue("step", stage.step())
        .addKeyValue("reason", decision.reason().word())
        .addKeyValue("attempt", decision.next().attempts())
        .addKeyValue("incident", stage.incident());
  }
}
