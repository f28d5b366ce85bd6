package dev.requorum.core.pace;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("In the queue of new clusters, with 16 places,")
class StartQueueTest {

  static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

  @Test
  @DisplayName("the first ones take the free places")
  void freePlaces() {
    assertThat(mayStart(queue(5, 14, false), NOW)).containsExactly(0, 1);
  }

  @Test
  @DisplayName("a rebuild holds up all, unless there is a place for each")
  void rebuild() {
    assertThat(mayStart(queue(3, 14, true), NOW)).isEmpty();
    assertThat(mayStart(queue(2, 14, true), NOW)).containsExactly(0, 1);
  }

  @Test
  @DisplayName("a start gives up its place after two minutes")
  void longestStart() {
    assertThat(mayStart(queue(1, 16, false), NOW.plusSeconds(119))).isEmpty();
    assertThat(mayStart(queue(1, 16, false), NOW.plusSeconds(120))).containsExactly(0);
  }

  @Test
  @DisplayName("each 16 clusters ahead add half a second to the wait, up to 30 s")
  void waits() {
    StartQueue<Integer> queue = queue(2000, 16, false);

    assertThat(queue.waitOf(32, NOW)).contains(Duration.ofMillis(1500));
    assertThat(queue.waitOf(1999, NOW)).contains(Duration.ofSeconds(30));
  }

  static StartQueue<Integer> queue(int waiting, int starting, boolean rebuilding) {
    return new StartQueue<>(
        IntStream.range(0, waiting).boxed().toList(),
        Collections.nCopies(starting, NOW),
        rebuilding);
  }

  static List<Integer> mayStart(StartQueue<Integer> queue, Instant now) {
    return queue.waiting().stream().filter(one -> queue.waitOf(one, now).isEmpty()).toList();
  }
}
