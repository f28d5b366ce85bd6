package dev.requorum.e2e.safety;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.Ports;
import dev.requorum.core.engine.TurnListener;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.operator.OperatorMain;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator as it is shipped, unless its environment takes rules away or names a gate. */
public final class SafetyOperator {
  private static final String GATE = "GATE_AFTER_COMMITMENT";
  private static final String RESTORE_GATE = "GATE_AT_RESTORE_POD";
  private static final String LATE_GATE = "GATE_AT_NO_RETURN";

  private SafetyOperator() {}

  /** The settings of an operator that lacks these rules. */
  public static Map<String, String> without(Rule... rules) {
    return Stream.of(rules).collect(Collectors.toMap(rule -> "WITHOUT_" + rule, rule -> "1"));
  }

  /** The settings of an operator that waits for a file when it has recorded that it rebuilds. */
  public static Map<String, String> waitingFor(Path gate, Rule... without) {
    Map<String, String> settings = new HashMap<>(without(without));
    settings.put(GATE, gate.toString());
    return settings;
  }

  /** The settings of an operator that waits for a file when it sees the restore pod. */
  public static Map<String, String> waitingAtRestorePod(Path gate) {
    return Map.of(RESTORE_GATE, gate.toString());
  }

  /** The settings of an operator that waits for a file at the point of no return. */
  public static Map<String, String> waitingAtNoReturn(Path gate) {
    return Map.of(LATE_GATE, gate.toString());
  }

  public static void main(String[] arguments) throws InterruptedException {
    OperatorMain.run(new Gate(), SafetyOperator::deceive);
  }

  private static Ports deceive(Ports real) {
    Ports ports = real;
    for (Rule rule : Rule.values()) {
      if (System.getenv("WITHOUT_" + rule) != null) {
        ports = rule.takenFrom(ports);
      }
    }
    return ports;
  }

  private static final class Gate implements TurnListener {
    @Override
    public void recorded(Observation observation, RecoveryRecord before, Decision decision) {
      if (decision.next().attempts() > before.attempts()) {
        await(GATE);
      }
      if (observation.restore().value().flatMap(pod -> pod).isPresent()) {
        await(RESTORE_GATE);
      }
      if (decision.next().ongoing().flatMap(Incident::noReturnAt).isPresent()) {
        await(LATE_GATE);
      }
    }

    private static void await(String gate) {
      String file = System.getenv(gate);
      if (file != null) {
        Await.until(
            "the gate opens", TestCluster.LIMIT, () -> Files.exists(Path.of(file)), () -> file);
      }
    }
  }
}
