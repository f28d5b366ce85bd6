package dev.requorum.core.engine;

import static dev.requorum.core.sim.Sandbox.MISTAKEN_TEMPLATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Losses;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Phase;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A change of the pod template")
class TemplateChangeTest {

  @Test
  @DisplayName("reaches one member after the other, the leader last, and writes go on")
  void reachesAll() {
    Sandbox world = steady(3);
    int before = world.acts().size();
    world.editTemplate(2);
    Operator operator = new Operator(world);
    operator.until("a roll during which every write succeeds", () -> rolledOut(world));

    List<String> acts = world.acts().subList(before, world.acts().size());
    assertThat(acts).hasSize(4).first().asString().startsWith("Restart");
    assertThat(acts.get(2)).isEqualTo("MoveLeader");
    assertThat(acts.get(3)).startsWith("Restart");
    assertThat(world.wrongs()).isEmpty();
  }

  private static boolean rolledOut(Sandbox world) {
    assertThat(world.write()).as("a write").isTrue();
    return world.isRolledOut();
  }

  @Test
  @DisplayName("that has members serve over TLS reaches all, and each is listed under its new URL")
  void overTls() {
    Sandbox world = steady(3);
    int before = world.acts().size();
    world.serveOverTls();
    Operator operator = new Operator(world);
    operator.until("a roll during which every write succeeds", () -> rolledOut(world));
    operator.untilSteady();

    assertThat(world.acts().subList(before, world.acts().size()))
        .filteredOn("UpdatePeerUrl"::equals)
        .hasSize(3);
    assertThat(world.record().attempts()).isZero();
  }

  @Test
  @DisplayName("does not keep a lost cluster from being rebuilt if it is only about TLS")
  void overTlsMeanwhile() {
    Sandbox world = steady(3);
    world.serveOverTls();
    world.loseVolume(1);
    world.loseVolume(2);
    Operator operator = new Operator(world);
    operator.untilPhase(Phase.COMPLETED);
    operator.until("all members serve over TLS", () -> rolledOut(world));
    assertThat(world.wrongs()).isEmpty();
  }

  @Test
  @DisplayName("restarts nothing while an incident is open")
  void waitsForTheIncident() {
    Sandbox world = Losses.ofTwoOutOfThree().get(0).strike();
    Operator operator = new Operator(world);
    operator.untilPhase(Phase.SCALING_OUT);
    int before = world.acts().size();
    world.editTemplate(2);
    operator.untilPhase(Phase.COMPLETED);

    assertThat(world.acts().subList(before, world.acts().size()))
        .noneMatch(act -> act.startsWith("Restart"));
    assertThat(world.isRolledOut()).isFalse();
    operator.until("the roll that waited", world::isRolledOut);
  }

  @ParameterizedTest(name = "of {0} members")
  @ValueSource(ints = {1, 3})
  @DisplayName("that has a mistake stops at the first pod, and its correction reaches that one")
  void mistake(int size) {
    Sandbox world = steady(size);
    Operator operator = new Operator(world);
    world.editTemplate(MISTAKEN_TEMPLATE);
    operator.steps(30);
    assertThat(world.write()).as("two of three go on").isEqualTo(size == 3);

    world.editTemplate(2);
    operator.until("all run with the correction", () -> world.isRolledOut() && world.isWhole());
    assertThat(world.record().attempts()).isZero();
    assertThat(world.wrongs()).isEmpty();
  }

  @Test
  @DisplayName("that has a mistake is corrected where it took the quorum, too")
  void mistakeWithoutQuorum() {
    Sandbox world = steady(3);
    Operator operator = new Operator(world);
    world.editTemplate(MISTAKEN_TEMPLATE);
    world.deletePodByForce(0);
    world.deletePodByForce(1);
    world.tick();
    operator.untilPhase(Phase.DETECTING);

    world.editTemplate(2);
    operator.until("all run with the correction", () -> world.isRolledOut() && world.isWhole());
    assertThat(world.record().attempts()).isZero();
    assertThat(world.record().ongoing()).isEmpty();
  }

  @ParameterizedTest(name = "of {0} members")
  @ValueSource(ints = {1, 3})
  @DisplayName("that was made with a mistake starts once that is corrected")
  void madeWithAMistake(int size) {
    Sandbox world = Sandbox.of(size, MISTAKEN_TEMPLATE);
    Operator operator = new Operator(world);
    operator.steps(5);
    world.editTemplate(1);
    operator.untilSteady();
    assertThat(world.isRolledOut()).isTrue();
  }

  @Test
  @DisplayName("that keeps the only member from starting is told with its cause, not as a loss")
  void onlyMember() {
    Sandbox world = steady(1);
    Operator operator = new Operator(world);
    world.editTemplate(MISTAKEN_TEMPLATE);
    operator.steps(10);
    Turn turn = operator.step();
    assertThat(turn.decision().reason()).isEqualTo(Reason.SINGLE_MEMBER);
    assertThat(turn.decision().message())
        .contains("demo-0", "flag provided but not defined", "has its data")
        .doesNotContain("survivor");
  }

  @Test
  @DisplayName("has to wait while the quorum is lost")
  void held() {
    Sandbox world = steady(3);
    RecoveryEngine engine = new RecoveryEngine(world.ports(), TurnListener.none());
    assertThat(engine.holdsTemplate(world.goal(), Operator.POLICY, world.record())).isFalse();
    world.loseVolume(0);
    world.loseVolume(1);
    assertThat(engine.holdsTemplate(world.goal(), Operator.POLICY, world.record())).isTrue();
  }

  private static Sandbox steady(int size) {
    Sandbox world = Sandbox.of(size);
    new Operator(world).untilSteady();
    return world;
  }
}
