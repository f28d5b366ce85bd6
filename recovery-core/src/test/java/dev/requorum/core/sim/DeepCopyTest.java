package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DeepCopyTest {

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("assurance")
  @DisplayName(
      "A story that is copied halfway goes on exactly alike, and leaves the original alone")
  void alike(long seed) {
    Story story =
        StoryGenerator.of(seed).withOnly(EnumSet.complementOf(EnumSet.of(Event.Kind.FRAGMENT)));
    int half = story.events().size() / 2;
    List<Event> rest = story.events().subList(half, story.events().size());
    Playthrough original = Playthrough.of(story.first(half), true, new Report(true));
    Playthrough copy = DeepCopy.of(original);

    rest.forEach(copy::happen);
    List<String> toldByCopy = copy.end().told;
    rest.forEach(original::happen);

    assertThat(toldByCopy).isEqualTo(original.end().told).hasSizeGreaterThan(50);
  }
}
