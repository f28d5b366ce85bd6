package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.util.List;

/**
 * What happens to disks that stay: power cuts, damaged files, changed values, and repairs by hand.
 */
record DiskScenarios(StoryBuilder story) {
  void play() {
    story.event(Kind.HEAL_ALL);
    story.turns(10 + story.below(30), 0);
    if (story.onceIn(2)) {
      story.event(Kind.BACK_UP);
    }
    switch (story.below(7)) {
      case 0, 1, 2 -> powerCut();
      case 3 -> damage(story.member());
      case 4 -> repaired();
      case 5 -> changedValues();
      default -> chosen();
    }
    if (story.onceIn(3)) {
      new FaultScenarios(story).ambush();
    }
    story.turns(20 + story.below(50), story.onceIn(2) ? 0 : 8);
  }

  /** All members are killed in the middle of writes. One may have been behind. */
  private void powerCut() {
    if (story.onceIn(2)) {
      story.event(Kind.SPLIT, 1 << story.member());
      story.turns(story.below(4), 0);
    }
    story.event(Kind.WRITE);
    story.event(Kind.WRITE);
    story.each(Kind.KILL, story.everybody());
    for (int victim : story.victims()) {
      if (story.onceIn(5)) {
        story.event(story.oneOf(Kind.LOSE_VOLUME, Kind.BREAK), victim);
      } else {
        damage(victim);
      }
    }
    story.event(Kind.HEAL_ALL);
    if (story.onceIn(8)) {
      story.event(Kind.FAIL_DRAINS);
    }
  }

  private void damage(int member) {
    story.event(
        story.oneOf(Kind.DAMAGE_DATABASE, Kind.DAMAGE_DATABASE, Kind.DAMAGE_WAL, Kind.EMPTY_VOLUME),
        member);
    if (story.onceIn(6)) {
      story.event(story.oneOf(Kind.DAMAGE_DATABASE, Kind.DAMAGE_WAL), member);
    }
  }

  /** Somebody puts whole files back before the member is replaced, and it still does not run. */
  private void repaired() {
    int member = story.member();
    story.event(Kind.DAMAGE_DATABASE, member);
    story.turns(1 + story.below(8), 0);
    story.event(Kind.REPAIR, member);
    story.event(Kind.BREAK, member);
    story.event(Kind.WAIT, story.below(20));
  }

  private void changedValues() {
    story.each(Kind.CHANGE_VALUE, story.draw(story.onceIn(4) ? 2 : 1, List.of()));
    story.event(Kind.COMPARE);
  }

  private void chosen() {
    story
        .victims()
        .forEach(
            victim ->
                story.event(story.oneOf(Kind.LOSE_VOLUME, Kind.BREAK, Kind.DAMAGE_WAL), victim));
    story.turns(story.below(30), 3);
    story.event(Kind.CHOOSE, story.member());
  }
}
