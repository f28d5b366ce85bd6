package dev.requorum.core.engine;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.core.sim.Sandbox.MISTAKEN_TEMPLATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Phase;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A change of the pod template")
class TemplateChangeTest {

  private Operator operator = Operator.ofSteady(3);
  private Sandbox world = operator.world();
  private final int actsBefore = world.acts().size();

  @AfterEach
  void noHarmWasDone() {
    assertThat(world.wrongs()).isEmpty();
  }

  @Test
  @DisplayName("reaches one member after the other, the leader last, and writes go on")
  void reachesAll() {
    world.editTemplate(2);

    rollOutWhileWriting();

    assertSays(String.join(", ", actsSince(actsBefore)), "Restart..., ..., MoveLeader, Restart...");
    assertThat(actsSince(actsBefore)).hasSize(4);
  }

  @Test
  @DisplayName("that has members serve over TLS reaches all, and each is listed under its new URL")
  void overTls() {
    world.serveOverTls();

    rollOutWhileWriting();
    operator.untilSteady();

    assertThat(actsSince(actsBefore)).filteredOn("UpdatePeerUrl"::equals).hasSize(3);
    assertThat(world.record().attempts()).isZero();
  }

  @Test
  @DisplayName("does not keep a lost cluster from being rebuilt if it is only about TLS")
  void overTlsMeanwhile() {
    world.serveOverTls();
    List.of(1, 2).forEach(world::loseVolume);

    operator.untilPhase(Phase.COMPLETED);
    rollOutWhileWriting();
  }

  @Test
  @DisplayName("has to wait while the quorum is lost, and restarts nothing during the incident")
  void waitsForTheIncident() {
    assertThat(isHeld()).isFalse();
    Loss.TWO_VOLUMES.hit(world);
    assertThat(isHeld()).isTrue();
    operator.untilPhase(Phase.SCALING_OUT);
    int before = world.acts().size();

    world.editTemplate(2);
    operator.untilPhase(Phase.COMPLETED);

    assertThat(actsSince(before)).noneMatch(act -> act.startsWith("Restart"));
    assertThat(world.isRolledOut()).isFalse();
    operator.until("the roll that waited", world::isRolledOut);
  }

  @Test
  @DisplayName("that has a mistake stops at the first pod, and its correction reaches that one")
  void mistake() {
    world.editTemplate(MISTAKEN_TEMPLATE);
    operator.steps(30);

    assertThat(world.write()).as("two of three go on").isTrue();
    assertCorrected();
  }

  @Test
  @DisplayName("that has a mistake is corrected where it took the quorum, too")
  void mistakeWithoutQuorum() {
    world.editTemplate(MISTAKEN_TEMPLATE);
    List.of(0, 1).forEach(world::deletePodByForce);
    world.tick();
    operator.untilPhase(Phase.DETECTING);

    assertCorrected();
  }

  @Test
  @DisplayName("that keeps the only member from starting is told with its cause, not as a loss")
  void onlyMember() {
    operator = Operator.ofSteady(1);
    world = operator.world();
    world.editTemplate(MISTAKEN_TEMPLATE);
    operator.steps(30);

    assertThat(world.write()).isFalse();
    assertStep(
        operator.step().decision(),
        "block",
        Reason.SINGLE_MEMBER,
        "demo-0, the only member, does not run, but has its volume...flag provided but not defined...");
    assertCorrected();
  }

  @ParameterizedTest(name = "of {0} members")
  @ValueSource(ints = {1, 3})
  @DisplayName("that was made with a mistake starts once that is corrected")
  void madeWithAMistake(int size) {
    world = Sandbox.of(size, MISTAKEN_TEMPLATE);
    operator = new Operator(world);
    operator.steps(5);

    assertCorrected();
    operator.untilSteady();
  }

  private void rollOutWhileWriting() {
    operator.until("a roll", () -> world.write() ? world.isRolledOut() : fail("a write failed"));
  }

  private void assertCorrected() {
    world.editTemplate(2);
    operator.until("all run with the correction", () -> world.isRolledOut() && world.isWhole());
    assertThat(world.record().attempts()).isZero();
    assertThat(world.record().ongoing()).isEmpty();
  }

  private boolean isHeld() {
    return operator.engine().holdsTemplate(world.goal(), Operator.POLICY, world.record());
  }

  private List<String> actsSince(int before) {
    return world.acts().subList(before, world.acts().size());
  }
}
