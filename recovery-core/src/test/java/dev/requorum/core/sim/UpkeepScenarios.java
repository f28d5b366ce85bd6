package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Adds backups, defragmentation or a new CA to a story: a chapter of their own at its start, and
 * events at any later moment.
 */
record UpkeepScenarios(StoryBuilder story) {

  void play() {
    List<Event> later = List.copyOf(story.events());
    story.events().clear();
    List<Runnable> incidents = new ArrayList<>();
    int subjects = 1 + story.below(7);
    if ((subjects & 1) != 0) {
      backups();
      incidents.add(this::troubleBackups);
    }
    if ((subjects & 2) != 0) {
      defragmentation();
      incidents.add(() -> story.event(Kind.FRAGMENT));
    }
    if ((subjects & 4) != 0) {
      story.event(Kind.NEW_CA);
      story.turns(story.below(60), 2);
      incidents.add(() -> story.event(Kind.NEW_CA));
    }
    for (Event event : later) {
      if (story.onceIn(60)) {
        incidents.get(story.below(incidents.size())).run();
      }
      story.events().add(event);
    }
  }

  private void backups() {
    story.event(Kind.SCHEDULE_BACKUPS);
    story.turns(story.below(30), 2);
    story.event(Kind.UNTIL_BACKUP, story.operator());
    troubleBackups();
    story.turns(story.below(70), story.onceIn(2) ? 0 : 3);
    if (story.onceIn(2)) {
      story.event(Kind.HEAL_ALL);
    }
  }

  private void troubleBackups() {
    switch (story.below(7)) {
      case 0 -> story.event(Kind.EVICT_BACKUP);
      case 1 -> story.event(Kind.POWER_OFF_BACKUP);
      case 2 -> story.event(Kind.CUT_OFF_BACKUP);
      case 3 -> story.event(Kind.CHANGE_BUCKET, story.below(3));
      case 4 -> story.event(Kind.LOSE_BUCKET);
      case 5 -> story.event(Kind.ASK_BACKUP);
      default -> story.event(Kind.DAMAGE_BACKUP, story.below(3));
    }
  }

  /**
   * The other operator takes over while a member is defragmented, or while the first one stands
   * still.
   */
  private void defragmentation() {
    story.event(Kind.FRAGMENT);
    if (story.onceIn(2)) {
      story.event(Kind.UNTIL_DEFRAGMENTATION, 0);
      story.each(Kind.TURN, Collections.nCopies(1 + story.below(6), 1));
    } else {
      story.events().add(Interruption.otherTurnsAfterProbe(0, 1 + story.below(20)));
      story.event(Kind.TURN, 0);
    }
    story.turns(story.below(20), 10);
  }
}
