package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Makes a story of a seed: calm, faults that cost the quorum, and more while it comes back. The
 * story of a negative seed ends with the loss of all volumes, and with trouble in the restore of a
 * backup. One story in five also has {@link UpkeepScenarios}. In three of four the operator reads
 * disks, and half of these have {@link DiskScenarios}. One in four has {@link LogScenarios}, and
 * one in five a restore that a human asks for. One in five begins with {@link ByHandScenarios}. One
 * in 13 has a {@link RestoreQuota}, and in one in 11 other clusters are rebuilt first.
 */
final class StoryGenerator {

  private static final int[] SIZES = {1, 2, 3, 3, 3, 3, 3, 3, 4, 5, 5, 5};

  private StoryGenerator() {}

  static Story of(long seed) {
    SplittableRandom chance = new SplittableRandom(seed);
    return of(seed, setup(chance), chance);
  }

  static Story of(long seed, Setup setup) {
    return of(seed, setup, new SplittableRandom(seed));
  }

  /** A cluster with some of the features, to which nothing has happened yet. */
  static Story calm(long seed) {
    SplittableRandom chance = new SplittableRandom(seed);
    StoryBuilder story = new StoryBuilder(chance, setup(chance), new ArrayList<>());
    if (!story.onceIn(4)) {
      story.event(Kind.READ_DISKS);
    }
    if (story.onceIn(4)) {
      story.event(Kind.KEEP_LOG);
      story.event(Kind.UNTIL_LOG);
    } else if (!story.onceIn(4)) {
      story.event(Kind.BACK_UP);
    }
    story.turns(1, 0);
    return new Story(seed, story.setup(), story.events());
  }

  private static Story of(long seed, Setup setup, SplittableRandom chance) {
    StoryBuilder story = new StoryBuilder(chance, setup, new ArrayList<>());
    // Backups have their own chance, so that they do not change the rest of a seed's story.
    StoryBuilder backups =
        new StoryBuilder(new SplittableRandom(~seed), story.setup(), story.events());
    if (backups.onceIn(2)) {
      backups.event(Kind.BACK_UP);
    }
    for (int acts = 1 + story.below(3); acts > 0; acts--) {
      act(story);
    }
    if (seed < 0) {
      loseAllVolumes(backups, () -> troubleBackups(backups));
    } else if (backups.onceIn(4)) {
      loseAllVolumes(backups, () -> {});
    }
    StoryBuilder upkeep =
        new StoryBuilder(new SplittableRandom(Long.reverse(seed)), story.setup(), story.events());
    if (upkeep.onceIn(5)) {
      new UpkeepScenarios(upkeep).play();
    }
    StoryBuilder disks =
        new StoryBuilder(
            new SplittableRandom(Long.reverseBytes(seed)), story.setup(), story.events());
    if (!disks.onceIn(4)) {
      story.events().add(0, Event.of(Kind.READ_DISKS));
      if (disks.onceIn(2)) {
        List<Event> damage = new ArrayList<>();
        new DiskScenarios(new StoryBuilder(disks.chance(), story.setup(), damage)).play();
        story.events().addAll(disks.onceIn(3) ? story.events().size() : 1, damage);
      }
    }
    StoryBuilder log =
        new StoryBuilder(
            new SplittableRandom(Long.rotateLeft(~seed, 17)), story.setup(), story.events());
    if (log.onceIn(4)) {
      new LogScenarios(log).play();
    }
    StoryBuilder restore =
        new StoryBuilder(
            new SplittableRandom(Long.rotateLeft(~seed, 41)), story.setup(), new ArrayList<>());
    if (restore.onceIn(5)) {
      goBack(restore);
      int calm = restore.onceIn(2) ? story.events().size() : Math.min(story.events().size(), 12);
      story.events().addAll(restore.below(calm + 1), restore.events());
    }
    StoryBuilder tls =
        new StoryBuilder(
            new SplittableRandom(Long.rotateLeft(~seed, 53)), story.setup(), new ArrayList<>());
    if (tls.onceIn(12)) {
      tls.event(Kind.SECURE);
      tls.turns(20 * story.setup().size(), 0);
      story.events().add(tls.below(story.events().size() + 1), Event.of(Kind.DELETE_CA));
      story.events().addAll(0, tls.events());
    }
    StoryBuilder byHand =
        new StoryBuilder(
            new SplittableRandom(Long.rotateLeft(~seed, 29)), story.setup(), new ArrayList<>());
    if (byHand.onceIn(5)) {
      new ByHandScenarios(byHand).play();
      story.events().addAll(0, byHand.events());
    }
    if (Math.floorMod(seed, 13) == 5) {
      limitRestores(story);
    }
    addRoutine(story);
    if (Math.floorMod(seed, 11) == 7) {
      story.events().add(0, Event.of(Kind.OTHER_REBUILDS, 1 + story.below(8)));
    }
    return new Story(seed, story.setup(), story.events());
  }

  /** What happens to a cluster without any fault, each at any moment. */
  private static void addRoutine(StoryBuilder story) {
    List<Event> routine =
        List.of(
            Event.of(Kind.ASK_BACKUP),
            Event.of(Kind.SKIP_HOURS, 2),
            Event.of(Kind.REVOKE_LOGINS),
            Event.of(Kind.MODE, story.below(RecoveryWish.Mode.values().length)));
    for (Event event : routine) {
      while (story.onceIn(3)) {
        story.events().add(1 + story.below(story.events().size()), event);
      }
    }
  }

