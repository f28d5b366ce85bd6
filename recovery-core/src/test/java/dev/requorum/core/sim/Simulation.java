package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.util.List;

/** Plays one story: a healthy cluster, all that happens to it, and what becomes of it then. */
final class Simulation {

  private static final int TURNS_TO_BEGIN = 60;

  private Simulation() {}

  static Report play(Story story, boolean tells) {
    Report report = new Report(tells);
    World world = new World(story.setup(), story.seed(), report);
    world.keepsLooks = story.events().stream().anyMatch(one -> one.kind() == Kind.STALE_LOOKS);
    List<OperatorProcess> operators = OperatorProcess.pair(world);
    report.tell("%s", story.setup());
    begin(world, operators.get(0));
    for (int i = 0; i < story.events().size() && !report.failed(); i++) {
      report.tell("%4d %s", i + 1, story.events().get(i));
      new Happenings(world, operators).happen(story.events().get(i));
    }
    if (!report.failed()) {
      new Finale(world, operators).play();
    }
    report.count("stories");
    report.count("simulated seconds", world.kube.second);
    report.count("members that went on on another machine", world.kube.moves);
    report.wrongs.forEach(what -> report.tell("WRONG: %s", what));
    return report;
  }

  private static void begin(World world, OperatorProcess operator) {
    for (int turn = 0; turn < TURNS_TO_BEGIN && !isSteady(world); turn++) {
      operator.step();
    }
    operator.turn();
    world.forbid(!isSteady(world), "a new cluster was not steady after %d turns", TURNS_TO_BEGIN);
  }

  private static boolean isSteady(World world) {
    return world.isWhole() && world.record().lastKnown().bootstrapped();
  }

  /** Returns what goes wrong first, or an empty text. */
  static String firstWrong(Story story) {
    try {
      return play(story, false).firstWrong();
    } catch (RuntimeException bug) {
      return "it throws " + bug;
    }
  }

  /** The same for the lines of a {@link StoryFile}, which can come from another class loader. */
  static String firstWrong(List<String> lines) {
    return firstWrong(StoryFile.read(lines));
  }
}
