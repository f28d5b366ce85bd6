package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Collections;
import java.util.List;

/**
 * Adds a continuous log to a story: a chapter of its own at the start, in which a member may fall
 * behind and survive, and faults of the log's pod and of the bucket at any later moment.
 */
record LogScenarios(StoryBuilder story) {

  void play() {
    int start = story.events().get(0).kind() == Kind.READ_DISKS ? 1 : 0;
    List<Event> rest = story.events().subList(start, story.events().size());
    List<Event> later = List.copyOf(rest);
    rest.clear();
    story.event(Kind.KEEP_LOG);
    story.event(Kind.UNTIL_LOG, 0);
    story.turns(story.below(10), 2);
    if (story.onceIn(4)) {
      story.event(Kind.SKIP_HOURS, 2);
    }
    int losses = story.setup().size() > 2 ? story.below(3) : 0;
    if (losses > 1 && story.onceIn(4)) {
      story.event(Kind.NEGLECT_LOG);
    }
    for (; losses > 0; losses--) {
      leaveBehind();
    }
    story.event(Kind.KEEP_LOG);
    if (story.onceIn(3)) {
      chain();
    }
    for (Event event : later) {
      if (story.onceIn(50)) {
        trouble();
      }
      story.events().add(event);
    }
  }

  /** Rebuilds follow each other, often before the next backup is stored. */
  private void chain() {
    for (int links = 2 + story.below(3); links > 0; links--) {
      story.each(Kind.WRITE, Collections.nCopies(story.below(3), 0));
      story.turns(story.below(4), 0);
      if (story.onceIn(4)) {
        trouble();
      }
      if (story.onceIn(3)) {
        story.turns(story.below(20), 0);
        story.event(Kind.ASK_RESTORE, story.below(3), story.below(4));
        story.event(Kind.APPROVE_RESTORE);
      } else {
        story.event(Kind.EVICT_BACKUP);
        story.each(Kind.LOSE_VOLUME, story.everybody());
        story.until(Step.ADOPT, 20);
        story.event(Kind.APPROVE_ASKED);
      }
      story.until(Step.ADOPT, 60);
      story.event(Kind.UNTIL, 0, Step.values().length, 30);
      story.turns(story.below(6), 0);
    }
  }

  /** If that member led, it takes writes that are never committed. */
  private void leaveBehind() {
    int survivor = story.member();
    story.event(Kind.SPLIT, 1 << story.machine(survivor));
    story.each(Kind.WRITE, Collections.nCopies(story.below(3), 0));
    story.turns(1 + story.below(8), 0);
    story.each(Kind.WRITE, Collections.nCopies(story.below(3), 0));
    if (story.onceIn(3)) {
      trouble();
    }
    story.each(
        Kind.LOSE_VOLUME, story.everybody().stream().filter(one -> one != survivor).toList());
    story.event(Kind.HEAL_ALL);
    if (story.setup().strategy() == Strategy.FORCE_NEW_CLUSTER && story.onceIn(4)) {
      story.until(Step.DISARM, 60);
      story.event(Kind.DAMAGE_WAL, survivor);
    }
    story.event(Kind.UNTIL, 0, Step.values().length, 60);
    story.turns(story.below(40), story.onceIn(2) ? 0 : 5);
  }

  void trouble() {
    switch (story.below(12)) {
      case 0 -> story.event(Kind.KILL_LOG);
      case 1 -> story.event(Kind.POWER_OFF_LOG);
      case 2 -> story.event(Kind.CUT_OFF_LOG);
      case 3 -> story.event(story.onceIn(2) ? Kind.OVERTAKE_LOG : Kind.STALL_LOG);
      case 4 -> story.event(Kind.LOSE_SEGMENT, story.below(6));
      case 5 -> story.event(Kind.SILENCE_BUCKET);
      case 6 -> story.event(Kind.WAKE_BUCKET);
      case 7 -> story.event(Kind.CRASH_TOP_UPS);
      case 8 -> story.event(Kind.CHANGE_USERS);
      case 9 -> story.event(Kind.CHANGE_BUCKET, story.below(3));
      case 10 -> story.event(Kind.FAIL_REPLAYS);
      default -> story.event(Kind.LOSE_BUCKET);
    }
  }
}
