package dev.requorum.core.database;

import static dev.requorum.core.database.Databases.COMPACT;
import static dev.requorum.core.database.Databases.FRAGMENTED;
import static dev.requorum.core.database.Databases.GOAL;
import static dev.requorum.core.database.Databases.MIB;
import static dev.requorum.core.database.Databases.allOf;
import static dev.requorum.core.database.Databases.withAlarm;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Look;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The upkeep of a cluster")
class DatabaseUpkeepTest {

  private final List<String> calls = new ArrayList<>();
  private Look look = allOf(FRAGMENTED);
  private Optional<Look> meanwhile = Optional.empty();
  private Optional<Outcome> end = Optional.empty();
  private Supplier<Outcome> etcdAnswers = Outcome::done;

  private final Interceptor etcd =
      call -> {
        calls.add(call.name());
        return etcdAnswers.get();
      };

  private final DatabaseUpkeep upkeep =
      new DatabaseUpkeep(
          (endpoints, limits) -> meanwhile.orElse(look).seen().etcd(),
          etcd.wrap(Membership.class, Sandbox.of(1).ports().membership()),
          member -> {
            calls.add("defragment " + member.name());
            return () -> end;
          });

  @Test
  @Tag("A02")
  @DisplayName("names the member that clients should avoid, before and while it is defragmented")
  void resting() {
    assertThat(upkeep.resting(GOAL, look.turn(), false)).isEmpty();
    assertThat(upkeep.resting(GOAL, look.turn(), true)).contains("demo-1");

    advance();

    assertThat(upkeep.resting(GOAL, allOf(COMPACT).turn(), false)).contains("demo-1");
  }

  @Test
  @DisplayName("begins no second member before the first has ended")
  void oneAtATime() {
    assertThat(upkeep.isDue(GOAL, look.turn())).isTrue();
    assertThat(advance()).contains("Defragmenting demo-1");
    assertThat(advance()).contains("Defragmenting demo-1");
    assertThat(upkeep.isBusy()).isTrue();

    end = Optional.of(Outcome.done());
    advance();
    assertThat(upkeep.isBusy()).isFalse();
    advance();

    assertThat(calls).containsExactly("defragment demo-1", "defragment demo-2");
  }

  @Test
  @DisplayName(
      "does not begin while something else needs the members, or if one has stopped answering since the turn")
  void waits() {
    assertThat(upkeep.advance(GOAL, look.turn(), false)).isEmpty();

    meanwhile = Optional.of(Look.of("2 unreachable"));
    assertThat(advance()).isEmpty();
    assertThat(calls).isEmpty();
  }

  @Test
  @DisplayName("says why a defragmentation failed, and goes on after ten minutes")
  void fails() {
    end = Optional.of(Outcome.refused("no space left on device"));
    advance();
    advance();

    assertThat(upkeep.trouble(Look.AT))
        .contains("Defragmenting demo-1 failed: no space left on device");
    assertThat(upkeep.isDue(GOAL, look.but("after 600 s").turn())).isFalse();
    assertThat(upkeep.isDue(GOAL, look.but("after 601 s").turn())).isTrue();
  }

  @ParameterizedTest(name = "the failure was seen before the rebuild: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName("does not wait after a rebuild because a defragmentation failed before it")
  void rebuilt(boolean seenBefore) {
    end = Optional.of(Outcome.refused("the member is gone"));
    advance();
    if (seenBefore) {
      advance();
    }

    upkeep.advance(GOAL, afterRebuild(), true);

    assertThat(upkeep.trouble(Look.AT)).isEmpty();
    assertThat(calls).containsExactly("defragment demo-1", "defragment demo-1");
  }

  @Test
  @DisplayName("is due at once after a rebuild, even if a defragmentation has just failed")
  void dueAfterRebuild() {
    end = Optional.of(Outcome.refused("the member is gone"));
    advance();
    advance();

    assertThat(upkeep.isDue(GOAL, afterRebuild())).isTrue();
  }

  @Test
  @Tag("A02")
  @DisplayName("does not keep clients from a member that was being defragmented before a rebuild")
  void restingAfterRebuild() {
    advance();

    assertThat(upkeep.resting(GOAL, afterRebuild(), false)).isEmpty();
  }

  @Test
  @DisplayName("asks again after half a minute if the leadership could not be moved")
  void refused() {
    look = Databases.of(FRAGMENTED, COMPACT, COMPACT);
    etcdAnswers =
        () -> {
          throw new PortFailure("move", "timed out");
        };
    advance();
    advance();

    assertThat(calls).containsExactly("moveLeader");
    assertThat(upkeep.trouble(Look.AT.plusSeconds(30))).get().asString().contains("timed out");
    assertThat(upkeep.trouble(Look.AT.plusSeconds(31))).isEmpty();
  }

  @Test
  @DisplayName("moves the leadership, and ends the alarm")
  void otherSteps() {
    look = Databases.of(FRAGMENTED, COMPACT, COMPACT);
    advance();
    advance();
    look = withAlarm(COMPACT, COMPACT, COMPACT);
    advance();
    advance();

    assertThat(calls).containsExactly("moveLeader", "clearAlarm");
    assertThat(upkeep.trouble(Look.AT)).isEmpty();
  }

  @Test
  @DisplayName("says that a volume has no room for a copy")
  void noRoom() {
    look.volume(1, "capacity", OptionalLong.of(440 * MIB));
    advance();
    advance();

    assertThat(calls).isEmpty();
    assertThat(upkeep.trouble(Look.AT)).get().asString().contains("no room for a copy");
  }

  private Turn afterRebuild() {
    RecoveryRecord before = look.turn().record();
    return look.turnEndingWith(
        before.withLastKnown(Copy.with(before.lastKnown(), "dataDirectory", Optional.of("new"))));
  }

  private Optional<String> advance() {
    return upkeep.advance(GOAL, look.turn(), true).map(UpkeepStep::words);
  }
}
