package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.rebuild.Rebuilds;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Kubernetes and etcd are asked whether a rebuild could end")
class DryRunTest {

  private final List<String> asked = new ArrayList<>();

  @ParameterizedTest(name = "{0} at {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # before it begins, and before members can only run in new pods
          lost                |         | denial rehearse
          fenced              | STOP    | denial rehearse
          stopped             | RESTORE | rehearse
          fenced; 2 restarted | STOP    | rehearse
          fenced; 1 pod waits | FENCE   | ''
          fenced; called off  | ABANDON | ''
          # after the point of no return, only stopping the survivor can wait
          fenced              | ADOPT   | denial rehearse
          made                | ADOPT   | ''
          serves; pods 0 to 2 | VERIFY  | ''
          """)
  void dryRun(String given, Step step, String calls) {
    Look look = Rebuilds.look(given, Strategy.FORCE_NEW_CLUSTER);
    RecoveryRecord record =
        step == null
            ? Recorded.detecting(look, Duration.ofMinutes(20), 50)
            : Rebuilds.at(step, Strategy.FORCE_NEW_CLUSTER);
    Ports ports = Interceptor.around(Sandbox.of(3).ports(), call -> answer(call, look.seen()));

    new RecoveryEngine(ports, TurnListener.none())
        .turn(look.goal(), Operator.POLICY, new Versioned(record, "1"));

    assertThat(String.join(" ", asked)).isEqualTo(calls);
  }

  private Object answer(Interceptor.Call call, Observation seen) {
    return switch (call.name()) {
      case "observe" -> seen.workload();
      case "probe" -> seen.etcd();
      case "find" -> seen.restore();
      case "store" -> Optional.empty();
      case "denial", "rehearse" -> {
        asked.add(call.name());
        yield Fact.known(Optional.empty());
      }
      default -> Outcome.done();
    };
  }
}
