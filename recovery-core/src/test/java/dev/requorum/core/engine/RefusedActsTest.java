package dev.requorum.core.engine;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Losses;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: each act that a turn decides upon goes to its port, which may refuse it")
class RefusedActsTest {

  private static final int TURNS_AT_MOST = 600;

  private final Set<String> refused = new TreeSet<>();
  private final List<MemberEndpoint> asked = new ArrayList<>();

  @Test
  @DisplayName("every act of a recovery is refused once and told in its port's own words")
  void everyAct() {
    for (Strategy strategy : Strategy.values()) {
      refuseEachOnce(Losses.ofTwoOutOfThree().get(1).strike().by(strategy));
    }
    Loss ofProcesses = Losses.ofTwoOutOfThree().get(1);
    Sandbox healed = ofProcesses.strike();
    new Operator(healed).until("a commit", () -> healed.record().attempts() == 1);
    ofProcesses.broken().forEach(healed::mendProcess);
    IntStream.range(0, 6).forEach(any -> healed.tick());
    refuseEachOnce(healed);
    Sandbox replaced = steady();
    replaced.loseVolume(1);
    refuseEachOnce(replaced);
    Sandbox alarmed = steady();
    alarmed.raise(new Alarm(new MemberId(9), Alarm.Kind.CORRUPT));
    refuseEachOnce(alarmed);
    Sandbox withoutNodes = steady();
    withoutNodes.deleteNode(0);
    withoutNodes.deleteNode(1);
    refuseEachOnce(withoutNodes);
    Sandbox changed = steady();
    changed.editTemplate(2);
    refuseEachOnce(changed);
    Sandbox secured = steady();
    secured.serveOverTls();
    refuseEachOnce(secured);
    Sandbox grownAgain = steady();
    grownAgain.askForSize(2);
    new Operator(grownAgain).untilSteady();
    grownAgain.askForSize(3);
    refuseEachOnce(grownAgain);

    Set<String> all =
        Arrays.stream(Action.class.getPermittedSubclasses())
            .filter(kind -> kind != Action.None.class)
            .map(Class::getSimpleName)
            .collect(toSet());
    assertThat(refused).containsExactlyInAnyOrderElementsOf(all);
  }

  @Test
  @DisplayName("the members that answered are asked to change the membership, and no others")
  void askedOfThoseThatAnswer() {
    Sandbox world = steady();
    world.loseVolume(1);
    world.tick();
    Turn turn =
        refusing(world, call -> call.name().equals("remove"))
            .turn(world.goal(), Operator.POLICY)
            .orElseThrow();
    EtcdView etcd = turn.observation().etcd();

    assertThat(turn.decision().action()).isInstanceOf(Action.Remove.class);
    assertThat(etcd.answers()).containsKey("demo-1");
    assertThat(asked).extracting(MemberEndpoint::name).containsExactly("demo-0", "demo-2");
    assertThat(world.announcements()).as("it was not replaced").isEmpty();
  }

  private static Sandbox steady() {
    Sandbox world = Sandbox.of(3);
    new Operator(world).untilSteady();
    return world;
  }

  /** Before each turn that is carried out, one that everybody refuses. */
  private void refuseEachOnce(Sandbox world) {
    Operator operator = new Operator(world);
    RecoveryEngine refusing = refusing(world, Interceptor.Call::isAct);
    for (int i = 0; i < TURNS_AT_MOST && !(i > 0 && isOver(world)); i++) {
      told(refusing.turn(world.goal(), Operator.POLICY).orElseThrow());
      operator.step();
    }
    assertThat(isOver(world)).as("the recovery is over: %s", world.record()).isTrue();
  }

  private static boolean isOver(Sandbox world) {
    return world.record().ongoing().isEmpty() && world.isWhole() && world.isRolledOut();
  }

  private void told(Turn turn) {
    Action action = turn.decision().action();
    if (action instanceof Action.None) {
      assertThat(turn.trouble()).isEmpty();
      return;
    }
    String kind = action.getClass().getSimpleName();
    Turn.Trouble trouble = turn.trouble().orElseThrow();
    assertThat(trouble.refused()).isTrue();
    boolean volumeFirst = action instanceof Action.Remove remove && remove.lost().isPresent();
    assertThat((volumeFirst ? "ReplaceVolume" : kind).toLowerCase(Locale.ROOT))
        .startsWith(trouble.message().toLowerCase(Locale.ROOT));
    refused.add(kind);
  }

  private RecoveryEngine refusing(Sandbox world, Predicate<Interceptor.Call> which) {
    Interceptor refuser = call -> which.test(call) ? refuse(call) : call.proceed();
    return new RecoveryEngine(Interceptor.around(world.ports(), refuser), TurnListener.none());
  }

  private Outcome refuse(Interceptor.Call call) {
    if (call.arguments()[0] instanceof List<?> members) {
      members.forEach(member -> asked.add((MemberEndpoint) member));
    }
    return Outcome.refused(call.name());
  }
}
