package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.core.sim.Event.Kind;
import dev.requorum.core.sim.Interruption.How;
import dev.requorum.core.sim.Interruption.Point;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Strategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays each fault at each point of each course: {@code make sim-faults}. A course is a rebuild
 * from one of the sources, growth, or the replacement of a member. A point is the moment before a
 * turn in which the course without a fault decides something for the first time.
 */
public final class SingleFaults {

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

  private SingleFaults() {}

  /** Takes the sizes of the clusters. */
  public static void main(String[] sizes) {
    System.exit(play(sizes).failed() ? 1 : 0);
  }

  static Report play(String... sizes) {
    Map<String, Story> all = new TreeMap<>();
    for (String size : sizes) {
      courses(Integer.parseInt(size))
          .forEach((name, course) -> all.putAll(schedules(name + "-of-" + size, course)));
    }
    System.out.printf("sim: playing %,d schedules with one fault%n", all.size());
    return Simulator.playAll(List.copyOf(all.keySet()), all::get);
  }

  static Map<String, Story> courses(int size) {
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

  /** By names that say the course, the turn and the fault. */
  static Map<String, Story> schedules(String name, Story course) {
    World world = new World(course.setup(), course.seed(), new Report(false));
    Simulator.begin(world, world.operator(0));
    course.events().forEach(event -> event.happenTo(world));
    Map<String, Story> all = new TreeMap<>();
    for (int point : points(world)) {
      for (Event fault : faults(course.setup().size(), world.size)) {
        List<Event> events = new ArrayList<>(course.events());
        events.addAll(Collections.nCopies(point, Event.of(Kind.TURN)));
        events.add(fault);
        events.addAll(Collections.nCopies(TURNS_WITH_FAULT, Event.of(Kind.TURN)));
        all.put(
            "%s-turn-%d-%s-%d-%d-%d"
                .formatted(name, point, fault.kind(), fault.a(), fault.b(), fault.c()),
            new Story(course.seed(), course.setup(), events));
      }
    }
    return all;
  }

  private static Collection<Integer> points(World world) {
    Map<List<?>, Integer> firstTurns = new LinkedHashMap<>();
    for (int turn = 0; turn < LONGEST_COURSE; turn++) {
      world.operator(0).step();
      Decision last = world.operator(0).last;
      if (last.reason() == Reason.AS_DESIRED && firstTurns.size() > 1) {
        return firstTurns.values();
      }
      firstTurns.putIfAbsent(
          List.of(
              last.reason(),
              last.action().getClass(),
              last.next().ongoing().flatMap(Incident::step)),
          turn);
    }
    throw new IllegalStateException("a course does not begin, or does not end: " + firstTurns);
  }

  /** Faults of members hit the first one, and the one that joins first. */
  private static List<Event> faults(int sizeBefore, int size) {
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
    return all;
  }
}
