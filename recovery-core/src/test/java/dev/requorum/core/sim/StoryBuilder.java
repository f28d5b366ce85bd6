package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.record.Step;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds events to a story by chance: turns of the operators, and single faults between them. */
record StoryBuilder(SplittableRandom chance, Setup setup, List<Event> events) {

  static final int WAYS = 12;

  void event(Kind kind, int... figures) {
    events.add(Event.of(kind, figures));
  }

  /** The first operator takes up to so many turns, until the recovery is at this step. */
  void until(Step step, int turns) {
    event(Kind.UNTIL, 0, List.of(Step.values()).indexOf(step), turns);
  }

  void each(Kind kind, List<Integer> targets) {
    targets.forEach(target -> event(kind, target));
  }

  int below(int bound) {
    return chance.nextInt(bound);
  }

  static <T> T any(List<T> choices, SplittableRandom chance) {
    return choices.get(chance.nextInt(choices.size()));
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
        meddle();
      }
      active = onceIn(30) ? 1 - active : active;
      event(Kind.TURN, active);
    }
  }

  /** Harms a member in one of the ways that cost its vote. */
  void harm(int victim) {
    harm(victim, below(WAYS));
  }

  void harm(int victim, int way) {
    switch (way) {
      case 0, 1, 2 -> event(Kind.LOSE_VOLUME, victim);
      case 3, 4 -> event(Kind.BREAK, victim);
      case 5 -> event(Kind.POWER_OFF, machine(victim));
      case 6 -> event(Kind.DELETE_NODE, machine(victim));
      case 7 -> event(Kind.OUT_OF_SERVICE, machine(victim));
      case 8 -> event(Kind.PARTITION, 1 << victim);
      case 9 -> event(Kind.WIPE, machine(victim));
      case 10 -> event(Kind.BURN, machine(victim));
      default -> event(Kind.HANG, victim);
    }
  }

  /**
   * What else may happen at any time: to operators, network, members, Kubernetes, and by humans.
   */
  private void meddle() {
    int m = member();
    int machine = machine(m);
    switch (below(40)) {
      case 0, 1, 2, 3, 4, 5, 6, 7, 8 -> interrupt();
      case 9 -> event(Kind.WAIT, 1 + below(15));
      case 10 -> event(Kind.CLOCK, below(2), below(121) - 60);
      case 11 -> event(Kind.STALE_LOOKS, below(2), 1 + below(World.STALEST), 1 + below(4));
      case 12 -> event(Kind.CUT, place(), place());
      case 13 -> event(Kind.CUT_ONE_WAY, place(), place());
      case 14 -> event(Kind.HEAL, place(), place());
      case 15, 16 -> event(Kind.HEAL_ALL);
      case 17 -> event(Kind.PARTITION, 1 << m);
      case 18, 19 -> event(Kind.KILL, m);
      case 20 -> event(Kind.BREAK, m);
      case 21, 22 -> event(Kind.MEND, m);
      case 23 -> event(either(Kind.HANG, Kind.WAKE), m);
      case 24 -> event(either(Kind.SLOW, Kind.FAST), m);
      case 25 -> event(onceIn(3) ? Kind.CORRUPT : Kind.WRITE, m);
      case 26 -> event(onceIn(3) ? Kind.FOREIGN : Kind.WRITE, m);
      case 27 -> event(onceIn(3) ? Kind.DRAIN : Kind.POWER_OFF, machine);
      case 28, 29 -> event(Kind.POWER_ON, m);
      case 30 -> event(oneOf(Kind.DELETE_NODE, Kind.OUT_OF_SERVICE, Kind.WIPE, Kind.BURN), machine);
      case 31 -> event(Kind.LOSE_VOLUME, m);
      case 32 -> event(Kind.DOOM_VOLUME, m);
      case 33 -> event(Kind.DELETE_POD, m);
      case 34 -> event(Kind.FORCE_DELETE_POD, m);
      case 35 -> event(either(Kind.HIDE, Kind.SHOW), below(5));
      case 36, 37 -> event(Kind.KILL_RESTORES, 1 + below(2));
      case 38 -> rare();
      default -> event(either(Kind.ACKNOWLEDGE, Kind.APPROVE));
    }
  }

  private void rare() {
    switch (below(10)) {
      case 0 -> event(Kind.DELETE_RESTORE);
      case 1 -> event(Kind.EDIT_TEMPLATE, 1 + below(2));
      case 2 -> event(Kind.EXPIRE);
      case 5 -> event(Kind.SECURE);
      case 6 -> event(Kind.SCALE, below(setup.size()));
      case 3, 4 -> event(Kind.RENEW);
      case 7 -> event(Kind.COPY);
      case 8 -> event(Kind.REPLACE_VOLUME, member());
      default -> event(Kind.RESIZE, 1 + below(5));
    }
  }

  private Kind either(Kind one, Kind other) {
    return chance.nextBoolean() ? one : other;
  }

  private int place() {
    int place = below(setup.size() + 3);
    int beyond = place - setup.size();
    return beyond < 0 ? place : beyond == 2 ? Network.API : setup.place(beyond);
  }

  /** Mostly where something is stored or done. */
  void interrupt() {
    int[] calls = {0, 1, 2, 3, 3, 3, 4, 4, 4, 4, 5};
    event(Kind.INTERRUPT, operator(), calls[below(calls.length)], below(16 * 6));
  }
}