  /** In half of these stories, the quota changes or goes at some moment. */
  private static void limitRestores(StoryBuilder story) {
    List<Event> events = story.events();
    if (story.onceIn(2)) {
      events.add(
          story.below(events.size() + 1),
          Event.of(Kind.LIMIT_RESTORES, story.below(RestoreQuota.SESSIONS)));
    }
    events.add(0, Event.of(Kind.LIMIT_RESTORES, 1 + story.below(RestoreQuota.ALL)));
  }

  /** A human takes the cluster back, perhaps twice, and something happens in the middle. */
  private static void goBack(StoryBuilder story) {
    story.turns(2 + story.below(6), 0);
    for (int requests = 1 + story.below(2); requests > 0; requests--) {
      story.event(Kind.BACK_UP);
      story.event(Kind.WRITE);
      story.turns(story.below(8), 5);
      story.event(Kind.ASK_RESTORE, story.below(2), story.below(8));
      story.turns(story.below(4), 10);
      story.event(Kind.APPROVE_RESTORE);
      story.event(Kind.UNTIL, story.operator(), story.below(Step.values().length + 1), 30);
      switch (story.below(8)) {
        case 0 -> story.event(Kind.DELETE_REQUESTS);
        case 1 -> story.event(Kind.DAMAGE_BACKUP, 0);
        case 2 -> story.event(Kind.SCALE, story.setup().size());
        case 3, 4 -> story.harm(story.member());
        default -> story.turns(story.below(10), 30);
      }
      story.turns(10 + story.below(40), story.onceIn(2) ? 0 : 10);
    }
  }

  private static Setup setup(SplittableRandom chance) {
    int size = SIZES[chance.nextInt(SIZES.length)];
    int nodes = new int[] {3, Math.max(2, size), size + 2, Network.MACHINES}[chance.nextInt(4)];
    return new Setup(
        size,
        Event.pick(Strategy.values(), chance.nextInt(2)),
        chance.nextInt(10) == 0 ? RecoveryWish.Mode.APPROVE : RecoveryWish.Mode.AUTOMATIC,
        chance.nextBoolean(),
        new int[] {5, 40, 100}[chance.nextInt(3)],
        chance.nextInt(4) > 0,
        nodes,
        chance.nextInt(nodes),
        Event.pick(Volume.Kind.values(), chance.nextInt(3)));
  }

  private static void act(StoryBuilder story) {

    story.turns(story.below(6), 20);
    if (story.setup().size() > 1 && story.onceIn(3)) {
      new FaultScenarios(story).play();
    } else {
      loseMajority(story);
    }
    if (story.onceIn(3)) {
      new FaultScenarios(story).ambush();
    }
    story.turns(10 + story.below(50), story.onceIn(3) ? 0 : 10);
    if (story.chance().nextBoolean()) {
      story.event(Kind.HEAL_ALL);
    }
    story.turns(story.below(40), 10);
  }

  /** A majority is lost or cut off. */
  private static void loseMajority(StoryBuilder story) {
    List<Integer> victims = story.victims();
    if (story.onceIn(5)) {
      int api = story.onceIn(4) ? 1 << Network.API : 0;
      int operator = story.onceIn(4) ? 1 << story.setup().place(1) : 0;
      story.event(Kind.PARTITION, Network.set(victims) | api | operator);
      return;
    }
    if (story.onceIn(3)) { // One member misses the last writes.
      story.event(Kind.PARTITION, 1 << story.member());
      story.turns(2 + story.below(8), 5);
      story.event(Kind.HEAL_ALL);
    }
    if (story.onceIn(4)) {
      int way = story.below(StoryBuilder.WAYS);
      victims.forEach(victim -> story.harm(victim, way));
      return;
    }
    for (int victim : victims) {
      story.harm(victim);
      story.turns(story.below(3), 0);
    }
  }

  private static void troubleBackups(StoryBuilder story) {
    for (int more = story.below(3); more > 0; more--) {
      story.event(Kind.WRITE);
      story.turns(1 + story.below(5), 0);
      story.event(Kind.BACK_UP);
    }
    for (int later = story.below(4) - 1; later >= 0; later--) {
      story.event(Kind.DAMAGE_BACKUP, later);
    }
    if (story.onceIn(2)) {
      story.event(Kind.BACKUPS_IN_ZONE, story.below(Machine.ZONES));
    }
  }

  private static void loseAllVolumes(StoryBuilder story, Runnable afterBackup) {
    story.event(Kind.HEAL_ALL);
    story.turns(20 + story.below(60), 1);
    if (!story.onceIn(8)) {
      story.event(Kind.BACK_UP);
    }
    afterBackup.run();
    story.turns(story.below(20), 3);
    boolean someAreKept = story.onceIn(3);
    for (int member : story.everybody()) {
      if (someAreKept && story.onceIn(2)) {
        story.event(Kind.KEEP_VOLUME, member);
      }
      if (story.onceIn(6)) {
        story.event(story.oneOf(Kind.DELETE_NODE, Kind.WIPE, Kind.BURN), story.machine(member));
      } else {
        story.event(Kind.LOSE_VOLUME, member);
      }
      story.turns(story.below(2), 0);
    }
    if (story.onceIn(2)) { // Something more happens in the middle of the rebuild.
      story.event(Kind.UNTIL, story.operator(), story.below(Step.values().length + 1), 60);
      switch (story.below(4)) {
        case 0 -> story.each(Kind.LOSE_VOLUME, story.everybody());
        case 1 -> story.event(Kind.BRING_BACK, story.member());
        case 2 -> story.event(Kind.POWER_ON, story.member());
        default -> story.event(Kind.LOSE_VOLUME, 0);
      }
    }
    story.turns(20 + story.below(40), 8);
  }
}
