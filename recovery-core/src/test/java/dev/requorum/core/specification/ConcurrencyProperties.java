package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Watcher;
import dev.requorum.core.model.Watcher.Point;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("Two operators")
class ConcurrencyProperties extends OperatedCluster {

  @Property(tries = 200)
  @Tag("S06")
  @Tag("S22")
  @Label(
      "An operator that stops in the middle of a turn, and later acts on what it saw long ago, does"
          + " no harm: there is one attempt, one survivor and no fork")
  void staleActs(
      @ForAll("losses") Loss loss,
      @ForAll @IntRange(min = 1, max = 45) int turn,
      @ForAll Point point,
      @ForAll @IntRange(min = 1, max = 60) int turnsOfTheOther) {
    given(loss);
    operator.watchedBy(Watcher.at(turn, point, () -> operator.steps(turnsOfTheOther))).steps(turn);
    endsWellAfterAttempts(1);
  }

  @Property(tries = 50)
  @Tag("S06")
  @Label("A turn that is repeated while nothing changes outside does nothing more")
  void repeatedTurns(@ForAll("losses") Loss loss, @ForAll @IntRange(min = 1, max = 45) int turns) {
    given(loss);
    operator.steps(turns);
    IntStream.range(0, 20).forEach(again -> operator.turn());
    endsWellAfterAttempts(1);
    assertThat(world.revision()).contains(REVISION_AT_LOSS);
  }
}
