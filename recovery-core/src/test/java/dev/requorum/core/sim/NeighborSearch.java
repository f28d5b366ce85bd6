package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.core.sim.Interruption.How;
import dev.requorum.core.sim.Interruption.Point;
import dev.requorum.ports.kubernetes.WorkloadPart;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays each kept story with one more fault, wherever the operator's turns begin or end: {@code
 * make sim-neighbors}. The rest of the story still happens, so this shows what a fix relies on.
 */
public final class NeighborSearch {
  /** They take from the operator what it knows of time, of Kubernetes, or of its last turn. */
  private static final List<Event> FAULTS =
      List.of(
          Event.of(Kind.WAIT, 20),
          hide(WorkloadPart.NODES),
          hide(WorkloadPart.VOLUMES),
          Event.of(Kind.STALE_LOOKS, 0, 2, 2),
          new Interruption(Point.ACT, false, How.DIES, 1).planFor(0),
          new Interruption(Point.STORE, false, How.FAILS, 1).planFor(0),
          Interruption.otherTurns(0, Point.ACT, false, 30),
          Event.of(Kind.CLOCK, 0, -90),
          Event.of(Kind.CLOCK, 0, 90));

  private NeighborSearch() {}

  public static void main(String[] arguments) {
    List<Story> kept = List.copyOf(KeptStories.byName().values());
    Findings findings = new Findings();
    for (Event fault : FAULTS) {
      List<Story> stories = kept.stream().flatMap(story -> neighbors(story, fault)).toList();
      System.out.printf("sim: %,d stories in which %s%n", stories.size(), fault);
      stories.parallelStream().forEach(story -> findings.add(story, Simulator.play(story, false)));
    }
    System.exit(findings.finish().failed() ? 1 : 0);
  }

  private static Event hide(WorkloadPart part) {
    return Event.of(Kind.HIDE, List.of(WorkloadPart.values()).indexOf(part));
  }

  private static Stream<Story> neighbors(Story story, Event fault) {
    List<Event> events = story.events();
    int end = events.size();
    return IntStream.rangeClosed(1, end)
        .filter(at -> at == end || isTurn(events.get(at - 1)) != isTurn(events.get(at)))
        .filter(
            at ->
                events.stream()
                    .skip(at)
                    .map(Event::kind)
                    .noneMatch(GuidedSearch.ONLY_AT_FIRST::contains))
        .mapToObj(at -> story.first(at).then(List.of(fault)).then(events.subList(at, end)));
  }

  private static boolean isTurn(Event event) {
    return event.kind() == Kind.TURN;
  }
}
