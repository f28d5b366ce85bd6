package dev.requorum.core.pace;

import static dev.requorum.core.pace.StartQueue.PLACES;
import static dev.requorum.core.pace.StartQueueTest.NOW;
import static dev.requorum.core.pace.StartQueueTest.mayStart;
import static dev.requorum.core.pace.StartQueueTest.queue;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("Many new clusters")
class StartQueueProperties {

  @Property(tries = 512)
  @Tag("O04")
  @Label("Up to 16 new clusters never wait, not even while another cluster is rebuilt")
  void fewNeverWait(
      @ForAll @IntRange(min = 1, max = 16) int clusters,
      @ForAll @IntRange(max = 15) int any,
      @ForAll boolean rebuilding) {
    int starting = any % clusters;
    StartQueue<Integer> queue = queue(clusters - starting, starting, rebuilding);

    assertThat(mayStart(queue, NOW)).isEqualTo(queue.waiting());
  }

  @Property(tries = 100)
  @Tag("O04")
  @Label(
      "If more than 16 clusters are new, the first ones take the free places, so that 16 start at the same time")
  void firstOnesTakeFreePlaces(
      @ForAll @IntRange(min = 17, max = 200) int waiting,
      @ForAll @IntRange(max = 16) int starting) {
    StartQueue<Integer> queue = queue(waiting, starting, false);

    assertThat(mayStart(queue, NOW)).isEqualTo(queue.waiting().subList(0, 16 - starting));
  }

  @Property(tries = 100)
  @Tag("O04")
  @Label("If more than 16 clusters are new, none starts while another cluster is rebuilt")
  void rebuildsFirst(
      @ForAll @IntRange(min = 17, max = 200) int clusters,
      @ForAll @IntRange(max = 16) int starting) {
    assertThat(mayStart(queue(clusters - starting, starting, true), NOW)).isEmpty();
  }

  @Property(tries = 301)
  @Tag("O04")
  @Label(
      "New clusters that do not start keep their places among the 16 that may start for two minutes, even if the clock is set back")
  void placesBecomeFree(@ForAll @IntRange(min = -150, max = 150) int secondsLater) {
    boolean kept = Math.abs(secondsLater) < 120;

    assertThat(mayStart(queue(100, PLACES, false), NOW.plusSeconds(secondsLater)))
        .hasSize(kept ? 0 : PLACES);
  }

  @Example
  @Tag("O04")
  @Label(
      "The first 16 new clusters that wait to start ask again after half a second. Those behind them ask later, but within 30 s")
  void askingAgain() {
    StartQueue<Integer> queue = queue(2000, PLACES, false);
    List<Duration> waits =
        queue.waiting().stream().map(one -> queue.waitOf(one, NOW).orElseThrow()).toList();

    assertThat(waits).isSorted().endsWith(Duration.ofSeconds(30));
    assertThat(waits.subList(0, PLACES)).containsOnly(Duration.ofMillis(500));
    assertThat(waits.get(PLACES)).isEqualTo(Duration.ofSeconds(1));
  }
}
