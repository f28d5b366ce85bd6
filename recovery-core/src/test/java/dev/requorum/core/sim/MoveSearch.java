package dev.requorum.core.sim;

import dev.requorum.ports.move.MoveRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays each fault after each step of a move, and each pair of faults, the second one turn later. A
 * move must do no harm, and end with a whole cluster, unless the faults have taken the quorum and
 * left no new voter with data.
 */
final class MoveSearch {
  private static final int TURNS_OF_A_FAULT = 25;

  /** The owner goes back when the cluster has the voters {@code backAt}. */
  record Course(int oldSize, int size, boolean inStatefulSet, String backAt) {}

  static final List<Course> COURSES =
      List.of(
          new Course(3, 3, true, ""),
          new Course(3, 3, true, "1+3"),
          new Course(3, 3, false, ""),
          new Course(1, 3, true, ""),
          new Course(5, 5, true, ""));

  private record Strike(int turn, MoveFault fault) {}

  final Report total = new Report(false);

  private final Supplier<Report> reports;
  private final BiConsumer<String, Report> played;

  MoveSearch() {
    this(() -> new Report(false), (schedule, report) -> {});
  }

  MoveSearch(Supplier<Report> reports, BiConsumer<String, Report> played) {
    this.reports = reports;
    this.played = played;
  }

  /** Takes the most faults in a story, 1 or 2, and the numbers of some courses if not all. */
  public static void main(String[] arguments) {
    List<Course> chosen =
        Stream.of(arguments).skip(1).map(Integer::valueOf).map(COURSES::get).toList();
    MoveSearch all = new MoveSearch();
    for (Course course : chosen.isEmpty() ? COURSES : chosen) {
      all.search(course, List.of(MoveFault.values()), Integer.parseInt(arguments[0]));
    }
    Report total = all.total;
    total.wrongs.forEach(System.out::println);
    System.out.printf(
        "sim: %,d of %,d schedules of a move fail. %,d end whole, %,d of them after an approved rebuild%n",
        total.wrongs.size(),
        total.times("stories"),
        total.times("ended whole"),
        total.times("rebuilt"));
    System.exit(total.failed() ? 1 : 0);
  }

  void search(Course course, List<MoveFault> faults, int mostFaults) {
    for (int turn : play(course, List.of())) {
      faults.parallelStream()
          .forEach(
              fault -> {
                Strike first = new Strike(turn, fault);
                play(course, List.of(first));
                if (mostFaults > 1) {
                  faults.forEach(
                      second -> play(course, List.of(first, new Strike(turn + 1, second))));
                }
              });
    }
  }

  /** Returns the turns after which the operator said something new. */
  private List<Integer> play(Course course, List<Strike> strikes) {
    MoveStory story =
        new MoveStory(course.oldSize, course.size, course.inStatefulSet, reports.get());
    story.followUntil(() -> story.moves.stored.isPresent());
    List<String> said = new ArrayList<>();
    Set<String> passed = new HashSet<>();
    int mended = strikes.stream().mapToInt(Strike::turn).max().orElse(0) + TURNS_OF_A_FAULT;
    boolean destroys = strikes.stream().anyMatch(one -> one.fault.destroys());
    boolean ends =
        story.followUntil(
            () -> {
              int turn = said.size();
              said.add(story.last.message());
              if (story.hasEnded()) {
                return true;
              }
              story.goesBack |= passed.add(story.voters()) && story.voters().equals(course.backAt);
              strikes.stream()
                  .filter(one -> one.turn == turn)
                  .forEach(one -> one.fault.strike(story));
              if (turn == mended) {
                MoveFault.mend(story);
              }
              return destroys && turn > mended + 10 && isBeyondRepair(story.world);
            });
    World world = story.world;
    world.forbid(!ends, "it does not end");
    world.forbid(
        !destroys && world.record().attempts() > 0, "it was rebuilt, though no member was lost");
    if (story.hasEnded()) {
      boolean whole = becomesWhole(story);
      world.forbid(
          !whole && !(destroys && isBeyondRepair(world)),
          "it ends with the voters %s",
          story.voters());
      total.count("ended whole", whole ? 1 : 0);
      total.count("rebuilt", whole && story.owner.approvedRebuild ? 1 : 0);
    }
    total.count("stories");
    played.accept(course + ", " + strikes, world.report);
    if (world.report.failed()) {
      total.wrong(
          "%s, %s: %s. The operator says: %s",
          course, strikes, world.report.firstWrong(), story.last.message());
    }
    return IntStream.range(0, said.size() - 1)
        .filter(turn -> turn == 0 || !said.get(turn).equals(said.get(turn - 1)))
        .boxed()
        .toList();
  }

  private static boolean isBeyondRepair(World world) {
    return world.leaders().isEmpty() && world.claimedData().noneMatch(world::isUsable);
  }

  private static boolean becomesWhole(MoveStory story) {
    World world = story.world;
    MoveFault.mend(story);
    if (story.isIn(MoveRecord.Phase.MOVED_BACK)) {
      IntStream.range(0, 3).forEach(turn -> story.turn());
      return story.voters().matches("[1-9]\\+0")
          && world.kube.window.replicas() == 0
          && story.old.selector.equals(OldCluster.LABELS);
    }
    for (int turn = 0; turn < 200 && !world.isWhole(); turn++) {
      world.operator(0).step();
      world.approvePlan();
      world.acknowledgeLoss();
    }
    return world.isWhole();
  }
}
