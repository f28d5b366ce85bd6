package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.core.sim.Interruption.How;
import dev.requorum.core.sim.Interruption.Point;
import dev.requorum.ports.kubernetes.WorkloadPart;
import java.util.List;
import java.util.SplittableRandom;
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

  private static final List<Kind> TURNS = List.of(Kind.TURN, Kind.UNTIL);

  private record Split(Story before, List<Event> rest) {}

  private NeighborSearch() {}

  /** Takes how many faults are drawn at each point, and a seed. */
  public static void main(String[] arguments) {
    int draws = Integer.parseInt(arguments[0]);
    long seed = Long.parseLong(arguments[1]);
    List<Split> splits =
        KeptStories.byName().values().stream().flatMap(NeighborSearch::splits).toList();
    System.out.printf(
        "sim: %d faults at each of %,d points%n", FAULTS.size() + draws, splits.size());
    Findings findings = new Findings();
    IntStream.range(0, splits.size())
        .parallel()
        .forEach(at -> play(splits.get(at), draws, new SplittableRandom(seed + at), findings));
    System.exit(findings.finish().failed() ? 1 : 0);
  }

  private static void play(Split split, int draws, SplittableRandom chance, Findings findings) {
    Playthrough start = Playthrough.of(split.before(), true, new Report(false));
    List<List<Event>> faults =
        Stream.concat(
                FAULTS.stream().map(List::of),
                Stream.generate(() -> Disturbance.of(start.world, chance)).limit(draws))
            .toList();
    for (List<Event> fault : faults) {
      Playthrough played = DeepCopy.of(start);
      fault.forEach(played::happen);
      split.rest().forEach(played::happen);
      findings.add(played.story(), played.end());
    }
  }

  private static Event hide(WorkloadPart part) {
    return Event.of(Kind.HIDE, List.of(WorkloadPart.values()).indexOf(part));
  }

  private static Stream<Split> splits(Story story) {
    List<Event> events = story.events();
    int end = events.size();
    return IntStream.rangeClosed(1, end)
        .filter(
            at -> at == end || turnsBeginOrEnd(events.get(at - 1).kind(), events.get(at).kind()))
        .filter(
            at ->
                events.stream()
                    .skip(at)
                    .map(Event::kind)
                    .noneMatch(GuidedSearch.ONLY_AT_FIRST::contains))
        .mapToObj(at -> new Split(story.first(at), events.subList(at, end)));
  }

  private static boolean turnsBeginOrEnd(Kind before, Kind after) {
    return before != after && (TURNS.contains(before) || TURNS.contains(after));
  }
}
