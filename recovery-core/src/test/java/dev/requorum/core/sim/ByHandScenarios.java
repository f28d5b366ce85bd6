package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.util.List;

/**
 * What people do to a healthy cluster without the operator: with etcdctl, with snapshots of its
 * volumes, and with its manifest.
 */
record ByHandScenarios(StoryBuilder story) {

  void play() {
    story.event(Kind.READ_DISKS);
    switch (story.below(10)) {
      case 0, 1 -> differentMoments();
      case 2 -> rolledBack();
      case 3, 4 -> addedVoter();
      case 5 -> changedMembers();
      case 6 -> lockedOut();
      case 7 -> neverReady();
      case 8 -> oldEtcd();
      default -> new FaultScenarios(story).lateTicket();
    }
    story.turns(story.below(60), story.onceIn(2) ? 0 : 5);
  }

  private void differentMoments() {
    for (int member : story.draw(story.setup().size(), List.of())) {
      story.event(Kind.SNAPSHOT, member);
      if (story.onceIn(2)) {
        story.event(Kind.WRITE);
        story.event(Kind.WAIT, story.below(3));
      }
      if (story.onceIn(4)) {
        story.event(Kind.KILL, story.member());
        story.event(Kind.WAIT, 12);
      }
    }
    story.event(Kind.RECREATE, story.member(), story.below(3) / 2);
  }

  private void rolledBack() {
    int member = story.member();
    story.event(Kind.SNAPSHOT, member);
    story.event(Kind.WRITE);
    story.turns(story.below(6), 0);
    story.event(Kind.ROLL_BACK, member);
  }

  private void changedMembers() {
    story.event(story.oneOf(Kind.REMOVE_MEMBER, Kind.MISTYPE_URL), story.member());
    if (story.onceIn(2)) {
      story.event(Kind.WAIT, 2);
      story.event(Kind.REMOVE_MEMBER, story.member());
    }
  }

  private void addedVoter() {
    story.event(Kind.ADD_VOTER, story.below(3));
    if (story.onceIn(3)) {
      story.event(Kind.KILL, story.member());
    }
  }

  private void lockedOut() {
    story.event(Kind.LOCK_OUT);
    story.turns(story.below(10), 5);
    story.event(Kind.EDIT_TEMPLATE, 2);
  }

  private void neverReady() {
    story.event(Kind.NEVER_READY);
    story.each(Kind.DELETE_POD, story.victims());
    story.turns(10 + story.below(20), 0);
    story.event(Kind.EDIT_TEMPLATE, 2);
  }

  /**
   * All members but the first have joined as learners. That one misses a write, and is left alone.
   */
  private void oldEtcd() {
    story.event(Kind.OLD_ETCD);
    List<Integer> others = story.draw(story.setup().size(), List.of(0));
    for (int member : others) {
      story.event(Kind.LOSE_VOLUME, member);
      story.turns(25, 0);
    }
    story.event(Kind.SPLIT, 1);
    story.event(Kind.WAIT, 3);
    story.event(Kind.WRITE);
    story.each(Kind.LOSE_VOLUME, others);
    story.event(Kind.HEAL_ALL);
  }
}
