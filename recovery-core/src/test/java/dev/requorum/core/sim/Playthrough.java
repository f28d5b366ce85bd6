package dev.requorum.core.sim;

import dev.requorum.core.sim.Event.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A story while it is played. Nothing more happens once something has gone wrong. */
final class Playthrough {

  final World world;
  private final long seed;
  private final List<Event> events = new ArrayList<>();

  /**
   * Begins with a healthy cluster, before the events of the story.
   *
   * @param staleLooks whether more events may make looks stale, which costs time at each second
   */
  Playthrough(Story story, boolean staleLooks, Report report) {
    seed = story.seed();
    world = new World(story.setup(), seed, report);
    world.keepsLooks =
        staleLooks || story.events().stream().anyMatch(one -> one.kind() == Kind.STALE_LOOKS);
    report.count("stories");
    report.tell("%s", story.setup());
    unlessFailed(() -> new FirstDataStory(seed, report).play());
    unlessFailed(() -> Simulator.begin(world, world.operator(0)));
  }

  /** Plays the events of a story, and leaves its end open. */
  static Playthrough of(Story story, boolean staleLooks, Report report) {
    Playthrough played = new Playthrough(story, staleLooks, report);
    story.events().forEach(played::happen);
    return played;
  }

  void happen(Event event) {
    events.add(event);
    unlessFailed(
        () -> {
          world.report.tell("%4d %s", events.size(), event);
          event.happenTo(world);
        });
  }

  /** The watcher is called after each event that has gone well. */
  void happen(List<Event> more, Consumer<Playthrough> watcher) {
    for (Event event : more) {
      happen(event);
      unlessFailed(() -> watcher.accept(this));
    }
  }

  /** Ends all faults, and checks that the cluster comes back. */
  Report end() {
    Report report = world.report;
    unlessFailed(() -> new CalmEnd(world).play());
    report.count("simulated seconds", world.kube.second);
    report.count("members that went on on another machine", world.kube.moves);
    report.wrongs.forEach(what -> report.tell("WRONG: %s", what));
    return report;
  }

  /** What has happened so far. */
  Story story() {
    return new Story(seed, world.setup, List.copyOf(events));
  }

  private void unlessFailed(Runnable part) {
    try {
      if (!world.report.failed()) {
        part.run();
      }
    } catch (RuntimeException bug) {
      world.report.wrong("it throws %s", describe(bug));
    }
  }

  private static String describe(RuntimeException bug) {
    return Stream.of(bug.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("dev.requorum"))
        .limit(3)
        .map(Object::toString)
        .collect(Collectors.joining(", ", "at ", ": " + bug));
  }
}
