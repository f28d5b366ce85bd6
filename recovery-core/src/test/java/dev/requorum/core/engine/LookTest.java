package dev.requorum.core.engine;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.Endpoints;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Losses;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: what a turn looks at before it decides")
class LookTest {

  @Test
  @DisplayName("a restore is looked for in the midst of a rebuild, and only then")
  void onlyInARebuild() {
    Sandbox world = Losses.ofTwoOutOfThree().get(0).strike().by(Strategy.RESTORE);
    Operator operator = new Operator(world);
    operator.untilPhase(Phase.DETECTING);
    assertThat(looked(operator)).isFalse();
    operator.untilPhase(Phase.REBUILDING);
    assertThat(looked(operator)).isTrue();
    operator.untilSteady();
    assertThat(looked(operator)).isFalse();
  }

  @Test
  @DisplayName("a pod without an address is not asked, one with an IPv6 address in brackets is")
  void addresses() {
    Look look =
        Look.healthy(3)
            .pod(0, pod -> with(pod, "ip", Optional.of("fd00::1")))
            .pod(1, pod -> with(pod, "ip", Optional.empty()));
    assertThat(Endpoints.of(Look.CLUSTER, look.seen().workload()))
        .extracting(endpoint -> endpoint.clientUrl().toString())
        .containsExactly("http://[fd00::1]:2379", "http://10.0.0.2:2379");
  }

  @Test
  @DisplayName("members are asked as their StatefulSet has them serve, whatever the manifest says")
  void scheme() {
    Look look = Look.healthy(3).servingOverTls();
    Ports watched =
        Interceptor.around(
            Sandbox.of(3).ports(),
            call -> call.name().equals("observe") ? look.seen().workload() : call.proceed());

    Turn turn =
        new RecoveryEngine(watched, TurnListener.none())
            .turn(look.goal(), Operator.POLICY)
            .orElseThrow();

    assertThat(look.goal().scheme()).isEqualTo(ClusterGoal.Scheme.HTTP);
    assertThat(turn.observation().goal().scheme()).isEqualTo(ClusterGoal.Scheme.HTTPS);
    assertThat(Endpoints.of(Look.CLUSTER, turn.observation().workload()))
        .hasSize(3)
        .allMatch(endpoint -> endpoint.clientUrl().getScheme().equals("https"))
        .allMatch(endpoint -> endpoint.cluster().equals(Optional.of(look.goal().cluster())));
  }

  @Test
  @DisplayName("a pod that is about to end is not asked, unless its node is silent")
  void ending() {
    Look look = Look.healthy(3).but("0 1 pod ends; 1 node silent");
    assertThat(Endpoints.of(Look.CLUSTER, look.seen().workload()))
        .extracting(MemberEndpoint::name)
        .containsExactly("demo-1", "demo-2");
  }

  private static boolean looked(Operator operator) {
    return operator.turn().orElseThrow().observation().restore().isKnown();
  }
}
