package dev.requorum.core.sim;

import dev.requorum.core.Action;
import dev.requorum.core.sim.Event.Kind;
import dev.requorum.core.sim.Interruption.How;
import dev.requorum.core.sim.Interruption.Point;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays each fault at each point of each course, and then each further fault at each point of these
 * schedules: {@code make sim-faults}. A course is a rebuild from one of the sources, growth, a
 * downgrade, or the replacement of a member. A point is the moment before a turn that leads to a
 * {@link State} which the course has not had yet.
 */
public final class SystematicSearch {

  /** For so many turns a fault lasts, unless it is for good. */
  private static final int TURNS_WITH_FAULT = 30;

  private static final int LONGEST_COURSE = 300;

  /** They hit the member with that ordinal, or the machine on which it began. */
  private static final List<Kind> OF_MEMBERS =
      List.of(
          Kind.KILL,
          Kind.BREAK,
          Kind.HANG,
          Kind.LOSE_VOLUME,
          Kind.BRING_BACK,
          Kind.FORCE_DELETE_POD,
          Kind.DAMAGE_DATABASE,
          Kind.DAMAGE_WAL,
          Kind.POWER_OFF,
          Kind.BURN);

  private final Supplier<Report> reports;
  private final BiConsumer<Story, Report> ended;
  private final List<Event> faults;
  private final Set<State> seen = new HashSet<>();

  private SystematicSearch(
      Supplier<Report> reports, BiConsumer<Story, Report> ended, List<Event> faults) {
    this.reports = reports;
    this.ended = ended;
    this.faults = faults;
  }

  /** Takes the most faults in one schedule, and the sizes of the clusters. */
  public static void main(String[] arguments) {
    int[] sizes = Stream.of(arguments).skip(1).mapToInt(Integer::parseInt).toArray();
    System.exit(play(Integer.parseInt(arguments[0]), sizes).failed() ? 1 : 0);
  }

  static Report play(int mostFaults, int... sizes) {
    Findings findings = new Findings();
    playEach(() -> new Report(false), findings::add, mostFaults, sizes);
    Report total = findings.finish();
    if (!total.failed()) {
      System.out.printf(
          "sim: all %,d schedules with up to %d faults end well%n",
          total.times("stories"), mostFaults);
    }
    return total;
  }

  static void playEach(
      Supplier<Report> reports, BiConsumer<Story, Report> ended, int mostFaults, int... sizes) {
    for (int size : sizes) {
      courses(size)
          .forEach(
              (name, course) ->
                  new SystematicSearch(reports, ended, faults(course, size))
                      .search(name + " of " + size, course, mostFaults));
    }
  }

  private void search(String name, Story course, int mostFaults) {
    List<Story> points = unseen(Stream.of(playOn(begin(course), LONGEST_COURSE)));
    if (seen.stream().allMatch(state -> state.decision().contains(Action.None.class))) {
      throw new IllegalStateException("The operator never acts in the course " + name);
    }
    for (int count = 1; count <= mostFaults; count++) {
      System.out.printf(
          "sim: %s, fault %d: %,d schedules%n", name, count, points.size() * faults.size());
      boolean last = count == mostFaults;
      points = unseen(points.parallelStream().map(point -> playEachFault(point, last)));
    }
  }

  private Playthrough begin(Story story) {
    return Playthrough.of(story, false, reports.get());
  }

  /** The result does not depend on which thread is faster. */
  private List<Story> unseen(Stream<Map<State, Story>> results) {
    List<Story> points = new ArrayList<>();
    for (Map<State, Story> reached : results.toList()) {
      reached.keySet().removeIf(seen::contains);
      seen.addAll(reached.keySet());
      points.addAll(reached.values());
    }
    return points;
  }

  private Map<State, Story> playEachFault(Story point, boolean last) {
    Playthrough before = begin(point);
    Map<State, Story> reached = new LinkedHashMap<>();
    for (Event fault : faults) {
      Playthrough played = DeepCopy.of(before);
      played.happen(fault);
      if (last) {
        Event.turns(TURNS_WITH_FAULT).forEach(played::happen);
        ended.accept(played.story(), played.end());
      } else {
        playOn(played, TURNS_WITH_FAULT).forEach(reached::putIfAbsent);
      }
    }
    return reached;
  }

