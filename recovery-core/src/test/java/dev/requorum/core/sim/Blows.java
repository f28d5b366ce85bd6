package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.record.Step;
import java.util.List;

/** Blows that cost a cluster its quorum: a majority is lost or cut off, or all volumes are lost. */
record Blows(Draft draft) {

  private static final int WAYS = 12;

  void loseMajority() {
    List<Integer> victims = draft.victims();
    if (draft.onceIn(5)) {
      int api = draft.onceIn(4) ? 1 << Net.API : 0;
      int operator = draft.onceIn(4) ? 1 << draft.setup().place(1) : 0;
      draft.event(Kind.PARTITION, Net.set(victims) | api | operator);
      return;
    }
    if (draft.onceIn(3)) { // One member misses the last writes.
      draft.event(Kind.PARTITION, 1 << draft.member());
      draft.turns(2 + draft.below(8), 5);
      draft.event(Kind.HEAL_ALL);
    }
    if (draft.onceIn(4)) {
      int way = draft.below(WAYS);
      victims.forEach(victim -> harm(victim, way));
      return;
    }
    for (int victim : victims) {
      harm(victim);
      draft.turns(draft.below(3), 0);
    }
  }

  void harm(int victim) {
    harm(victim, draft.below(WAYS));
  }

  private void harm(int victim, int way) {
    switch (way) {
      case 0, 1, 2 -> draft.event(Kind.LOSE_VOLUME, victim);
      case 3, 4 -> draft.event(Kind.BREAK, victim);
      case 5 -> draft.event(Kind.POWER_OFF, draft.machine(victim));
      case 6 -> draft.event(Kind.DELETE_NODE, draft.machine(victim));
      case 7 -> draft.event(Kind.OUT_OF_SERVICE, draft.machine(victim));
      case 8 -> draft.event(Kind.PARTITION, 1 << victim);
      case 9 -> draft.event(Kind.WIPE, draft.machine(victim));
      case 10 -> draft.event(Kind.BURN, draft.machine(victim));
      default -> draft.event(Kind.HANG, victim);
    }
  }

  void loseAllVolumes() {
    draft.event(Kind.HEAL_ALL);
    draft.turns(20 + draft.below(60), 1);
    if (!draft.onceIn(8)) {
      draft.event(Kind.BACK_UP);
    }
    draft.turns(draft.below(20), 3);
    boolean someAreKept = draft.onceIn(3);
    for (int member : draft.everybody()) {
      if (someAreKept && draft.onceIn(2)) {
        draft.event(Kind.KEEP_VOLUME, member);
      }
      if (draft.onceIn(6)) {
        draft.event(draft.oneOf(Kind.DELETE_NODE, Kind.WIPE, Kind.BURN), draft.machine(member));
      } else {
        draft.event(Kind.LOSE_VOLUME, member);
      }
      draft.turns(draft.below(2), 0);
    }
    if (draft.onceIn(2)) { // Something more happens in the middle of the rebuild.
      draft.event(Kind.UNTIL, draft.operator(), draft.below(Step.values().length + 1), 60);
      switch (draft.below(4)) {
        case 0 -> draft.each(Kind.LOSE_VOLUME, draft.everybody());
        case 1 -> draft.event(Kind.BRING_BACK, draft.member());
        case 2 -> draft.event(Kind.POWER_ON, draft.member());
        default -> draft.event(Kind.LOSE_VOLUME, 0);
      }
    }
    draft.turns(20 + draft.below(40), 8);
  }
}
