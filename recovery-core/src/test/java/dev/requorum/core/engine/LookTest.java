package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.Endpoints;
import dev.requorum.core.internal.rebuild.Rebuilds;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RecoveryRecords.Versioned;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: what a turn looks at before it decides")
class LookTest {

  private final List<String> asked = new ArrayList<>();

  @Table(
      """
      # before a rebuild begins, and before members can only run in new pods
      lost                |         | denial rehearse
      fenced              | STOP    | find denial rehearse
      stopped             | RESTORE | find rehearse
      fenced; 2 restarted | STOP    | find rehearse
      fenced; 2 answers as a learner | STOP | find rehearse
      fenced; 1 pod waits | FENCE   | find
      fenced; called off  | ABANDON | find
      # after the point of no return, only stopping the survivor can wait
      fenced              | ADOPT   | find denial rehearse
      made                | ADOPT   | find
      serves; pods 0 to 2 | VERIFY  | find
      """)
  @DisplayName("a rebuild looks for its pod, and asks Kubernetes and etcd whether it could end")
  void dryRun(String given, Step step, String calls) {
    Look look = Rebuilds.look(given, Strategy.FORCE_NEW_CLUSTER);

    turn(
        look,
        step == null ? Recorded.overdue(look) : Rebuilds.at(step, Strategy.FORCE_NEW_CLUSTER));

    assertThat(String.join(" ", asked)).isEqualTo(calls);
  }

  @Test
  @DisplayName("after a rebuild its pod is not looked for any more")
  void afterARebuild() {
    Look look = Look.of("3 voters");

    assertThat(turn(look, Recorded.in(look, Phase.COMPLETED, 2)).restore().isKnown()).isFalse();
  }

  @Test
  @DisplayName("a pod without an address is not asked, one with an IPv6 address in brackets is")
  void addresses() {
    Look look =
        Look.of("3 voters").pod(0, "ip", Optional.of("fd00::1")).pod(1, "ip", Optional.empty());

    assertThat(Endpoints.of(Look.CLUSTER, look.seen().workload()))
        .map(endpoint -> endpoint.clientUrl().toString())
        .containsExactly("http://[fd00::1]:2379", "http://10.0.0.2:2379");
  }

  @Test
  @DisplayName("a pod that is about to end is not asked, unless its node is silent")
  void ending() {
    assertThat(Endpoints.of(Look.CLUSTER, Look.of("0 1 pod ends; 1 node silent").seen().workload()))
        .map(MemberEndpoint::name)
        .containsExactly("demo-1", "demo-2");
  }

  @Test
  @DisplayName("members are asked as their StatefulSet has them serve, whatever the manifest says")
  void scheme() {
    Look look = Look.of("over TLS; 0 1 2 serves over TLS");

    Observation seen = turn(look, look.record());

    assertThat(seen.goal().scheme()).isEqualTo(ClusterGoal.Scheme.HTTPS);
    assertThat(Endpoints.of(Look.CLUSTER, seen.workload()))
        .hasSize(3)
        .allMatch(endpoint -> endpoint.clientUrl().getScheme().equals("https"))
        .allMatch(endpoint -> endpoint.cluster().equals(Optional.of(Look.CLUSTER)));
  }

  private Observation turn(Look look, RecoveryRecord record) {
    Observation seen = look.seen();
    RecoveryEngine engine =
        new Operator(Sandbox.of(3))
            .through(
                call ->
                    call.name().equals("load") ? new Versioned(record, "1") : answer(call, seen))
            .engine();
    return engine
        .turn(seen.goal(), Operator.POLICY, new Versioned(record, "1"))
        .orElseThrow()
        .observation();
  }

  private Object answer(Interceptor.Call call, Observation seen) throws Throwable {
    return switch (call.name()) {
      case "observe" -> seen.workload();
      case "probe" -> seen.etcd();
      case "store" -> Optional.of(new Versioned((RecoveryRecord) call.arguments()[1], "2"));
      case "find", "denial", "rehearse" -> {
        asked.add(call.name());
        yield call.name().equals("find") ? seen.restore() : seen.refusal();
      }
      default -> call.isAct() ? Outcome.done() : call.proceed();
    };
  }
}
