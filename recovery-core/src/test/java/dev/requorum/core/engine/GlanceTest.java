package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A glance at a calm cluster")
class GlanceTest {

  private final Sandbox world = Sandbox.of(3);
  private Turn calm;

  @BeforeEach
  void untilCalm() {
    Operator operator = new Operator(world);
    operator.untilSteady();
    calm = operator.turn().orElseThrow();
    assertThat(calm.isCalm()).isTrue();
  }

  @Test
  @DisplayName("asks the members alone, and knows their revisions of now")
  void revisions() {
    world.write();
    world.advance(Duration.ofMinutes(1));

    Turn now = blind().glance(calm, Operator.POLICY).orElseThrow();

    assertThat(now.isCalm()).isTrue();
    assertThat(now.record().lastKnown().members())
        .hasSize(3)
        .allMatch(member -> member.revision() == world.revision().orElseThrow());
    assertThat(now.record()).isNotEqualTo(world.record());
    assertThat(now.recheckAfter()).isEqualTo(Operator.POLICY.calmInterval());
  }

  @Test
  @DisplayName("reaches the listener, and so does a look at a paused cluster")
  void told() {
    List<Decision> told = new ArrayList<>();
    TurnListener listener =
        new TurnListener() {
          @Override
          public void decided(Observation seen, RecoveryRecord before, Decision decision) {
            told.add(decision);
          }
        };
    RecoveryEngine engine = new RecoveryEngine(world.ports(), listener);
    Turn glance = engine.glance(calm, Operator.POLICY).orElseThrow();
    Turn paused = engine.paused(world.goal(), Operator.POLICY, world.record());
    assertThat(told).containsExactly(glance.decision(), paused.decision());
  }

  @Test
  @DisplayName("leaves everything to a turn when a member does not answer")
  void memberDown() {
    world.mute(1);

    assertThat(blind().glance(calm, Operator.POLICY)).isEmpty();
  }

  /** An engine that can reach nobody but the members. */
  private RecoveryEngine blind() {
    Interceptor onlyProbes =
        call -> {
          assertThat(call.port()).isEqualTo(MemberProbe.class);
          return call.proceed();
        };
    return new RecoveryEngine(Interceptor.around(world.ports(), onlyProbes), TurnListener.none());
  }
}
