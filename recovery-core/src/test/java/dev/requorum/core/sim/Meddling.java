package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;

/** What else may happen at any time: to operators, network, members, Kubernetes, and by humans. */
record Meddling(Draft draft) {

  void meddle() {
    int m = draft.member();
    int machine = draft.machine(m);
    switch (draft.below(40)) {
      case 0, 1, 2, 3, 4, 5, 6, 7, 8 -> interrupt();
      case 9 -> draft.event(Kind.WAIT, 1 + draft.below(15));
      case 10 -> draft.event(Kind.CLOCK, draft.below(2), draft.below(121) - 60);
      case 11 ->
          draft.event(
              Kind.STALE_LOOKS, draft.below(2), 1 + draft.below(World.STALEST), 1 + draft.below(4));
      case 12 -> draft.event(Kind.CUT, place(), place());
      case 13 -> draft.event(Kind.CUT_ONE_WAY, place(), place());
      case 14 -> draft.event(Kind.HEAL, place(), place());
      case 15, 16 -> draft.event(Kind.HEAL_ALL);
      case 17 -> draft.event(Kind.PARTITION, 1 << m);
      case 18, 19 -> draft.event(Kind.KILL, m);
      case 20 -> draft.event(Kind.BREAK, m);
      case 21, 22 -> draft.event(Kind.MEND, m);
      case 23 -> draft.event(either(Kind.HANG, Kind.WAKE), m);
      case 24 -> draft.event(either(Kind.SLOW, Kind.FAST), m);
      case 25 -> draft.event(draft.onceIn(3) ? Kind.CORRUPT : Kind.WRITE, m);
      case 26 -> draft.event(draft.onceIn(3) ? Kind.FOREIGN : Kind.WRITE, m);
      case 27 -> draft.event(draft.onceIn(3) ? Kind.DRAIN : Kind.POWER_OFF, machine);
      case 28, 29 -> draft.event(Kind.POWER_ON, m);
      case 30 ->
          draft.event(
              draft.oneOf(Kind.DELETE_NODE, Kind.OUT_OF_SERVICE, Kind.WIPE, Kind.BURN), machine);
      case 31 -> draft.event(Kind.LOSE_VOLUME, m);
      case 32 -> draft.event(Kind.DOOM_VOLUME, m);
      case 33 -> draft.event(Kind.DELETE_POD, m);
      case 34 -> draft.event(Kind.FORCE_DELETE_POD, m);
      case 35 -> draft.event(either(Kind.HIDE, Kind.SHOW), draft.below(5));
      case 36, 37 -> draft.event(Kind.KILL_RESTORES, 1 + draft.below(2));
      case 38 -> rare();
      default -> draft.event(either(Kind.ACKNOWLEDGE, Kind.APPROVE));
    }
  }

  private void rare() {
    switch (draft.below(10)) {
      case 0 -> draft.event(Kind.DELETE_RESTORE);
      case 1 -> draft.event(Kind.EDIT_TEMPLATE, 1 + draft.below(2));
      case 2 -> draft.event(Kind.EXPIRE);
      case 5 -> draft.event(Kind.SECURE);
      case 6 -> draft.event(Kind.SCALE, draft.below(draft.setup().size()));
      case 3, 4 -> draft.event(Kind.RENEW);
      case 7 -> draft.event(Kind.COPY);
      case 8 -> draft.event(Kind.REPLACE_VOLUME, draft.member());
      default -> draft.event(Kind.RESIZE, 1 + draft.below(5));
    }
  }

  private Kind either(Kind one, Kind other) {
    return draft.chance().nextBoolean() ? one : other;
  }

  private int place() {
    int place = draft.below(draft.setup().size() + 3);
    int beyond = place - draft.setup().size();
    return beyond < 0 ? place : beyond == 2 ? Net.API : draft.setup().place(beyond);
  }

  /** Mostly where something is stored or done. */
  private void interrupt() {
    int[] calls = {0, 1, 2, 3, 3, 3, 4, 4, 4, 4, 5};
    draft.event(
        Kind.INTERRUPT, draft.operator(), calls[draft.below(calls.length)], draft.below(16 * 6));
  }
}
