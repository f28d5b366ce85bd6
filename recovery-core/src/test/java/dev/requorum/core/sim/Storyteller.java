package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.SplittableRandom;

/** Makes a story of a seed: calm, blows that cost the quorum, and meddling while it comes back. */
final class Storyteller {

  private static final int[] SIZES = {1, 2, 3, 3, 3, 3, 3, 3, 4, 5, 5, 5};

  private Storyteller() {}

  static Story tell(long seed) {
    SplittableRandom chance = new SplittableRandom(seed);
    Draft draft = new Draft(chance, setup(chance), new ArrayList<>());
    // Backups have their own chance, so that they do not change the rest of a seed's story.
    Draft backups = new Draft(new SplittableRandom(~seed), draft.setup(), draft.events());
    if (backups.onceIn(2)) {
      backups.event(Kind.BACK_UP);
    }
    for (int acts = 1 + draft.below(3); acts > 0; acts--) {
      act(draft);
    }
    if (backups.onceIn(4)) {
      new Blows(backups).loseAllVolumes();
    }
    return new Story(seed, draft.setup(), draft.events());
  }

  private static Setup setup(SplittableRandom chance) {
    int size = SIZES[chance.nextInt(SIZES.length)];
    int nodes = new int[] {3, Math.max(2, size), size + 2, Net.MACHINES}[chance.nextInt(4)];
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

  private static void act(Draft draft) {
    Blows blows = new Blows(draft);
    draft.turns(draft.below(6), 20);
    if (draft.setup().size() > 1 && draft.onceIn(3)) {
      new Scenes(draft, blows).play();
    } else {
      blows.loseMajority();
    }
    if (draft.onceIn(3)) {
      new Scenes(draft, blows).ambush();
    }
    draft.turns(10 + draft.below(50), draft.onceIn(3) ? 0 : 10);
    if (draft.chance().nextBoolean()) {
      draft.event(Kind.HEAL_ALL);
    }
    draft.turns(draft.below(40), 10);
  }
}
