package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.core.sim.GuidedSearch.Played;
import dev.requorum.core.sim.Ways.Place;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GuidedSearchTest {

  private static final Story REBUILD =
      new Story(
              1,
              Setup.quiet(3, Volume.Kind.LOCAL),
              List.of(Event.of(Kind.LOSE_VOLUME, 1), Event.of(Kind.LOSE_VOLUME, 2)))
          .thenTurns(20);

  @Test
  @Tag("assurance")
  @DisplayName("Later rounds go on from the middle of stories that earlier ones have played")
  void goesOn() {
    GuidedSearch search = new GuidedSearch();
    Set<Story> beginnings =
        rounds(search, 1, 10).flatMap(GuidedSearchTest::beginning).collect(Collectors.toSet());

    assertThat(search.reached()).isGreaterThan(20);
    assertThat(
            LongStream.rangeClosed(11, 40)
                .mapToObj(
                    seed ->
                        rounds(search, seed, seed).flatMap(GuidedSearchTest::beginning).toList())
                .anyMatch(round -> round.size() > 1 && beginnings.containsAll(round)))
        .isTrue();
  }

  @Test
  @Tag("assurance")
  @DisplayName("Some rounds go on from a story that once failed")
  void keptStory() {
    Story kept = new Story(4711, REBUILD.setup(), REBUILD.events());

    assertThat(
            LongStream.rangeClosed(1, 40)
                .mapToObj(seed -> new GuidedSearch().round(seed, List.of(kept)).get(0))
                .anyMatch(played -> played.story().seed() == kept.seed()))
        .isTrue();
  }

  @Test
  @DisplayName("Of the stories to one state, that with the fewest turns is kept")
  void shortestWay() {
    Place place = Place.of(Playthrough.of(REBUILD, false, new Report(false)).world);
    Ways ways = new Ways();

    ways.add(place, REBUILD.thenTurns(1), 21);
    ways.add(place, REBUILD, 20);
    ways.add(place, REBUILD.thenTurns(2), 22);

    assertThat(ways.draw(new SplittableRandom(1))).contains(REBUILD);
  }

  private static Stream<Story> rounds(GuidedSearch search, long firstSeed, long lastSeed) {
    return LongStream.rangeClosed(firstSeed, lastSeed)
        .mapToObj(seed -> search.round(seed, List.of()))
        .flatMap(List::stream)
        .map(Played::story);
  }

  /** Its seed, its setup and its first ten events, if it has that many. */
  private static Stream<Story> beginning(Story story) {
    return story.events().size() < 10 ? Stream.empty() : Stream.of(story.first(10));
  }
}