  /** Returns the states that the turns lead to, each with the story up to that turn. */
  private Map<State, Story> playOn(Playthrough played, int turns) {
    Map<State, Story> reached = new LinkedHashMap<>();
    for (Event turn : Event.turns(turns)) {
      Story before = played.story();
      played.happen(turn);
      reached.putIfAbsent(State.of(played.world), before);
    }
    ended.accept(played.story(), played.end());
    return reached;
  }

  private static Map<String, Story> courses(int size) {
    Map<String, Story> all = new TreeMap<>();
    all.put("backup", course(size, Strategy.RESTORE, lose(0, size)));
    all.put(
        "request",
        course(
            size,
            Strategy.RESTORE,
            Stream.of(Kind.ASK_RESTORE, Kind.TURN, Kind.APPROVE_RESTORE).map(Event::of)));
    if (size > 1) {
      all.put("restore", course(size, Strategy.RESTORE, lose(size / 2, size)));
      all.put("force", course(size, Strategy.FORCE_NEW_CLUSTER, lose(size / 2, size)));
      all.put("growth", course(size - 2, Strategy.RESTORE, Stream.of(Event.of(Kind.RESIZE, size))));
      all.put(
          "replacement",
          course(size, Strategy.RESTORE, Stream.of(Event.of(Kind.DAMAGE_DATABASE, 1))));
      all.put(
          "downgrade",
          course(
              size,
              Strategy.RESTORE,
              Stream.of(Kind.SCHEDULE_BACKUPS, Kind.DOWNGRADE).map(Event::of)));
    }
    return all;
  }

  private static Stream<Event> lose(int from, int to) {
    return IntStream.range(from, to).mapToObj(member -> Event.of(Kind.LOSE_VOLUME, member));
  }

  private static Story course(int size, Strategy strategy, Stream<Event> cause) {
    int nodes = Network.MACHINES;
    Setup setup =
        new Setup(
            size,
            strategy,
            RecoveryWish.Mode.AUTOMATIC,
            false,
            100,
            true,
            nodes,
            nodes - 2,
            Volume.Kind.LOCAL);
    Stream<Event> calm =
        Stream.of(Kind.READ_DISKS, Kind.TURN, Kind.TURN, Kind.TURN, Kind.BACK_UP, Kind.TURN)
            .map(Event::of);
    return new Story(1, setup, Stream.concat(calm, cause).toList());
  }

  /** Faults of members hit the first one, and the one that joins first. */
  private static List<Event> faults(Story course, int size) {
    int sizeBefore = course.setup().size();
    List<Event> all = new ArrayList<>();
    for (int member : size == 1 ? List.of(0) : List.of(0, size > sizeBefore ? sizeBefore : 1)) {
      OF_MEMBERS.forEach(kind -> all.add(Event.of(kind, member)));
      all.add(Event.of(Kind.PARTITION, 1 << member));
    }
    all.add(new Interruption(Point.ACT, false, How.DIES, 1).planFor(0));
    all.add(new Interruption(Point.ACT, true, How.FAILS, 1).planFor(0));
    all.add(new Interruption(Point.STORE, true, How.FAILS, 1).planFor(0));
    all.add(Interruption.otherTurns(0, Point.ACT, false, 3));
    all.add(Interruption.otherTurns(0, Point.ACT, false, TURNS_WITH_FAULT));
    all.add(Event.of(Kind.REFUSE_PODS));
    all.add(Event.of(Kind.LIMIT_RESTORES, RestoreQuota.ALL));
    all.add(Event.of(Kind.SCALE, size));
    if (course.events().contains(Event.of(Kind.DOWNGRADE))) {
      all.add(Event.of(Kind.LOSE_VOLUME, size - 1));
      all.add(Event.of(Kind.LOSE_VOLUMES, size / 2 + 1));
      all.add(Event.of(Kind.LOSE_VOLUMES, size));
      all.add(Event.of(Kind.UPGRADE));
      all.add(Event.of(Kind.DOWNGRADE));
    }
    return all;
  }
}
