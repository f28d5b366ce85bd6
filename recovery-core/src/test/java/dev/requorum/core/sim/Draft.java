package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The events of a story that is being made up, and the chance from which they follow. */
record Draft(SplittableRandom chance, Setup setup, List<Event> events) {

  void event(Kind kind, int... figures) {
    events.add(Event.of(kind, figures));
  }

  void each(Kind kind, List<Integer> targets) {
    targets.forEach(target -> event(kind, target));
  }

  int below(int bound) {
    return chance.nextInt(bound);
  }

  boolean onceIn(int times) {
    return below(times) == 0;
  }

  Kind oneOf(Kind... kinds) {
    return kinds[below(kinds.length)];
  }

  int member() {
    return below(setup.size());
  }

  /** Mostly the first. */
  int operator() {
    return onceIn(8) ? 1 : 0;
  }

  List<Integer> everybody() {
    return IntStream.range(0, setup.size()).boxed().toList();
  }

  /** Where this member runs at first. */
  int machine(int member) {
    return member % setup.nodes();
  }

  /** The fewest members whose loss costs the quorum. */
  int fewest() {
    return setup.size() - setup.size() / 2;
  }

  /** Draws that many members, or one more. */
  List<Integer> victims() {
    return draw(fewest() + below(2), List.of());
  }

  /** Draws different members, as many as there are at most. */
  List<Integer> draw(int count, List<Integer> except) {
    return Stream.generate(this::member)
        .filter(member -> !except.contains(member))
        .distinct()
        .limit(Math.min(count, setup.size() - except.size()))
        .toList();
  }

  /** Adds turns of operators, of which so many in a hundred come with something else. */
  void turns(int count, int meddlingPercent) {
    int active = onceIn(10) ? 1 : 0;
    for (int i = 0; i < count; i++) {
      if (below(100) < meddlingPercent) {
        new Meddling(this).meddle();
      }
      active = onceIn(30) ? 1 - active : active;
      event(Kind.TURN, active);
    }
  }
}
