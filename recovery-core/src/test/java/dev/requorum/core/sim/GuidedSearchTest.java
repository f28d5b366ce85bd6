package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.sim.Event.Kind;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class GuidedSearchTest {
  private static final List<Event> LOSS =
      List.of(Event.of(Kind.LOSE_VOLUME, 1), Event.of(Kind.LOSE_VOLUME, 2));
  private static final Story REBUILD =
      new Story(1, Setup.quiet(3, Volume.Kind.LOCAL), LOSS).thenTurns(60);

  private final GuidedSearch search = new GuidedSearch();

  @Test
  @DisplayName("Some stories go on from one that was played, and others begin anew")
  void goesOn() {
    search.play(REBUILD);

    assertThat(LongStream.rangeClosed(2, 40).mapToObj(search::next))
        .anyMatch(story -> story.events().size() > 20 && story.first(20).equals(REBUILD.first(20)))
        .anyMatch(story -> !story.setup().equals(REBUILD.setup()));
  }

  @Test
  @DisplayName("Only a story in which something else happens reaches new states")
  void states() {
    search.play(REBUILD);
    int reached = search.reached();

    search.play(REBUILD);
    assertThat(search.reached()).isEqualTo(reached);

    search.play(REBUILD.first(20).then(List.of(Event.of(Kind.POWER_OFF, 0))).thenTurns(20));
    assertThat(search.reached()).isGreaterThan(reached);
  }
}
