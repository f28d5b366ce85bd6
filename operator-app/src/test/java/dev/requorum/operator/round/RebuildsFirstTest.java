package dev.requorum.operator.round;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import dev.requorum.operator.status.Turns;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.record.SampleRecords;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("unit")
class RebuildsFirstTest {

  private Instant now = Instant.EPOCH;
  private final Rebuilds rebuilds = new Rebuilds(1, () -> now, cluster -> {});
  private final RebuildsFirst membership =
      new RebuildsFirst(
          Reflection.newProxy(Membership.class, (proxy, method, arguments) -> Outcome.done()),
          rebuilds,
          () -> now);
  private final Turns other = Turns.healthy().record(SampleRecords.rebuilding());
  private final Instant start =
      SampleRecords.rebuilding().ongoing().orElseThrow().progress().since();

  @Test
  @DisplayName("No cluster gets a new member until a rebuilt one accepts writes")
  void waits() {
    assertThat(addLearner(other, start))
        .isEqualTo(Outcome.refused("another cluster accepts no writes, and is rebuilt first"));
    assertThat(addLearner(other.record(SampleRecords.scalingOut()), start).isDone()).isTrue();
  }

  @Test
  @DisplayName("No cluster waits longer than 30 s, or for a human")
  void bounded() {
    assertThat(addLearner(other, start).isDone()).isFalse();
    assertThat(addLearner(other, start.plusSeconds(30)).isDone()).isTrue();
    assertThat(addLearner(other.blocked(Reason.NO_SURVIVOR, ""), start).isDone()).isTrue();
  }

  private Outcome addLearner(Turns before, Instant at) {
    var turn = before.turn();
    now = at;
    rebuilds.decided(turn.observation(), turn.record(), turn.decision());
    return membership.addLearner(List.of(), URI.create("http://other-1:2380"));
  }
}
