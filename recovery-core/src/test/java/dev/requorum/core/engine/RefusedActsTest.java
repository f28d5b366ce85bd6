package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: each act that a turn decides upon goes to its port, which may refuse it")
class RefusedActsTest {

  private final Set<Class<?>> refused = new HashSet<>();
  private final List<MemberEndpoint> asked = new ArrayList<>();

  @Test
  @DisplayName("every act of a recovery is refused once and told in its port's own words")
  void everyAct() {
    for (Strategy strategy : Strategy.values()) {
      refuseEachOnceAfter(world -> Loss.TWO_PROCESSES.hit(world.by(strategy)));
    }
    refuseEachOnceAfter(
        world -> {
          Loss.TWO_PROCESSES.hit(world);
          new Operator(world).untilPhase(Phase.REBUILDING);
          Loss.TWO_PROCESSES.broken().forEach(world::mendProcess);
          IntStream.range(0, 6).forEach(second -> world.tick());
        });
    refuseEachOnceAfter(
        world -> {
          world.askForSize(2);
          new Operator(world).untilSteady();
          world.askForSize(3);
        });
    refuseEachOnceAfter(world -> world.loseVolume(1));
    refuseEachOnceAfter(world -> world.readingDisks().damageDatabase(1));
    refuseEachOnceAfter(world -> world.raise(new Alarm(new MemberId(9), Alarm.Kind.CORRUPT)));
    refuseEachOnceAfter(world -> List.of(0, 1).forEach(world::deleteNode));
    refuseEachOnceAfter(world -> world.editTemplate(2));
    refuseEachOnceAfter(Sandbox::serveOverTls);
    refuseEachOnceAfter(
        world -> {
          world.startedMembersWait().backUp();
          world.keepBackupsBeside(1);
          IntStream.range(0, 3).forEach(world::loseVolume);
        });

    refused.add(Action.None.class);
    assertThat(refused).containsExactlyInAnyOrder(Action.class.getPermittedSubclasses());
  }

  @Test
  @DisplayName("the members that answered are asked to change the membership, and no others")
  void askedOfThoseThatAnswer() {
    Operator operator = Operator.ofSteady(3);
    operator.world().loseVolume(1);
    operator.world().tick();

    Turn turn = refusedTurn(operator, call -> call.name().equals("remove"));

    assertThat(turn.decision().action()).isInstanceOf(Action.Remove.class);
    assertThat(turn.observation().etcd().answers()).containsKey("demo-1");
    assertThat(asked).map(MemberEndpoint::name).containsExactly("demo-0", "demo-2");
    assertThat(operator.world().announcements()).as("it was not replaced").isEmpty();
  }

  @Test
  @DisplayName("only the leader is asked to promote a learner")
  void askedOfTheLeader() {
    Operator operator = Operator.ofSteady(2);
    operator.world().askForSize(3);

    operator
        .through(call -> call.name().equals("promote") ? refuse(call) : call.proceed())
        .until("a promotion", () -> !asked.isEmpty());

    var etcd = operator.step().observation().etcd();
    assertThat(asked).singleElement().matches(one -> etcd.status(one.name()).get().leadsItself());
  }

  /** Before each turn that is carried out, there is one that every port refuses. */
  private void refuseEachOnceAfter(Consumer<Sandbox> change) {
    Sandbox world = Operator.ofSteady(3).world();
    change.accept(world);
    Operator operator = new Operator(world);
    int turns = 0;
    do {
      told(refusedTurn(operator, Interceptor.Call::isAct));
      operator.step();
      assertThat(++turns).as("turns of %s", world.record()).isLessThan(600);
    } while (world.record().ongoing().isPresent() || !world.isWhole() || !world.isRolledOut());
  }

  private void told(Turn turn) {
    Action action = turn.decision().action();
    if (action instanceof Action.None) {
      assertThat(turn.trouble()).isEmpty();
      return;
    }
    Turn.Trouble trouble = turn.trouble().orElseThrow();
    boolean volumeFirst = action instanceof Action.Remove remove && remove.lost().isPresent();
    assertThat(trouble.refused()).isTrue();
    assertThat(volumeFirst ? "ReplaceVolume" : action.getClass().getSimpleName())
        .startsWithIgnoringCase(trouble.message());
    refused.add(action.getClass());
  }

  private Turn refusedTurn(Operator operator, Predicate<Interceptor.Call> which) {
    return operator
        .through(call -> which.test(call) ? refuse(call) : call.proceed())
        .turn()
        .orElseThrow();
  }

  private Outcome refuse(Interceptor.Call call) {
    if (call.arguments()[0] instanceof List<?> members) {
      members.forEach(member -> asked.add((MemberEndpoint) member));
    }
    return Outcome.refused(call.name());
  }
}
